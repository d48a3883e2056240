import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobmaster.JobResult;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.bucketassigners.BasePathBucketAssigner;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.DefaultRollingPolicy;

/** Runs jobs on a cluster in this process, and prints one line for each. The argument is a directory for their files. */
public final class Jobs {
    private static final String HOST = "127.0.0.1";
    private static final int ROLLED_FILES = 20;
    private static final long LIMIT_MS = 300_000;
    private static final long SLOT_WAIT_MS = 3_000;

    public static void main(String[] args) {
        // Flink's threads would keep the process alive after a failure.
        try {
            CompletableFuture.runAsync(() -> runJobs(new File(args[0]))).get(LIMIT_MS, TimeUnit.MILLISECONDS);
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void runJobs(File root) {
        try {
            MiniCluster cluster = startCluster(LIMIT_MS);
            Configuration checkpoints = new Configuration();
            checkpoints.setString("execution.checkpointing.interval", "100 ms");

            System.out.println("no checkpoints: " + filesText(cluster, new Configuration(), new File(root, "without")));
            System.out.println("checkpoints: " + filesText(cluster, checkpoints, new File(root, "with")));

            try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getByName(HOST))) {
                System.out.println("parallelism 3 on 2 slots: " + outcomeText(startCluster(SLOT_WAIT_MS), server, 3));
                System.out.println("parallelism 2 on 2 slots: " + outcomeText(cluster, server, 2));
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static MiniCluster startCluster(long slotWaitMs) throws Exception {
        Configuration options = new Configuration();
        for (String key : Arrays.asList("rest.address", "rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host")) {
            options.setString(key, HOST);
        }
        for (String key : Arrays.asList("akka.ask.timeout", "pekko.ask.timeout", "heartbeat.timeout")) {
            options.setString(key, String.valueOf(LIMIT_MS));
        }
        options.setString("slot.request.timeout", String.valueOf(slotWaitMs));
        options.setString("rest.bind-port", "0");

        MiniCluster cluster = new MiniCluster(
                new MiniClusterConfiguration.Builder().setConfiguration(options).setNumSlotsPerTaskManager(2).build());
        cluster.start();
        return cluster;
    }

    /** What an endless stream leaves in `directory` while it runs, such as `finished files`. */
    private static String filesText(MiniCluster cluster, Configuration options, File directory) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            StreamExecutionEnvironment env = new StreamExecutionEnvironment(options);
            env.setParallelism(1);
            env.socketTextStream(HOST, server.getLocalPort()).sinkTo(sinkWithFilePerRow(directory));
            boolean hasCheckpoints = env.getCheckpointConfig().isCheckpointingEnabled();
            JobGraph job = env.getStreamGraph().getJobGraph();
            directory.mkdir();
            cluster.submitJob(job).get();

            try (Socket source = server.accept()) {
                while (hasCheckpoints ? !hasFinishedFile(directory) : directory.list().length <= ROLLED_FILES) {
                    source.getOutputStream().write("wren\n".getBytes());
                    Thread.sleep(30);
                }

                String text = hasFinishedFile(directory) ? "finished files" : "only hidden .inprogress files";
                cluster.cancelJob(job.getJobID()).get();
                cluster.requestJobResult(job.getJobID()).get();
                return text;
            }
        }
    }

    /** `runs`, or `no slots` if an endless job fails for lack of them. */
    private static String outcomeText(MiniCluster cluster, ServerSocket server, int parallelism) throws Exception {
        StreamExecutionEnvironment env = new StreamExecutionEnvironment(new Configuration());
        env.setParallelism(parallelism);
        env.socketTextStream(HOST, server.getLocalPort()).print();
        JobGraph job = env.getStreamGraph().getJobGraph();
        cluster.submitJob(job).get();

        CompletableFuture<JobResult> result = cluster.requestJobResult(job.getJobID());
        server.setSoTimeout(100);
        while (!result.isDone()) {
            try (Socket source = server.accept()) {
                return "runs";
            } catch (SocketTimeoutException e) {
                // The source has not started yet.
            }
        }
        String failure = result.get().getSerializedThrowable().get().getFullStringifiedStackTrace();
        return failure.contains("NoResourceAvailableException") ? "no slots" : failure;
    }

    private static boolean hasFinishedFile(File directory) {
        return Arrays.stream(directory.list()).anyMatch(name -> !name.startsWith(".") || !name.contains(".inprogress"));
    }

    private static <T> FileSink<T> sinkWithFilePerRow(File directory) {
        return FileSink.forRowFormat(new Path(directory.toURI()), new SimpleStringEncoder<T>())
                .withBucketAssigner(new BasePathBucketAssigner<>())
                .withRollingPolicy(DefaultRollingPolicy.builder().withMaxPartSize(1).build())
                .build();
    }
}
