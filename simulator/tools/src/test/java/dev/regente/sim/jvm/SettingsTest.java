package dev.regente.sim.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.PaperRun;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.Sweep;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that a scenario passes to a kernel under {@code cluster.settings}. */
class SettingsTest {

    /** Leads after the time that the setting {@code patience} gives. */
    public static final class Patient extends AlgorithmKernel<String> {
        private final long patience;
        private final long term;

        /** Creates a node for this setting. */
        public Patient(Setting setting) {
            super(setting);
            patience = setting.nanos("patience", 3_000_000);
            term = setting.number("term", 1);
        }

        @Override
        protected void begin() {
            host.startTimer("patience", patience, patience);
        }

        @Override
        public void timerFired(String timer, Host<String> current) {
            lead(term);
        }

        @Override
        public void received(NodeId from, String message, Host<String> current) {}
    }

    /** Refuses to start unless the settings have the values that the test expects. */
    public static final class Typed extends AlgorithmKernel<String> {
        /** Creates a node for this setting. */
        public Typed(Setting setting) {
            super(setting);
            setting.only("share", "eager", "name", "weights", "delays", "names");
            String values = setting.real("share", 0.5) + " " + setting.flag("eager", false) + " "
                    + setting.text("name", "none") + " " + setting.list("weights", Long::valueOf) + " "
                    + setting.list("delays", Units::parseNanos)
                    + String.join("/", setting.list("names", text -> text));
            throw new ScenarioException(values);
        }

        @Override
        protected void begin() {}

        @Override
        public void received(NodeId from, String message, Host<String> current) {}
    }

    private static Scenario scenario(String algorithm, String settings) {
        return ScenarioYaml.read(
                "test",
                "until: 10s\ncluster: { algorithm: \"" + algorithm
                        + "\", safety: classic, nodes: 1, heartbeat: off, timeout: 100ms" + settings + " }\n");
    }

