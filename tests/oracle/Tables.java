import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks the factories of Flink SQL about the options of tables. It connects to nothing.
 *
 * <p>Standard input, a question a line: `options NAME` or a statement that creates the table `t`. Standard output,
 * a line each: all keys of the connector or format with that name, or whether a job can read and write the table, as two words
 * that are each `yes` or `no`. Standard error has the causes.
 */
public final class Tables {
    private static final String TABLE = "org.apache.flink.table.";

    public static void main(String[] args) throws Exception {
        // Log4j can print empty lines.
        PrintStream answers = System.out;
        System.setOut(System.err);

        Class<?> settings = Class.forName(TABLE + "api.EnvironmentSettings");
        Object defaults = call(settings.getMethod("newInstance").invoke(null), "build");
        Object tables = Class.forName(TABLE + "api.TableEnvironment").getMethod("create", settings).invoke(null, defaults);

        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("options ")) {
                answers.println(String.join(" ", keysOf(line.substring("options ".length()))));
            } else {
                answers.println(plan(tables, line, "SELECT a FROM t") + " " + plan(tables, line, "INSERT INTO t VALUES (1)"));
            }
        }
        System.exit(0);
    }

    private static Object call(Object object, String name) throws Exception {
        Method method = object.getClass().getMethod(name);
        method.setAccessible(true);
        return method.invoke(object);
    }

    private static Set<String> keysOf(String name) throws Exception {
        Set<String> keys = new TreeSet<>();
        for (Object factory : ServiceLoader.load(Class.forName(TABLE + "factories.Factory"))) {
            // The catalog for JDBC has the same name as the connector.
            if (!call(factory, "factoryIdentifier").equals(name) || factory.getClass().getName().contains("Catalog")) {
                continue;
            }
            for (String list : new String[] {"requiredOptions", "optionalOptions"}) {
                for (Object option : (Collection<?>) call(factory, list)) {
                    keys.add((String) call(option, "key"));
                    for (Object fallback : (Iterable<?>) call(option, "fallbackKeys")) {
                        keys.add((String) call(fallback, "getKey"));
                    }
                }
            }
        }
        return keys;
    }

    private static String plan(Object tables, String creation, String job) throws Exception {
        Method execute = tables.getClass().getMethod("executeSql", String.class);
        execute.invoke(tables, "DROP TABLE IF EXISTS t");
        try {
            execute.invoke(tables, creation);
            Object details = Array.newInstance(Class.forName(TABLE + "api.ExplainDetail"), 0);
            tables.getClass().getMethod("explainSql", String.class, details.getClass()).invoke(tables, job, details);
            return "yes";
        } catch (InvocationTargetException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            System.err.println("refused: " + cause.toString().replace('\n', ' '));
            return "no";
        }
    }
}
