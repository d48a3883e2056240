import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Plans a job of Flink SQL that reads and writes one table, as far as its connector can. It connects to nothing.
 *
 * <p>Standard input: the options of the table a line. Standard output: a line each with `planned`, `UnknownConnector`, or the
 * class of the first cause.
 */
public final class Plans {
    private static final String API = "org.apache.flink.table.api.";

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(plan(line));
        }
        System.exit(0);
    }

    private static String plan(String options) throws Exception {
        Class<?> settings = Class.forName(API + "EnvironmentSettings");
        Class<?> tables = Class.forName(API + "TableEnvironment");
        Object environment = tables.getMethod("create", settings).invoke(null, settings.getMethod("inStreamingMode").invoke(null));
        Method execute = tables.getMethod("executeSql", String.class);

        String column = "a INT";
        String job = "INSERT INTO t SELECT * FROM t";
        if (options.contains("-cdc'")) {
            column += " PRIMARY KEY NOT ENFORCED";
            job = "SELECT * FROM t";
        } else if (options.contains("'elasticsearch")) {
            job = "INSERT INTO t VALUES (1)";
        }

        execute.invoke(environment, "CREATE TABLE t (" + column + ") WITH (" + options + ")");
        try {
            execute.invoke(environment, "EXPLAIN " + job);
            return "planned";
        } catch (InvocationTargetException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            boolean isUnknown = String.valueOf(cause.getMessage()).startsWith("Could not find any factory for identifier");
            return isUnknown ? "UnknownConnector" : cause.getClass().getSimpleName();
        }
    }
}
