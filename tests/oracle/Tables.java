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
 * <p>Standard input, a question a line: `options NAME`, a statement that creates the table `t`, or `job` and statements with `; `
 * between them. Standard output, a line each: all keys of the connector or format with that name; whether a job can read and write the
 * table, as two words that are each `yes` or `no`; or `yes` if Flink can plan the last statement of the job, and else the cause.
 */
public final class Tables {
    private static final String TABLE = "org.apache.flink.table.";

    public static void main(String[] args) throws Exception {
        // Log4j can print empty lines.
        PrintStream answers = System.out;
        System.setOut(System.err);

        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("options ")) {
                answers.println(String.join(" ", keysOf(line.substring("options ".length()))));
            } else if (line.startsWith("job ")) {
                answers.println(plan(line.substring("job ".length()).split("; ")));
            } else {
                answers.println(canPlan(line, "SELECT a FROM t") + " " + canPlan(line, "INSERT INTO t VALUES (1)"));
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

    private static String canPlan(String creation, String job) throws Exception {
        String answer = plan(creation, job);
        System.err.println(answer);
        return answer.equals("yes") ? "yes" : "no";
    }

    private static String plan(String... statements) throws Exception {
        Class<?> settings = Class.forName(TABLE + "api.EnvironmentSettings");
        Object defaults = call(settings.getMethod("newInstance").invoke(null), "build");
        Object tables = Class.forName(TABLE + "api.TableEnvironment").getMethod("create", settings).invoke(null, defaults);

        String job = statements[statements.length - 1];
        try {
            for (int index = 0; index < statements.length - 1; index++) {
                // Only the SQL client knows `SET`.
                if (statements[index].startsWith("SET ")) {
                    String[] parts = statements[index].split("'");
                    Object config = call(tables, "getConfig");
                    config.getClass().getMethod("set", String.class, String.class).invoke(config, parts[1], parts[3]);
                    continue;
                }
                tables.getClass().getMethod("executeSql", String.class).invoke(tables, statements[index]);
            }
            Object details = Array.newInstance(Class.forName(TABLE + "api.ExplainDetail"), 0);
            tables.getClass().getMethod("explainSql", String.class, details.getClass()).invoke(tables, job, details);
            return "yes";
        } catch (InvocationTargetException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause.toString().replace('\n', ' ');
        }
    }
}
