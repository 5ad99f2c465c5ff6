package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import dev.regente.sales.server.ServerCommand;
import io.kubernetes.client.openapi.JSON;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

/** The manifests in docs/cluster and in pages: each node gets its own keys alone, and no container more rights than it needs. */
@Tag("slow")
class KubernetesFilesTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("regente.home", "..")).resolve("docs/cluster");

    /** The objects of a manifest, also those in a list. */
    private static Stream<Object> objects(String file) throws IOException {
        String text = Files.readString(FOLDER.resolve(file));
        if (file.endsWith(".md")) {
            text = Pattern.compile("(?s)```yaml\n(apiVersion:.*?)```")
                    .matcher(text)
                    .results()
                    .map(block -> block.group(1))
                    .collect(Collectors.joining("---\n"));
        }
        assertThat(text).as(file).isNotEmpty();
        return StreamSupport.stream(new Yaml().loadAll(text).spliterator(), false)
                .flatMap(document -> get(document, "kind").equals("List")
                        ? list(get(document, "items")).stream()
                        : Stream.of(document));
    }

    /** A value in nested objects; numbers count the items of a list from 0. */
    private static Object get(Object from, String... path) {
        Object found = from;
        for (String step : path) {
            found = found instanceof List<?> items ? items.get(Integer.parseInt(step)) : ((Map<?, ?>) found).get(step);
            assertThat(found).as(String.join(".", path)).isNotNull();
        }
        return found;
    }

    private static List<?> list(Object value) {
        return (List<?>) value;
    }

    /** Reads an object as the API's server does with strict validation: it refuses unknown, missing and wrong fields. */
    private static void checkSchema(Object object) throws ReflectiveOperationException {
        Class<?> type = Class.forName("io.kubernetes.client.openapi.models.V1" + get(object, "kind"));
        JsonElement json = new Gson().toJsonTree(object);
        type.getMethod("validateJsonElement", JsonElement.class).invoke(null, json);
        // a value of another type, such as a number for a text, is converted and so differs
        Object read = JSON.getGson().fromJson(json, type);
        assertThat(withoutEmpty(JSON.getGson().toJsonTree(read))).isEqualTo(withoutEmpty(json));
    }

    /** Leaves out empty lists and objects, which the client adds. */
    private static Object withoutEmpty(JsonElement json) {
        if (json.isJsonArray()) {
            return json.getAsJsonArray().asList().stream()
                    .map(KubernetesFilesTest::withoutEmpty)
                    .toList();
        }
        if (!json.isJsonObject()) {
            return json;
        }
        Map<String, Object> fields = new TreeMap<>();
        json.getAsJsonObject().asMap().forEach((name, value) -> fields.put(name, withoutEmpty(value)));
        fields.values().removeIf(value -> value.equals(List.of()) || value.equals(Map.of()));
        return fields;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubernetes-sales.yaml",
                "kubernetes-job.yaml",
                "kubernetes-majority.yaml",
                "../library/kubernetes.md"
            })
    void manifestFitsTheSchemaOfTheApi(String file) throws Exception {
        for (Object object : objects(file).toList()) {
            checkSchema(object);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ kind: Job, spec: { template: {}, completion: 3 } }",
                "{ kind: Job, spec: { template: {}, completions: '3' } }",
                "{ kind: Job, spec: { completions: 3 } }",
                "{ kind: Pod, spec: { containers: [{ name: a, env: [{ name: N, value: 20 }] }] } }",
            })
    void wrongFieldIsFound(String object) {
        assertThatThrownBy(() -> checkSchema(new Yaml().load(object))).isNotNull();
    }

    @Test
    void eachNodeGetsItsOwnKeysAndData() throws IOException {
        TreeSet<String> nodes = new TreeSet<>();
        for (Object set : objects("kubernetes-sales.yaml")
                .filter(each -> get(each, "kind").equals("StatefulSet"))
                .toList()) {
            String name = get(set, "metadata", "name").toString();
            String node =
                    get(set, "spec", "template", "metadata", "labels", "node").toString();
            nodes.add(node);
            assertThat(name).isEqualTo("sales-" + node);
            Object pod = get(set, "spec", "template", "spec");
            List<?> volumes = list(get(pod, "volumes"));
            assertThat(volumes.stream()
                            .map(Map.class::cast)
                            .filter(volume -> volume.containsKey("secret"))
                            .map(volume -> get(volume, "secret", "secretName")))
                    .containsExactly(name);
            assertThat(get(pod, "volumes", "0", "persistentVolumeClaim", "claimName"))
                    .isEqualTo("data-" + name);
            String[] arguments = list(get(pod, "containers", "0", "args")).stream()
                    .skip(1)
                    .map(argument -> argument.toString().replace("$(ID)", node).replace("$(DOMAIN)", "default.svc"))
                    .toArray(String[]::new);
            assertThat(arguments).noneMatch(argument -> argument.contains("$"));
            assertThat(new CommandLine(new ServerCommand()).parseArgs(arguments).errors())
                    .isEmpty();
        }
        assertThat(nodes).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes-sales.yaml", "kubernetes-job.yaml", "kubernetes-majority.yaml"})
    void containersHaveNoMoreRightsThanTheyNeed(String file) throws IOException {
        List<Object> pods = objects(file)
                .filter(each -> List.of("StatefulSet", "Job", "Pod").contains(get(each, "kind")))
                .map(each ->
                        get(each, "kind").equals("Pod") ? get(each, "spec") : get(each, "spec", "template", "spec"))
                .toList();
        assertThat(pods).isNotEmpty();
        for (Object pod : pods) {
            assertThat(get(pod, "automountServiceAccountToken")).isEqualTo(false);
            assertThat(get(pod, "securityContext", "runAsNonRoot")).isEqualTo(true);
            assertThat(get(pod, "securityContext", "seccompProfile", "type")).isEqualTo("RuntimeDefault");
            for (Object volume : list(get(pod, "volumes"))) {
                if (((Map<?, ?>) volume).containsKey("secret")) {
                    // a node refuses a key that others may read, and reads one of root through its group
                    assertThat(get(volume, "secret", "defaultMode")).isEqualTo(Integer.parseInt("440", 8));
                    assertThat(get(pod, "securityContext", "fsGroup")).isInstanceOf(Integer.class);
                }
            }
            for (Object container : list(get(pod, "containers"))) {
                Object rights = get(container, "securityContext");
                assertThat(get(rights, "allowPrivilegeEscalation")).isEqualTo(false);
                assertThat(get(rights, "readOnlyRootFilesystem")).isEqualTo(true);
                assertThat(get(rights, "capabilities", "drop")).isEqualTo(List.of("ALL"));
            }
        }
    }
}
