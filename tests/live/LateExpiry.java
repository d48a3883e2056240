import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;

/**
 * A debugger that stops the thread of a JobManager that tells Curator of an expired session. The first argument is the JobManager's port
 * for debuggers. Prints "ready" when it is attached.
 *
 * <p>The thread goes on when this process ends. With "AtOnce" as the second argument, it ends when Curator announces its next session.
 */
public class LateExpiry {
    public static void main(String[] args) throws Exception {
        VirtualMachine manager = attach(args[0]);
        var validation = breakpoint(manager, ".CuratorFrameworkImpl", "validateConnection");
        var announcement = breakpoint(manager, ".ConnectionStateManager", "postState");
        System.out.println("ready");

        while (true) {
            EventSet events = manager.eventQueue().remove();
            if (!(events.iterator().next() instanceof BreakpointEvent stop)) {
                events.resume();
            } else if (stop.request() == validation && hasState(stop, "Expired")) {
                // This thread is not resumed, and no other one needs to stop here.
                validation.disable();
            } else if (stop.request() == announcement && hasState(stop, "RECONNECTED") && !validation.isEnabled() && args[1].equals("AtOnce")) {
                // The announcing thread has Curator's lock, so the expiry comes second.
                manager.dispose();
                return;
            } else {
                events.resume();
            }
        }
    }

    private static BreakpointRequest breakpoint(VirtualMachine manager, String className, String method) {
        var owner = manager.allClasses().stream().filter(type -> type.name().endsWith(className)).findFirst().orElseThrow();
        var breakpoint = manager.eventRequestManager().createBreakpointRequest(owner.methodsByName(method).get(0).location());
        breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        breakpoint.enable();
        return breakpoint;
    }

    private static VirtualMachine attach(String port) throws Exception {
        AttachingConnector socket = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(connector -> connector.name().endsWith("SocketAttach")).findFirst().orElseThrow();
        var arguments = socket.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(port);
        return socket.attach(arguments);
    }

    private static boolean hasState(BreakpointEvent stop, String name) throws Exception {
        var state = (ObjectReference) stop.thread().frame(0).getArgumentValues().get(0);
        var states = state.referenceType();
        return state.equals(states.getValue(states.fieldByName(name)));
    }
}
