package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.spring.internal.config.NodeSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class NodeSettingsTest {
    private static NodeSettings settings(String... properties) {
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> values = new HashMap<>(Map.of("HOSTNAME", ""));
        for (int i = 0; i < properties.length; i += 2) {
            values.put(properties[i], properties[i + 1]);
        }
        environment.getPropertySources().addFirst(new MapPropertySource("test", values));
        return new NodeSettings(environment);
    }

    @ParameterizedTest
    @CsvSource({"orders-0, 1", "orders-2, 3", "orders-20, 4", "other, 1", "'', 1"})
    void numberComesFromNameOfPod(String host, String node) {
        String peers = "1=orders-0.orders:7101, 2=orders-1.orders:7101,3=orders-2:7101,4=orders-20.orders:7101";
        assertThat(settings("HOSTNAME", host, "regente.peers", peers).nodeNumber())
                .isEqualTo(node);
        assertThat(settings("HOSTNAME", host, "regente.peers", peers, "regente.node", "2")
                        .nodeNumber())
                .isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({
        "false, orders, , application",
        "false, , , application",
        "false, orders, shop, shop",
        "true, orders, , orders",
        "true, orders, shop, shop",
        "true, , shop, shop"
    })
    void clusterHasNameOfApplicationWithDatabase(String database, String application, String cluster, String name) {
        assertThat(cluster(database, application, cluster)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void databaseNeedsNameOfApplication(String application) {
        assertThatThrownBy(() -> cluster("true", application, null))
                .hasMessageEndingWith("set spring.application.name, or regente.cluster");
    }

    private static String cluster(String database, @Nullable String application, @Nullable String cluster) {
        return settings(
                        "regente.database",
                        database,
                        "spring.application.name",
                        application,
                        "regente.cluster",
                        cluster)
                .clusterName();
    }

    @ParameterizedTest
    @CsvSource({
        "regente.peers, '1=a:1, 2=b:1', '1=a:1,2=b:1'",
        "regente.peers[0], 1=a:1, 1=a:1",
        "regente.peers, '', ''"
    })
    void peersAreTextOrList(String property, String value, String peers) {
        NodeSettings settings = settings(property, value);
        assertThat(settings.peers()).isEqualTo(peers);
        assertThat(settings.hasElection()).isEqualTo(!value.isEmpty());
    }

    @Test
    void settingsAreReadAsSpringBootDoes() {
        assertThat(settings("regente.node", "2 ").nodeNumber()).isEqualTo("2");
        assertThat(settings("regente.database", "off").hasElection()).isFalse();
        assertThat(settings("regente.slots", "file:/var/slots").slotsDirectory())
                .isEqualTo(Path.of("/var/slots"));
        assertThat(settings("regente.slots", "").slotsDirectory()).isNull();
        assertThat(settings("regente.stop-timeout", "2m").stopTimeout()).hasMinutes(2);
        assertThatThrownBy(() -> settings("regente.stop-timeout", "2 minutes").stopTimeout())
                .hasMessageContaining("'regente.stop-timeout'");
    }

    @Test
    void directoryIsNeverOnClassPath() {
        Path onClassPath = Path.of("/classes/data");
        assertThat(settings("regente.data", "data").resolvePath("regente.data", onClassPath))
                .isEqualTo(Path.of("data"));
        assertThat(settings("regente.data", "file:/var/data").resolvePath("regente.data", onClassPath))
                .isEqualTo(onClassPath);
        assertThat(settings().resolvePath("regente.data", null)).isNull();
        assertThat(settings("regente.key", "no-such-file").resolveFile("regente.key", onClassPath))
                .isEqualTo(onClassPath);
    }
}
