package dev.regente.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Choices;
import dev.regente.sim.files.KeyUse;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sets each key for each system and algorithm: a key that is accepted changes the run, and one that is refused does not. */
@Tag("slow")
class KeyUseTest {
    /** Has a failover, a restart, a returning preferred leader and drifting clocks, so that each key can show. */
    private static final ScenarioSource SOURCE = new ScenarioSource("the test", """
            until: 5s
            cluster: { nodes: 6 }
            network: { latency: { uniform: [1ms, 5ms] } }
            clocks: { drift: 1% }
            faults: [{ at: 1500ms, crash: 6, for: 1200ms }, { at: 0s, crash: 5, for: 1s }]
            """);

    /** Of several changes of one key, one must show. */
    private static final List<String> CHANGES = List.of(
            "cluster.algorithm=invitation",
            "cluster.safety=tokens | cluster.safety=leased",
            "cluster.heartbeat=70ms",
            "cluster.timeout=350ms",
            "cluster.lease=900ms",
            "cluster.max-clock-drift=20%",
            "cluster.preemption={ afterStable: 700ms }",
            "cluster.starters=[2]",
            "cluster.initial-leader=2",
            "cluster.stagger=false",
            "cluster.without=[pre-check] | cluster.without=[successor-list] | cluster.without=[own-version]",
            "cluster.settings.roles=[voter, voter, voter, voter, voter, witness]",
            "cluster.settings.priorities=[5, 0, 0, 0, 0, 0]",
            "cluster.settings.restart-lease=1500ms",
            "cluster.settings.sessions=true",
            "cluster.settings.drift-at-limit=true",
            "cluster.settings.range=5ms",
            "cluster.settings.form=coulouris",
            "cluster.settings.priorites=1",
            "network.straggler=1s",
            "storage.sync=20ms",
            "workload.app=register",
            "workload.clients=5",
            "workload.rate=50/s",
            "workload.fencing=false");

    /** The engine reads these keys whatever runs on it, or the run itself refuses them. */
    private static final List<String> OF_ENGINE =
            List.of(("name system seed until warm-up stop faults expect sweep cluster.nodes cluster.ids cluster.shuffle"
                            + " cluster.down cluster.detector cluster.from-zero cluster.wins network.latency network.loss"
                            + " network.duplicate network.straggle network.reorder network.corrupt network.topology"
                            + " network.regions network.between clocks.drift clocks.skew")
                    .split(" "));

    /** These keys are read together with {@code storage.sync}. */
    private static final List<String> OF_DISKS =
            List.of("storage.lose-unsynced", "storage.torn-writes", "storage.in-place");

    static Stream<String> listKinds() {
        Stream<String> library = Stream.of("bully", "ring", "random", "database")
                .flatMap(name -> Stream.of("classic", "tokens", "leased")
                        .filter(level -> !level.equals("classic") || name.matches("bully|ring"))
                        .map(level -> "algorithm=" + name + "; safety=" + level));
        Stream<String> papers =
                AlgorithmCatalog.listBuiltInAlgorithms().stream().map(each -> "algorithm=" + each.name());
        Stream<String> others = Stream.of(
                "algorithm=bully; heartbeat=off; down=[6]; starters=[1]",
                "algorithm=ring; heartbeat=off",
                "system=heartbeats",
                "system=replicas; workload.app=mixed; faults=[]",
                "system=sales-nodes; until=25s",
                "system=sales-service; until=25s");
        return Stream.of(library, papers, others).flatMap(each -> each);
    }

    @ParameterizedTest
    @MethodSource("listKinds")
    void eachKeyIsReadOrRefused(String kind) {
        String plain = describeRun(SOURCE.checkedScenario(parse(kind)));
        SoftAssertions all = new SoftAssertions();
        for (String alternatives : CHANGES) {
            String key = alternatives.substring(0, alternatives.indexOf('='));
            List<Boolean> shown = new ArrayList<>();
            for (String change : alternatives.split(" \\| ", -1)) {
                List<ScenarioSetting> settings = parse(kind + "; " + change);
                Throwable refusal = catchThrowable(() -> SOURCE.checkedScenario(settings));
                String run = describeRun(SOURCE.scenario(settings));
                if (refusal != null) {
                    all.assertThat(refusal).hasMessageContaining(" has no effect with ");
                    boolean isRightly = run == null
                            || run.equals(plain)
                            || !refusal.getMessage().contains(key + " has");
                    all.assertThat(isRightly)
                            .as("%s: %s is refused, but changes the run", kind, change)
                            .isTrue();
                } else if (run != null && !isUsedAnyway(SOURCE.scenario(settings), key, change)) {
                    shown.add(!run.equals(plain));
                }
            }
            boolean isAsGiven = key.equals("cluster.algorithm") && kind.equals("algorithm=invitation");
            all.assertThat(shown.isEmpty() || shown.contains(true) || isAsGiven)
                    .as("%s: %s is accepted, but changes nothing", kind, alternatives)
                    .isTrue();
        }
        all.assertAll();
    }

    @Test
    void tableHasEveryKeyOfTheFormat() throws IOException {
        List<String> keys = new ArrayList<>();
        JsonNode schema = new ObjectMapper().readTree(ScenarioFormat.buildJsonSchema());
        schema.path("properties").properties().forEach(key -> {
            if (key.getKey().matches("cluster|network|clocks|storage|workload")) {
                key.getValue()
                        .path("properties")
                        .fieldNames()
                        .forEachRemaining(name -> keys.add(key.getKey() + "." + name));
            } else {
                keys.add(key.getKey());
            }
        });
        assertThat(keys)
                .hasSizeGreaterThan(40)
                .allMatch(key -> OF_ENGINE.contains(key)
                        || OF_DISKS.contains(key)
                        || CHANGES.stream()
                                .anyMatch(change -> change.startsWith(key + "=") || change.startsWith(key + ".")));
    }

    private static boolean isUsedAnyway(Scenario scenario, String key, String change) {
        return change.equals(key + "=" + KeyUse.of(scenario).unread().get(key));
    }

    private static List<ScenarioSetting> parse(String settings) {
        return Stream.of(settings.split("; ")).map(ScenarioSetting::parse).toList();
    }

    /** Returns the fingerprint of a run and what its clients saw; null if the run itself refuses the scenario. */
    private static String describeRun(Scenario scenario) {
        try {
            ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run(Choices.unrecorded(1));
            return outcome.fingerprint() + " " + outcome.report().get("writes");
        } catch (ScenarioException e) {
            return null;
        }
    }
}