    private static PaperRun run(String settings) {
        return PaperRun.of(scenario("class:" + Patient.class.getName(), settings));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                        | 3.0
            ', settings: { patience: 7ms }'           | 7.0
            ', settings: { patience: 0 }'             | 0.0
            ', settings: { patience: 2s, term: 9 }'   | 2000.0
            """)
    void kernelReadsSettingsByName(String settings, double electedAt) {
        assertThat(run(settings).report()).containsEntry("electedAtMillis", electedAt);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            patience: 7         | cluster.settings.patience: "7" is not a valid duration
            patience: [7ms]     | cluster.settings.patience: "[7ms]" is not a valid duration
            patience: { a: 1 }  | a setting must be a number, a duration, true or false, a text, or a list of these
            patience: [[1]]     | a setting must be a number, a duration, true or false, a text, or a list of these
            term: often         | cluster.settings.term: "often" is not a whole number
            'a b: 1'            | "a b" is not a valid setting name
            """)
    void invalidSettingIsNamedInTheError(String setting, String message) {
        assertThatThrownBy(() -> run(", settings: { " + setting + " }"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    /** The message of the exception has the values as the kernel got them, or the refusal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            share: 25%                     | 0.25 false none [] []
            share: -1.5e-3                 | -0.0015 false none [] []
            eager: true                    | 0.5 true none [] []
            name: "a, b"                   | 0.5 false a, b [] []
            name: "[a"                     | 0.5 false [a [] []
            weights: [3, 1, 2]             | 0.5 false none [3, 1, 2] []
            weights: 3                     | 0.5 false none [3] []
            delays: [5ms, 0]               | 0.5 false none [] [5000000, 0]
            names: [a b, "c, \\"d\\" \\\\", e] | 0.5 false none [] []a b/c, "d" \\/e
            share: NaN                     | cluster.settings.share: "NaN" is not a number; write a value like 0.25 or 25%
            eager: yes                     | cluster.settings.eager: "yes" is neither true nor false
            weights: [3, x]                | cluster.settings.weights: "x" is not a whole number
            delays: [5]                    | cluster.settings.delays: "5" is not a valid duration
            weight: 3                      | unknown setting "weight"; known settings of this algorithm: share, eager, name
            """)
    void settingMayHaveAnyType(String setting, String message) {
        Scenario scenario = scenario("class:" + Typed.class.getName(), ", settings: { " + setting + " }");
        assertThat(ScenarioYaml.read("again", ScenarioYaml.write(scenario))).isEqualTo(scenario);
        assertThatThrownBy(() -> PaperRun.of(scenario))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void raftRejectsUnknownSetting() {
        Scenario typo = scenario("raft-like", ", settings: { rnage: 5ms }");
        assertThatThrownBy(() -> PaperRun.of(typo))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("rnage")
                .hasMessageContaining("range");
    }

    /** A range of 5 ms, as in Ongaro's timeouts of 150 to 155 ms; a single node needs no votes. */
    @Test
    void raftDrawsTimeoutFromConfiguredRange() {
        for (long seed = 1; seed <= 20; seed++) {
            Scenario scenario =
                    scenario("raft-like", ", settings: { range: 5ms }").withSeed(seed);
            assertThat((double) PaperRun.of(scenario).report().get("electedAtMillis"))
                    .isBetween(100.0, 108.0);
        }
    }

    @Test
    void settingsSurviveWritingAndReading() {
        Scenario scenario = scenario("bully", ", settings: { b: \"x, y: {\", a: 5ms }");
        assertThat(scenario.cluster().settings()).isEqualTo(Map.of("a", "5ms", "b", "x, y: {"));
        assertThat(ScenarioYaml.read("again", ScenarioYaml.write(scenario))).isEqualTo(scenario);
        assertThat(ScenarioYaml.write(scenario("bully", ""))).doesNotContain("settings");
        assertThat(scenario.cluster().withNodes(5).settings()).hasSize(2);
    }

    @Test
    void sweepCanVaryASetting() {
        Scenario scenario = ScenarioYaml.read(
                "test",
                "cluster: { algorithm: raft-like, safety: classic }\nsweep: { cluster.settings.range: [1ms, 5ms] }\n");
        assertThat(scenario.sweep().axes())
                .containsExactly(new Sweep.Axis("cluster.settings.range", List.of("1ms", "5ms")));
        Scenario lists = ScenarioYaml.read("test", "sweep: { cluster.settings.weights: [[1, 2], [3]] }\n");
        assertThat(lists.sweep().axes())
                .containsExactly(new Sweep.Axis("cluster.settings.weights", List.of("[1, 2]", "[3]")));
    }

    @Test
    void sweepCanNameItsValues() {
        Scenario scenario = ScenarioYaml.read(
                "test", "sweep: { cluster.algorithm: { Raft: raft-like, \"a: b\": \"class:X\" }, nodes: [3, 5] }\n");
        assertThat(scenario.sweep().axes())
                .containsExactly(
                        new Sweep.Axis(
                                "cluster.algorithm", List.of("raft-like", "\"class:X\""), List.of("Raft", "a: b")),
                        new Sweep.Axis("cluster.nodes", List.of("3", "5")));
        assertThat(ScenarioYaml.read("again", ScenarioYaml.write(scenario))).isEqualTo(scenario);
    }

    private static List<String> ignored(String cluster, String... settings) {
        ScenarioSource source = new ScenarioSource("test", "cluster: { " + cluster + " }\n");
        List<ScenarioSetting> given =
                Stream.of(settings).map(ScenarioSetting::parse).toList();
        return listRefusals(source, given);
    }

    private static List<String> listRefusals(ScenarioSource source, List<ScenarioSetting> given) {
        try {
            source.checkedScenario(given);
            return List.of();
        } catch (ScenarioException e) {
            return e.getMessage().lines().toList();
        }
    }

    @Test
    void secondDistributionIsNamed() {
        ScenarioSource two =
                new ScenarioSource("two", "network:\n  latency: { exponential: 9ms, uniform: [1ms, 5ms] }");
        assertThat(two.scenario()).isEqualTo(ScenarioYaml.read("one", "network: { latency: { uniform: [1ms, 5ms] } }"));
        assertThat(listRefusals(two, List.of()))
                .singleElement()
                .asString()
                .startsWith("two, line 2, column 14: \"exponential\" is ignored");
        assertThat(ignored("", "network.latency.uniform=[1ms, 2ms]", "network.latency.exponential=5ms"))
                .containsExactly("network.latency.uniform is ignored, because a later setting replaces it");
    }

    /** A researcher who sets a level must not believe that an algorithm without levels has it. */
    @Test
    void settingsThatAnAlgorithmDoesNotKnowAreNamed() {
        List<String> names = AlgorithmCatalog.listBuiltInAlgorithms().stream()
                .map(SimulatedAlgorithm::name)
                .toList();
        for (String setting : List.of("safety: leased", "preemption: manual", "without: [quarantine]")) {
            String key = setting.substring(0, setting.indexOf(':'));
            for (String name : names) {
                assertThat(ignored("algorithm: " + name + ", " + setting))
                        .singleElement()
                        .asString()
                        .startsWith("cluster." + key + " has no effect with algorithm: " + name);
            }
            assertThat(ignored("algorithm: dkr", setting.replace(": ", "="))).hasSize(1);
            assertThat(ignored(setting)).isEmpty();
            assertThat(ignored(setting + ", heartbeat: off")).hasSize(1);
        }
        for (String name : names) {
            assertThat(ignored("algorithm: " + name + ", safety: classic")).isEmpty();
            assertThat(ignored("algorithm: " + name))
                    .as("a level that nobody wrote")
                    .isEmpty();
            assertThat(ignored("algorithm: " + name + ", settings: { range: 5ms }"))
                    .hasSize(name.equals("raft-like") ? 0 : 1);
        }
    }
}
