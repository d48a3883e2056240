import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks what every start of a JobManager and of a TaskManager asks of its configuration, and every job that is submitted.
 *
 * <p>Standard input, a line each: a configuration directory, or `KEY=VALUE;KEY=VALUE ...`. Standard output, a line each: what
 * does not start and the reason, for example `JobManager=... TAB jobs=...`. The line is empty if everything starts. The reason is
 * `?` if it depends on something that this machine does not have.
 *
 * <p>Nothing is asked that needs a network, a file of the cluster or a jar that Flink does not ship.
 */
public final class Starts {
    private static final String RUNTIME = "org.apache.flink.runtime.";
    private static final String OPTIONS = "org.apache.flink.configuration.";

    private static final String HUGE_TOTAL = "1000t";

    private static final String BOTH = "JobManager TaskManager";

    /** What is called with the configuration: the processes that do so, the class, and the function. */
    private static final String[][] QUESTIONS = {
        {BOTH, RUNTIME + "heartbeat.HeartbeatServices", "fromConfiguration"},
        {BOTH, RUNTIME + "entrypoint.ClusterEntrypointUtils", "getPoolSize"},
        {BOTH, RUNTIME + "entrypoint.ClusterEntrypointUtils", "configureUncaughtExceptionHandler"},
        {BOTH, RUNTIME + "metrics.MetricRegistryConfiguration", "fromConfiguration"},
        {BOTH, RUNTIME + "jobmanager.HighAvailabilityMode", "fromConfig"},
        {"JobManager", OPTIONS + "ClusterOptions", "isReactiveModeEnabled"},
        {"JobManager", RUNTIME + "rest.RestServerEndpointConfiguration", "fromConfiguration"},
        {"JobManager", RUNTIME + "rest.handler.RestHandlerConfiguration", "fromConfiguration"},
        {"JobManager", RUNTIME + "resourcemanager.ResourceManagerRuntimeServicesConfiguration", "fromConfiguration"},
        {"TaskManager", RUNTIME + "taskexecutor.TaskManagerConfiguration", "fromConfiguration"},
        {"TaskManager", RUNTIME + "taskexecutor.TaskManagerServicesConfiguration", "fromConfiguration"},
        {"TaskManager", RUNTIME + "taskmanager.NettyShuffleEnvironmentConfiguration", "fromConfiguration"},
        {"TaskManager", RUNTIME + "externalresource.ExternalResourceUtils", "getExternalResourceAmountMap"},
        {"jobs", RUNTIME + "jobmaster.JobMasterConfiguration", "fromConfiguration"},
        {"jobs", RUNTIME + "jobmaster.DefaultSlotPoolServiceSchedulerFactory", "fromConfiguration"},
    };

    /** The processes that parse a port or a range of ports at their start, and the names of the option. */
    private static final String[][] PORTS = {
        {BOTH, "metrics.internal.query-service.port"},
        {BOTH, "jmx.server.port"},
        {"JobManager", "blob.server.port"},
        {"JobManager", "rest.bind-port rest.port web.port jobmanager.web.port"},
        {"TaskManager", "taskmanager.rpc.port"},
    };

    /** With high availability, the JobManager uses one of these ports. */
    private static final String[][] LEADER_PORTS = {{"JobManager", "high-availability.jobmanager.port"}};

    private static Class<?> configuration;
    private static Object directory;

    /** What sends messages between the processes: Akka or Pekko. Null up to 1.12, where the metrics ask Akka themselves. */
    private static AutoCloseable rpcSystem;

