import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.kubernetes.KubernetesClusterClientFactory;
import org.apache.flink.kubernetes.configuration.KubernetesConfigOptions;
import org.apache.flink.kubernetes.kubeclient.FlinkKubeClient;
import org.apache.flink.kubernetes.kubeclient.FlinkKubeClientFactory;
import org.apache.flink.kubernetes.kubeclient.FlinkPod;
import org.apache.flink.kubernetes.kubeclient.factory.*;
import org.apache.flink.kubernetes.kubeclient.parameters.*;
import org.apache.flink.kubernetes.operator.api.FlinkDeployment;
import org.apache.flink.kubernetes.operator.api.spec.KubernetesDeploymentMode;
import org.apache.flink.kubernetes.operator.config.FlinkConfigManager;
import org.apache.flink.kubernetes.operator.kubeclient.factory.*;
import org.apache.flink.kubernetes.operator.kubeclient.parameters.*;
import org.apache.flink.kubernetes.operator.validation.DefaultValidator;
import org.apache.flink.kubernetes.shaded.io.fabric8.kubernetes.client.utils.Serialization;
import org.apache.flink.kubernetes.utils.KubernetesUtils;
import org.apache.flink.runtime.clusterframework.ContaineredTaskManagerParameters;
import org.apache.flink.runtime.clusterframework.TaskExecutorProcessUtils;

/**
 * Takes FlinkDeployments through the API server, the operator's classes and Flink's classes, and
 * sends the resulting pods to the API server. Only the operator's CRD is stored.
 *
 * <p>Arguments: the URL of `kubectl proxy`, a kubeconfig for it, and a file with one object in JSON
 * on each line. Prints a line of JSON for each: `refusedBy` and `reason`, or `pods`.
 */
public final class OperatorPods {
    private static final String CRD = "/META-INF/fabric8/flinkdeployments.flink.apache.org-v1.yml";
    private static final String OBJECTS = "/apis/flink.apache.org/v1beta1/namespaces/default/flinkdeployments";
    private static final String DRY_RUN = "?dryRun=All&fieldValidation=Strict";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static String server;
    private static FlinkKubeClient client;

    public static void main(String[] args) {
        try {
            answerAll(args);
            System.exit(0);
        } catch (Throwable failure) {
            // Threads of the operator would keep the process alive.
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private static void answerAll(String[] args) throws Exception {
        // The operator logs to standard output.
        PrintStream out = System.out;
        System.setOut(System.err);
        server = args[0];
        client = FlinkKubeClientFactory.getInstance().fromConfiguration(
                Configuration.fromMap(Map.of("kubernetes.config.file", args[1], "kubernetes.cluster-id", "test")), "client");
        installDefinition();

        FlinkConfigManager manager = new FlinkConfigManager(new Configuration());
        for (String object : Files.readAllLines(Path.of(args[2]))) {
            out.println(answer(manager, object));
        }
    }

    private static void installDefinition() throws Exception {
        String definition = new String(FlinkDeployment.class.getResourceAsStream(CRD).readAllBytes());
        post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "yaml", definition);

        HttpRequest list = HttpRequest.newBuilder(URI.create(server + OBJECTS)).build();
        for (int attempt = 0; attempt < 600; attempt++) {
            if (HTTP.send(list, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
                return;
            }
            Thread.sleep(100);
        }
        throw new IllegalStateException("the API server does not serve the CRD");
    }

    private static JsonNode answer(FlinkConfigManager manager, String text) {
        ObjectNode answer = JSON.createObjectNode();
        String step = "crd";
        try {
            JsonNode stored = post(OBJECTS + DRY_RUN, "json", text);

            step = "operator";
            FlinkDeployment object = JSON.treeToValue(stored, FlinkDeployment.class);
            new DefaultValidator(manager).validateDeployment(object).ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
            });
            Configuration config = clientConfig(manager.getDeployConfig(object.getMetadata(), object.getSpec()));
            boolean isStandalone = object.getSpec().getMode() == KubernetesDeploymentMode.STANDALONE;
            List<Object> workloads = isStandalone ? standaloneWorkloads(config) : nativeWorkloads(config);

            step = "pods";
            for (Object workload : workloads) {
                answer.withArray("pods").add(createPod(Serialization.asJson(workload)));
            }
        } catch (Exception failure) {
            answer.put("refusedBy", step).put("reason", failure + (failure.getCause() == null ? "" : " " + failure.getCause()));
        }
        return answer;
    }

