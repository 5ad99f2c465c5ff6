package dev.regente.election.kubernetes;

import static dev.regente.election.kubernetes.TestCluster.server;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** A real API server accepts every manifest of the project, also those inside pages, under the Pod Security level "restricted". */
class ManifestsIT {
    private static final String NAMESPACE = TestCluster.newName();
    private static final Pattern IN_PAGE = Pattern.compile("(?s)```ya?ml\n((?:#[^\n]*\n)*apiVersion:.*?)```");

    /** In one step: Pod Security reads a cache, which would show labels that are added later only after a while. */
    @BeforeAll
    static void createNamespace() throws Exception {
        server().runKubectlWithInput("""
                apiVersion: v1
                kind: Namespace
                metadata:
                  name: %s
                  labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/warn: restricted }
                """.formatted(NAMESPACE), "create", "-f", "-");
    }

    private static List<String> manifests() throws IOException {
        List<String> all = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(TestCluster.HOME.resolve("docs"));
                Stream<Path> top = Stream.of("README.md", "README.pt-BR.md").map(TestCluster.HOME::resolve)) {
            for (Path file : Stream.concat(docs, top).toList()) {
                if (file.toString().endsWith(".md")) {
                    IN_PAGE.matcher(Files.readString(file)).results().forEach(block -> all.add(block.group(1)));
                } else if (file.toString().endsWith(".yaml")
                        && Files.readString(file).contains("apiVersion:")) {
                    all.add(Files.readString(file));
                }
            }
        }
        return all;
    }

    /** No controller runs, and Pod Security only warns of a template. So each template is also given as a Pod, which it refuses. */
    private static void addWithPods(JsonNode object, List<JsonNode> all) {
        if (object.path("kind").asText().equals("List")) {
            object.path("items").forEach(item -> addWithPods(item, all));
            return;
        }
        all.add(object);
        if (object.path("spec").path("template").path("spec") instanceof ObjectNode template) {
            ObjectNode pod = LeaseApiClient.JSON
                    .createObjectNode()
                    .put("apiVersion", "v1")
                    .put("kind", "Pod");
            pod.putObject("metadata").put("name", "of-template");
            ObjectNode spec = template.deepCopy();
            for (JsonNode claim : object.path("spec").path("volumeClaimTemplates")) {
                String name = claim.path("metadata").path("name").asText();
                spec.withArray("volumes")
                        .addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name);
            }
            all.add(pod.set("spec", spec));
        }
    }

    private static String create(List<String> manifests) throws Exception {
        List<JsonNode> objects = new ArrayList<>();
        for (String manifest : manifests) {
            new Yaml()
                    .loadAll(manifest)
                    .forEach(object -> addWithPods(LeaseApiClient.JSON.valueToTree(object), objects));
        }
        String input =
                String.join("\n", objects.stream().map(JsonNode::toString).toList());
        return server().runKubectlWithInput(
                        input,
                        "create",
                        "-n",
                        NAMESPACE,
                        "--dry-run=server",
                        "--validate=strict",
                        "--warnings-as-errors",
                        "-f",
                        "-");
    }

    @Test
    void everyManifestIsAccepted() throws Exception {
        assertThat(create(manifests()))
                .contains(
                        "deployment.apps/orders",
                        "statefulset.apps/orders",
                        "statefulset.apps/sales-1",
                        "job.batch/regente-sweep",
                        "pod/of-template");
    }

    @Test
    void podWithMoreRightsIsRefused() throws Exception {
        String manifest = Files.readString(TestCluster.HOME.resolve("docs/cluster/kubernetes-leases.yaml"));
        assertThatThrownBy(() -> create(List.of(manifest.replace("runAsNonRoot: true", "runAsNonRoot: false"))))
                .hasMessageContaining("violates PodSecurity \"restricted");
    }
}