    public static void main(String[] args) throws Exception {
        configuration = Class.forName(OPTIONS + "Configuration");
        directory = workingDirectory();
        rpcSystem = rpcSystem();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Map<String, String> failures = new LinkedHashMap<>();
            Object conf = line.startsWith("/") ? load(line, failures) : Refusals.configuration(line);
            if (conf != null) {
                ask(conf, failures);
            }
            List<String> words = new ArrayList<>();
            failures.forEach((what, reason) -> words.add(what + "=" + reason));
            System.out.println(String.join("\t", words));
        }
        if (rpcSystem != null) {
            rpcSystem.close();
        }
        System.exit(0);
    }

    private static Object load(String dir, Map<String, String> failures) throws Exception {
        try {
            return Class.forName(OPTIONS + "GlobalConfiguration").getMethod("loadConfiguration", String.class).invoke(null, dir);
        } catch (InvocationTargetException e) {
            add(failures, BOTH, e);
            return null;
        }
    }

    private static void ask(Object conf, Map<String, String> failures) throws Exception {
        // Everything that a question writes goes to a directory of this program.
        set(conf, "io.tmp.dirs", System.getProperty("java.io.tmpdir"));
        // The JobManager sets its address when it has one.
        set(conf, "jobmanager.rpc.address", "127.0.0.1");
        sizes("JobManager", conf, failures);
        Object spec = sizes("TaskManager", conf, failures);
        Object memory = Class.forName(OPTIONS + "MemorySize").getMethod("ofMebiBytes", long.class).invoke(null, 64L);
        Object id = Class.forName(RUNTIME + "clusterframework.types.ResourceID").getMethod("generate").invoke(null);
        Object workers = Class.forName(RUNTIME + "resourcemanager.ArbitraryWorkerResourceSpecFactory").getField("INSTANCE").get(null);
        for (String[] question : QUESTIONS) {
            if (question[0].equals("TaskManager") && spec == null) {
                continue;
            }
            try {
                Method method = Refusals.named(question[1], question[2]);
                Refusals.call(method, null, conf, spec, memory, id, workers, directory, "127.0.0.1", InetAddress.getLoopbackAddress());
            } catch (ClassNotFoundException | NoSuchMethodException e) {
                // This version does not have it.
            } catch (InvocationTargetException e) {
                add(failures, question[0], e);
            }
        }
        ports(PORTS, conf, failures);
        messageSize(conf, failures);
        highAvailability(conf, failures);
        login(conf, failures);
        job(conf, failures);
    }

    /** The sizes of a process, as its start script calculates them and hands them over. */
    private static Object sizes(String process, Object conf, Map<String, String> failures) throws Exception {
        boolean worker = process.equals("TaskManager");
        Class<?> utils = Class.forName(RUNTIME + (worker ? "clusterframework.TaskExecutorProcessUtils" : "jobmanager.JobManagerProcessUtils"));
        try {
            Object spec = Memory.spec(utils, conf);
            if (!worker) {
                return spec;
            }
            String flags = (String) Refusals.method(utils, "generateDynamicConfigsStr").invoke(null, spec);
            for (String flag : flags.replace("-D", "").trim().split("\\s+")) {
                set(conf, flag.substring(0, flag.indexOf('=')), flag.substring(flag.indexOf('=') + 1));
            }
            Method read = Refusals.method(Class.forName(RUNTIME + "taskexecutor.TaskExecutorResourceUtils"), "resourceSpecFromConfig");
            return read.invoke(null, conf);
        } catch (InvocationTargetException e) {
            String size = process.toLowerCase() + ".memory.process.size";
            if (root(e).getMessage().startsWith("Either required fine-grained memory") && get(conf, size) == null) {
                // The size may come with the command that starts the process.
                set(conf, size, fittingTotal(utils, conf, size));
                return sizes(process, conf, failures);
            }
            if (HUGE_TOTAL.equals(get(conf, size)) && root(e).getMessage().startsWith("Derived Network Memory size")) {
                // Beside a fixed number of buffers, only one exact total fits. The command may have that one.
                failures.putIfAbsent(process, "?");
                return null;
            }
            add(failures, process, e);
            return null;
        }
    }

    /** A total size with which the process starts, or a very large one. Beside a fixed task heap, a total can be too large. */
    private static String fittingTotal(Class<?> utils, Object conf, String size) throws Exception {
        boolean hasTaskHeap = get(conf, "taskmanager.memory.task.heap.size") != null;
        for (int megabytes = 1024; hasTaskHeap && megabytes <= 256 * 1024; megabytes += 256) {
            set(conf, size, megabytes + "m");
            try {
                Memory.spec(utils, conf);
                return megabytes + "m";
            } catch (InvocationTargetException e) {
                // The next total may fit.
            }
        }
        return HUGE_TOTAL;
    }

    private static void ports(String[][] ports, Object conf, Map<String, String> failures) throws Exception {
        Method parse = Class.forName("org.apache.flink.util.NetUtils").getMethod("getPortRangeFromString", String.class);
        for (String[] port : ports) {
            String range = null;
            for (String key : port[1].split(" ")) {
                range = range == null ? get(conf, key) : range;
            }
            try {
                if (range != null) {
                    parse.invoke(null, range);
                }
            } catch (InvocationTargetException e) {
                add(failures, port[0], e);
            }
        }
    }

    /** Both processes ask for the size of the largest message before they create their metrics. */
    private static void messageSize(Object conf, Map<String, String> failures) throws Exception {
        if (rpcSystem == null) {
            return;
        }
        try {
            Class.forName(RUNTIME + "rpc.RpcSystem").getMethod("getMaximumMessageSizeInBytes", configuration).invoke(rpcSystem, conf);
        } catch (InvocationTargetException e) {
            add(failures, BOTH, e);
        }
    }

    /** A ZooKeeper that is never reached takes the place of the real one. */
    private static void highAvailability(Object conf, Map<String, String> failures) throws Exception {
        Object mode;
        try {
            mode = Refusals.call(Refusals.named(RUNTIME + "jobmanager.HighAvailabilityMode", "fromConfig"), null, conf);
        } catch (InvocationTargetException e) {
            return;
        }
        String utils = RUNTIME + "highavailability.HighAvailabilityServicesUtils";
        if (mode.toString().equals("FACTORY_CLASS")) {
            // The class may be in a jar of the cluster.
            failures.putIfAbsent("JobManager", "?");
            return;
        }
        if (mode.toString().equals("NONE")) {
            // All processes and clients look for the JobManager at the configured ports.
            // The JobManager replaces port 0 with the port that it gets.
            boolean isAnyPort = "0".equals(get(conf, "jobmanager.rpc.port"));
            address(conf, failures, isAnyPort ? "TaskManager" : BOTH, utils, "getJobManagerAddress");
            address(conf, failures, "jobs", utils, "getWebMonitorAddress");
            return;
        }
        ports(LEADER_PORTS, conf, failures);
        jobResults(conf, failures);
        if (mode.toString().equals("KUBERNETES")) {
            leaderElection(conf, failures);
        }
        Object copy = configuration.getConstructor(configuration).newInstance(conf);
        if (mode.toString().equals("ZOOKEEPER") && get(conf, "high-availability.zookeeper.quorum") != null) {
            quorum(get(conf, "high-availability.zookeeper.quorum"), failures);
            set(copy, "high-availability.zookeeper.quorum", "127.0.0.1:1");
        }
        try {
            if (mode.toString().equals("ZOOKEEPER")) {
                Object client = Refusals.call(Refusals.named(RUNTIME + "util.ZooKeeperUtils", "startCuratorFramework"), null, copy);
                Refusals.method(client.getClass(), "close").invoke(client);
            }
            Refusals.call(Refusals.named(utils, "getClusterHighAvailableStoragePath"), null, copy);
        } catch (InvocationTargetException e) {
            add(failures, BOTH, e);
        }
    }

    private static void leaderElection(Object conf, Map<String, String> failures) throws Exception {
        try {
            Class.forName("org.apache.flink.kubernetes.configuration.KubernetesLeaderElectionConfiguration")
                    .getConstructor(String.class, String.class, configuration).newInstance("map", "id", conf);
        } catch (InvocationTargetException e) {
            add(failures, "JobManager", e);
        }
    }

    /** The JobManager opens its store of job results, which needs the file system of the cluster. Only its option is asked. */
    private static void jobResults(Object conf, Map<String, String> failures) throws Exception {
        try {
            Object option = Class.forName(RUNTIME + "highavailability.JobResultStoreOptions").getField("DELETE_ON_COMMIT").get(null);
            Refusals.call(configuration.getMethod("get", option.getClass()), conf, option);
        } catch (ClassNotFoundException e) {
            // This version does not have it.
        } catch (InvocationTargetException e) {
            add(failures, "JobManager", e);
        }
    }

    /** The ZooKeeper client parses the list of its servers, and then looks for each host. */
    private static void quorum(String servers, Map<String, String> failures) throws Exception {
        String client = "org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.client.";
        try {
            Object parsed = Class.forName(client + "ConnectStringParser").getConstructor(String.class).newInstance(servers);
            for (Object server : (List<?>) parsed.getClass().getMethod("getServerAddresses").invoke(parsed)) {
                String host = ((InetSocketAddress) server).getHostString();
                // No DNS server has such a name. Flink may start all the same, with the other servers.
                boolean hasPort = host.matches("[^:]*:[^:]*");
                if (hasPort || !host.matches("[._:%-]*[A-Za-z0-9][A-Za-z0-9._:%-]*|\\[[0-9a-fA-F:.%]+\\]")) {
                    throw new InvocationTargetException(new UnknownHostException(host));
                }
            }
        } catch (InvocationTargetException e) {
            add(failures, BOTH, e);
        }
    }

    private static void address(Object conf, Map<String, String> failures, String processes, String type, String name) throws Exception {
        try {
            Refusals.call(Refusals.named(type, name), null, conf);
        } catch (InvocationTargetException e) {
            add(failures, processes, e);
        }
    }

    /** Kerberos, and the encryption between Flink's processes. */
    private static void login(Object conf, Map<String, String> failures) throws Exception {
        try {
            Class.forName(RUNTIME + "security.SecurityConfiguration").getConstructor(configuration).newInstance(conf);
            if (isInternalSslEnabled(conf)) {
                Refusals.call(Refusals.named(RUNTIME + "net.SSLUtils", "createInternalServerSSLEngineFactory"), null, conf);
            }
        } catch (InvocationTargetException e) {
            add(failures, BOTH, e);
        }
    }

    private static boolean isInternalSslEnabled(Object conf) throws Exception {
        Method question;
        try {
            question = Refusals.named(RUNTIME + "net.SSLUtils", "isInternalSSLEnabled");
        } catch (NoSuchMethodException e) {
            question = Refusals.named(OPTIONS + "SecurityOptions", "isInternalSSLEnabled");
        }
        try {
            return (boolean) Refusals.call(question, null, conf);
        } catch (InvocationTargetException e) {
            // Neither true nor false: the processes that read the option say so.
            return false;
        }
    }

    /** What a job reads from the configuration of the cluster or of the client, its state backend, and how it is restarted. */
    private static void job(Object conf, Map<String, String> failures) throws Exception {
        try {
            Class.forName("org.apache.flink.streaming.api.environment.StreamExecutionEnvironment")
                    .getConstructor(configuration).newInstance(conf);
            Refusals.checkpoints(conf);
            String strategy = Oracle.describe(Oracle.restartStrategy(conf, get(conf, "execution.checkpointing.interval") != null));
            if (strategy.equals("{\"strategy\":null}")) {
                failures.putIfAbsent("jobs", "the restart strategy does not accept its limits");
            }
        } catch (InvocationTargetException e) {
            if (isShortName(conf, root(e))) {
                failures.put("jobs", "no such state backend or storage: " + root(e).getMessage());
            } else {
                add(failures, "jobs", e);
            }
        }
    }

    /** Flink takes a name that it does not know for a class. Without a package, nobody has such a class. */
    private static boolean isShortName(Object conf, Throwable reason) throws Exception {
        String[] names = {"state.backend", "state.backend.type", "state.checkpoint-storage", "execution.checkpointing.storage"};
        for (String name : names) {
            String value = get(conf, name);
            if (reason instanceof ClassNotFoundException && value != null && value.equals(reason.getMessage())) {
                return !value.contains(".");
            }
        }
        return false;
    }

    /** Keeps the first reason of each process. */
    private static void add(Map<String, String> failures, String processes, InvocationTargetException e) {
        Throwable last = root(e);
        // The cluster may have the file, the host or the jar that is missing here.
        String reason = isAboutThisMachine(last) ? "?" : last.toString().replaceAll("\\s+", " ");
        for (String process : processes.split(" ")) {
            failures.merge(process, reason, (first, other) -> first.equals("?") ? other : first);
        }
    }

    private static Throwable root(Throwable thrown) {
        return thrown.getCause() == null ? thrown : root(thrown.getCause());
    }

    /** True if a file, a host or a jar is missing here that the cluster may have. */
    private static boolean isAboutThisMachine(Throwable reason) {
        String type = reason.getClass().getSimpleName();
        String text = String.valueOf(reason.getMessage());
        return reason instanceof java.io.IOException
                || reason instanceof UnknownHostException
                || reason instanceof ClassNotFoundException && text.matches("[\\p{L}_$][\\p{L}\\p{N}_$.]*")
                // The limits of a cluster are counted in workers, and only YARN and Kubernetes know the size of one.
                || reason instanceof ArithmeticException
                || reason instanceof NoClassDefFoundError
                || type.equals("UnsupportedFileSystemSchemeException")
                // The command that starts the process may add it.
                || text.endsWith("password is missing.")
                || text.contains("keytab") && text.contains("doesn't exist");
    }

    private static String get(Object conf, String key) throws Exception {
        return (String) configuration.getMethod("getString", String.class, String.class).invoke(conf, key, null);
    }

    private static void set(Object conf, String key, String value) throws Exception {
        configuration.getMethod("setString", String.class, String.class).invoke(conf, key, value);
    }

    private static AutoCloseable rpcSystem() throws Exception {
        try {
            Object empty = configuration.getConstructor().newInstance();
            return (AutoCloseable) Class.forName(RUNTIME + "rpc.RpcSystem").getMethod("load", configuration).invoke(null, empty);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /** From 1.15 on, a TaskManager has one. */
    private static Object workingDirectory() throws Exception {
        File temporary = Files.createTempDirectory("starts").toFile();
        temporary.deleteOnExit();
        try {
            return Refusals.method(Class.forName(RUNTIME + "entrypoint.WorkingDirectory"), "create").invoke(null, temporary);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }
}
