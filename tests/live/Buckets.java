import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;

/**
 * Uses each argument as a directory on S3, with the file system on the class path. The first argument is the address of the server.
 * It is compiled against the Flink that it runs with: `java -cp JARS Buckets.java http://127.0.0.1:9000 s3://bucket/a`.
 *
 * <p>Standard output: a line for each directory, with `result=` and then `works` or the exception.
 */
public final class Buckets {
    public static void main(String[] args) {
        Configuration options = new Configuration();
        options.setString("s3.endpoint", args[0]);
        options.setString("s3.region", "us-east-1");
        options.setString("s3.path.style.access", "true");
        options.setString("s3.path-style-access", "true");
        options.setString("s3.access-key", "fctl");
        options.setString("s3.secret-key", "hush-hush");
        FileSystem.initialize(options, null);

        for (int index = 1; index < args.length; index++) {
            try {
                Path file = new Path(args[index], "_metadata");
                file.getFileSystem().create(file, FileSystem.WriteMode.OVERWRITE).close();
                System.out.println("result=works");
            } catch (Exception failure) {
                System.out.println("result=" + failure);
            }
        }
        System.exit(0);
    }
}
