package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PeerSettingsTest {
    private static Map<Integer, String> fill(Map<Integer, String> map) {
        List.of(30, 10, 20, 4, 17, 9, 51).forEach(id -> map.put(id, "127.0.0.1:" + (7100 + id)));
        return map;
    }

    private static List<Integer> orderOf(Map<Integer, String> peers) {
        return Election.builder("order").node(10).peers(peers).volatileData().build().config().roster().ids().stream()
                .map(NodeId::number)
                .toList();
    }

    @Test
    void mapWhoseOrderVariesBetweenJvmsIsSorted() {
        Map<Integer, String> varying = Map.copyOf(fill(new HashMap<>()));
        assertThat(orderOf(varying)).isSorted();
        assertThat(orderOf(Collections.unmodifiableMap(varying))).isSorted();
    }

    @Test
    void otherMapsKeepTheOrderThatRingCompares() {
        for (Map<Integer, String> peers : List.of(fill(new LinkedHashMap<>()), fill(new HashMap<>()))) {
            assertThat(orderOf(peers)).containsExactlyElementsOf(peers.keySet());
            assertThat(orderOf(Collections.unmodifiableMap(peers))).containsExactlyElementsOf(peers.keySet());
        }
    }

    @Test
    void joiningIsRefusedWhereTheVotersCannotChange() {
        Supplier<ElectionBuilder> node =
                () -> Election.builder("join").node(1).peers("1=127.0.0.1:7101").joinIfRunning();
        Path data = Path.of("unused");
        Map<String, Runnable> refused = Map.of(
                "named elections", () -> node.get().data(data).buildNode(),
                "without a data directory", () -> node.get().volatileData().build(),
                "classic", () -> node.get().data(data).safety(Safety.CLASSIC).build(),
                "attached kernel",
                        () -> node.get()
                                .data(data)
                                .attach(new AttachedStore().attachment.followsMembers(null))
                                .build());
        refused.forEach((reason, build) -> assertThatThrownBy(build::run)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("--join", reason, "stop all nodes"));
    }
}
