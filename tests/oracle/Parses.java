import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;

/**
 * Gives statements to the parser of Flink SQL. It runs none of them.
 *
 * <p>Standard input: a statement a line, or `reserved`. Standard output: a line each with `parsed` or `refused`, or with all
 * keywords that no column can have as its name.
 */
public final class Parses {
    private static final String API = "org.apache.flink.table.api.";

    public static void main(String[] args) throws Exception {
        // Log4j can print empty lines.
        PrintStream answers = System.out;
        System.setOut(System.err);

        Class<?> settings = Class.forName(API + "EnvironmentSettings");
        Object defaults = call(settings.getMethod("newInstance").invoke(null), "build");
        Object parser = call(Class.forName(API + "TableEnvironment").getMethod("create", settings).invoke(null, defaults), "getParser");

        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            answers.println(line.equals("reserved") ? reservedWords(parser) : parse(parser, line));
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