    /** Does what the operator and Flink's `KubernetesClusterDescriptor` do before they call the factories. */
    private static Configuration clientConfig(Configuration config) {
        Map<String, String> options = config.toMap();
        options.keySet().removeIf(key -> key.startsWith("kubernetes.operator.") || key.startsWith("job.autoscaler."));
        options.putIfAbsent("blob.server.port", "6124");
        options.putIfAbsent("taskmanager.rpc.port", "6122");
        options.put("kubernetes.internal.jobmanager.entrypoint.class", "Main");
        return Configuration.fromMap(options);
    }

    private static List<Object> nativeWorkloads(Configuration config) throws Exception {
        var size = new KubernetesClusterClientFactory().getClusterSpecification(config);
        var process = ContaineredTaskManagerParameters.create(config, TaskExecutorProcessUtils.processSpecFromConfig(config));
        var jobManager = KubernetesJobManagerFactory.buildKubernetesJobManagerSpecification(
                template(config, KubernetesConfigOptions.JOB_MANAGER_POD_TEMPLATE),
                new KubernetesJobManagerParameters(config, size));
        var taskManager = KubernetesTaskManagerFactory.buildTaskManagerKubernetesPod(
                template(config, KubernetesConfigOptions.TASK_MANAGER_POD_TEMPLATE),
                new KubernetesTaskManagerParameters(config, "taskmanager", "", "", process, Map.of(), Set.of()));
        return List.of(jobManager.getDeployment(), taskManager.getInternalResource());
    }

    private static List<Object> standaloneWorkloads(Configuration config) throws Exception {
        var size = new KubernetesClusterClientFactory().getClusterSpecification(config);
        var jobManager = StandaloneKubernetesJobManagerFactory.buildKubernetesJobManagerSpecification(
                template(config, KubernetesConfigOptions.JOB_MANAGER_POD_TEMPLATE),
                new StandaloneKubernetesJobManagerParameters(config, size));
        var taskManagers = StandaloneKubernetesTaskManagerFactory.buildKubernetesTaskManagerDeployment(
                template(config, KubernetesConfigOptions.TASK_MANAGER_POD_TEMPLATE),
                new StandaloneKubernetesTaskManagerParameters(config, size));
        return List.of(jobManager.getDeployment(), taskManagers);
    }

    private static FlinkPod template(Configuration config, ConfigOption<String> option) {
        return config.getOptional(option)
                .map(path -> KubernetesUtils.loadPodFromTemplateFile(client, new File(path), "flink-main-container"))
                .orElseGet(() -> new FlinkPod.Builder().build());
    }

    /** Returns the `spec` of the pod of a Deployment or Pod, as the API server would store it. */
    private static JsonNode createPod(String workload) throws Exception {
        JsonNode object = JSON.readTree(workload);
        if (object.at("/kind").asText().equals("Pod")) {
            return post("/api/v1/namespaces/default/pods?dryRun=All", "json", workload).at("/spec");
        }
        return post("/apis/apps/v1/namespaces/default/deployments?dryRun=All", "json", workload).at("/spec/template/spec");
    }

    private static JsonNode post(String path, String format, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server + path))
                .header("Content-Type", "application/" + format)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        JsonNode answer = JSON.readTree(response.body());
        if (response.statusCode() != 201) {
            throw new IllegalArgumentException(answer.at("/message").asText());
        }
        return answer;
    }
}
