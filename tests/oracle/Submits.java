import java.net.URI;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.jobgraph.tasks.CheckpointCoordinatorConfiguration;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Starts a cluster on loopback that has an interval for checkpoints, and submits two jobs through its REST API. Only the client of the
 * second job has an interval, too. It is compiled against the Flink that it runs with: `java -cp JARS Submits.java`.
 *
 * <p>Standard output: a line for each job, with `interval=` and then milliseconds or `none`.
 */
public final class Submits {
    private static final String INTERVAL = "execution.checkpointing.interval";

    public static void main(String[] args) throws Exception {
        Configuration options = new Configuration();
        for (String key : new String[] {"rest.address", "rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host"}) {
            options.setString(key, "127.0.0.1");
        }
        options.setString("rest.bind-port", "0");
        options.setString(INTERVAL, "60 s");

        MiniCluster cluster = new MiniCluster(new MiniClusterConfiguration.Builder().setConfiguration(options).build());
        try {
            cluster.start();
            System.out.println("interval=" + intervalOfJob(cluster, null));
            System.out.println("interval=" + intervalOfJob(cluster, "90 s"));
        } finally {
            cluster.close();
        }
        System.exit(0);
    }

    private static String intervalOfJob(MiniCluster cluster, String clientInterval) throws Exception {
        URI rest = cluster.getRestAddress().get();
        Configuration options = new Configuration();
        options.setString("execution.target", "remote");
        options.setString("parallelism.default", "1");
        options.setString("rest.address", rest.getHost());
        options.setString("rest.port", String.valueOf(rest.getPort()));
        if (clientInterval != null) {
            options.setString(INTERVAL, clientInterval);
        }

        StreamExecutionEnvironment job = new StreamExecutionEnvironment(options);
        job.fromSequence(0, 1).countWindowAll(3).sum(0).print();
        JobID id = job.executeAsync().getJobID();
        while (cluster.getJobStatus(id).get() == JobStatus.INITIALIZING) {
            Thread.sleep(50);
        }

        CheckpointCoordinatorConfiguration checkpoints = cluster.getExecutionGraph(id).get().getCheckpointCoordinatorConfiguration();
        boolean isOff = checkpoints == null || checkpoints.getCheckpointInterval() == Long.MAX_VALUE;
        return isOff ? "none" : String.valueOf(checkpoints.getCheckpointInterval());
    }
}
