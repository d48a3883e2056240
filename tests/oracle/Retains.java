import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Starts a cluster on loopback that retains two checkpoints, and submits a job that asks for four. It is compiled against the Flink
 * that it runs with: `java -cp JARS Retains.java KEY=VALUE...`. The arguments are the job's options for its storage.
 *
 * <p>Standard output: `retained=` and the number of checkpoints that the cancelled job leaves in the directory `checkpoints`.
 */
public final class Retains {
    private static final String RETAINED = "state.checkpoints.num-retained";

    public static void main(String[] args) throws Exception {
        Configuration options = new Configuration();
        for (String key : new String[] {"rest.address", "rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host"}) {
            options.setString(key, "127.0.0.1");
        }
        options.setString("rest.bind-port", "0");
        options.setString(RETAINED, "2");

        MiniCluster cluster = new MiniCluster(new MiniClusterConfiguration.Builder().setConfiguration(options).build());
        try {
            cluster.start();
            JobID id = submit(cluster.getRestAddress().get(), args);
            while (cluster.getJobStatus(id).get() != JobStatus.RUNNING || completedCheckpoints(cluster, id) < 8) {
                Thread.sleep(50);
            }
            cluster.cancelJob(id).get();
            cluster.requestJobResult(id).get();
        } finally {
            cluster.close();
        }

        try (Stream<Path> files = Files.walk(Path.of("checkpoints"))) {
            System.out.println("retained=" + files.filter(file -> file.endsWith("_metadata")).count());
        }
        System.exit(0);
    }

    private static long completedCheckpoints(MiniCluster cluster, JobID id) throws Exception {
        return cluster.getExecutionGraph(id).get().getCheckpointStatsSnapshot().getCounts().getNumberOfCompletedCheckpoints();
    }

    private static JobID submit(URI rest, String[] storage) throws Exception {
        Configuration options = new Configuration();
        options.setString("execution.target", "remote");
        options.setString("parallelism.default", "1");
        options.setString("rest.address", rest.getHost());
        options.setString("rest.port", String.valueOf(rest.getPort()));
        options.setString("execution.checkpointing.interval", "200 ms");
        options.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        options.setString(RETAINED, "4");
        for (String option : storage) {
            String[] parts = option.split("=", 2);
            options.setString(parts[0], parts[1]);
        }

        StreamExecutionEnvironment job = new StreamExecutionEnvironment(options);
        job.fromSequence(0, Long.MAX_VALUE).countWindowAll(Long.MAX_VALUE).sum(0).print();
        return job.executeAsync().getJobID();
    }
}
