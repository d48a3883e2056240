import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Gives statements to the parser of Flink SQL. It starts no job.
 *
 * <p>Standard input: a statement a line, or `reserved`. Standard output: a line each with `parsed` or `refused`, or with all
 * keywords that no column can have as its name. For `columns LIST`, the answer says whether a table with them is `usable` or `refused`.
 */
public final class Parses {
    private static final String API = "org.apache.flink.table.api.";

    public static void main(String[] args) throws Exception {
        // Log4j can print empty lines.
        PrintStream answers = System.out;
        System.setOut(System.err);

        Class<?> settings = Class.forName(API + "EnvironmentSettings");
        Object defaults = call(settings.getMethod("newInstance").invoke(null), "build");
        Object tables = Class.forName(API + "TableEnvironment").getMethod("create", settings).invoke(null, defaults);
        Object parser = call(tables, "getParser");

        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("columns ")) {
                answers.println(query(tables, line.substring("columns ".length())));
            } else {
                answers.println(line.equals("reserved") ? reservedWords(parser) : parse(parser, line));
            }
        }
        System.exit(0);
    }

    private static Object call(Object object, String method) throws Exception {
        return object.getClass().getMethod(method).invoke(object);
    }

    private static String reservedWords(Object parser) throws Exception {
        ClassLoader planner = parser.getClass().getClassLoader();
        Class<?> constants = planner.loadClass("org.apache.flink.sql.parser.impl.FlinkSqlParserImplConstants");

        StringBuilder words = new StringBuilder();
        for (String token : (String[]) constants.getField("tokenImage").get(null)) {
            String word = token.replace("\"", "");
            if (word.matches("\\w+") && parse(parser, "CREATE TABLE t (" + word + " INT)").equals("refused")) {
                words.append(word).append(' ');
            }
        }
        return words.toString();
    }

    private static String query(Object tables, String columns) throws Exception {
        Method execute = tables.getClass().getMethod("executeSql", String.class);
        execute.invoke(tables, "DROP TABLE IF EXISTS t");
        try {
            execute.invoke(tables, "CREATE TABLE t (" + columns + ") WITH ('connector' = 'datagen')");
            tables.getClass().getMethod("sqlQuery", String.class).invoke(tables, "SELECT * FROM t");
            return "usable";
        } catch (InvocationTargetException e) {
            return "refused";
        }
    }

    /** Other failures, such as an unknown table, come after the syntax was accepted. */
    private static String parse(Object parser, String statement) throws Exception {
        try {
            parser.getClass().getMethod("parse", String.class).invoke(parser, statement);
            return "parsed";
        } catch (InvocationTargetException e) {
            return e.getCause().getClass().getSimpleName().startsWith("SqlParser") ? "refused" : "parsed";
        }
    }
}
