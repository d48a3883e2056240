import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Rewrites config.yaml as the Dockerfile and the start script of the images from 1.19 on do.
 *
 * <p>Standard input, a line each: Flink's own config.yaml, a directory to work in, and keys, with tabs between
 * them. Standard output, a line each: `broken`, or `dropped` and the keys that the new file lacks.
 */
public final class NestedKeys {
    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> parts = Arrays.asList(line.split("\t"));
            Path file = Paths.get(parts.get(1), "config.yaml");
            Files.write(file, Files.readAllBytes(Paths.get(parts.get(0))));
            rewrite(file, Arrays.asList("-rmKV", "taskmanager.host=localhost"));
            rewrite(file, Arrays.asList("-Dblob.server.port=6124", "-Dquery.server.port=6125"));
            System.out.println(outcome(file, parts.subList(2, parts.size())));
        }
        System.exit(0);
    }

    private static String outcome(Path file, List<String> keys) throws Exception {
        List<String> lost = new ArrayList<>(keysOf(file));
        lost.addAll(keys);
        List<String> arguments = new ArrayList<>();
        keys.forEach(key -> arguments.add("-D" + key + "=a"));
        try {
            rewrite(file, arguments);
        } catch (InvocationTargetException e) {
            return e.getCause() instanceof ClassCastException ? "broken" : e.getCause().toString();
        }
        lost.removeAll(keysOf(file));
        return ("dropped " + String.join(" ", lost)).trim();
    }

    @SuppressWarnings("unchecked")
    private static void rewrite(Path file, List<String> changes) throws Exception {
        List<String> arguments = new ArrayList<>(Arrays.asList("--configDir", file.getParent().toString()));
        arguments.addAll(changes);
        Object lines = Class.forName("org.apache.flink.runtime.util.ConfigurationParserUtils")
                .getMethod("loadAndModifyConfiguration", String[].class, String.class)
                .invoke(null, arguments.toArray(new String[0]), "");
        Files.write(file, (List<String>) lines);
    }

    @SuppressWarnings("unchecked")
    private static Set<String> keysOf(Path file) throws Exception {
        Object conf = Class.forName("org.apache.flink.configuration.GlobalConfiguration")
                .getMethod("loadConfiguration", String.class)
                .invoke(null, file.getParent().toString());
        return (Set<String>) conf.getClass().getMethod("keySet").invoke(conf);
    }
}
