package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.sweep.IdleLines;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows and the verdict of a command speak only of what has run. */
class EarnedRowsTest extends CommandTest {
    private static final String RAFT = "until: 10s; cluster: { algorithm: raft-like, nodes: 5, initial-leader: 5 };"
            + " faults: [{ at: 1s, crash: 5 }]; ";

    @TempDir
    Path folder;

    /** Counts the starts of all nodes in all runs. */
    public static final class Counter extends AlgorithmKernel<String> {
        private static int starts;

        /** Creates a node. */
        public Counter(Setting setting) {
            super(setting);
        }

        @Override
        protected void begin() {
            lead(++starts);
        }

        @Override
        public void received(NodeId from, String message, Host<String> current) {}
    }

    private int run(String command, String scenario) throws IOException {
        String file = Files.writeString(folder.resolve("s.yaml"), scenario.replace("; ", "\n"))
                .toString();
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.add(1, file);
        switch (words.get(0)) {
            case "sweep" -> words.addAll(List.of("--seeds=0..1", "--out=" + folder.resolve("out")));
            case "compare" -> words.addAll(List.of(file, "--seeds=0..1"));
            case "run", "explore" -> words.add("--failures=" + folder);
            default -> {}
        }
        return sim(words.toArray(String[]::new));
    }

    private List<String> readResult(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("out"))) {
            return Files.readAllLines(files.filter(file -> file.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sweep                      | cluster: { algorithm: raft-like }; sweep: { safety: [classic, leased] } | cluster.safety has no effect with algorithm: raft-like; remove it, or set it to classic
            sweep --vary=lease=1s,2s   | cluster: { safety: classic }                    | cluster.lease has no effect
            sweep                      | sweep: { network.latency.exponential: [5ms], network.latency.uniform: [[1ms, 2ms]] } | a later setting replaces it
            run                        | cluster: { settings: { priorites: [5, 0, 0] } } | cluster.settings.priorites has no effect with algorithm: bully and safety: leased; did you mean "priorities"?
            explore                    | cluster: { settings: { priorites: [5, 0, 0] } } | priorites has no effect
            compare --set-b=algorithm=dkr --set-b=stagger=false | until: 1s              | cluster.stagger has no effect
            run                        | until: 1s; faults: [{ at: 2s, crash: 1 }]       | the run ends before it, at 1s; raise until
            run                        | until: 1s; expect: { leader-at: { 2s: 3 } }     | the run ends before it
            run                        | stop: { when: elected(9) }                      | stop names node 9
            """)
    void isRefusedBeforeItRuns(String command, String scenario, String message) throws IOException {
        assertThat(run(command, scenario)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run                                           | cluster: { algorithm: dkr, safety: classic, timeout: 1s, lease: 2s, max-clock-drift: 1% }
            sweep                                         | cluster: { safety: classic }; sweep: { lease: [1s, 2s] }
            run                                           | cluster: { settings: { range: 5ms } }; sweep: { algorithm: [bully, raft-like] }
            compare --set=lease=2s --set-b=safety=classic | seed: 1
            sweep                                         | cluster: { settings: { range: 5ms, sessions: true } }; sweep: { algorithm: [bully, raft-like] }
            """)
    void keyForAnotherAlgorithmOrLevelIsAccepted(String command, String scenario) throws IOException {
        assertThat(run(command, "until: 2s; " + scenario)).as("%s", err).isZero();
    }

    @Test
    void bundledScenariosAreAcceptedAlsoAsRegenteWritesThem() throws IOException {
        assertThat(BundledScenarios.names()).isNotEmpty();
        for (String name : BundledScenarios.names()) {
            String written = ScenarioYaml.write(ScenarioSource.find(name).checkedScenario(List.of()));
            IdleLines.requireNoneInAdvance(new ScenarioSource(name, written).checkedScenario(List.of()));
        }
    }

    @Test
    void rowLeavesAnUnreadKeyEmptyAndIsNotRepeated() throws IOException {
        assertThat(run("sweep", "until: 2s; sweep: { algorithm: [bully, raft-like], lease: [1s, 2s] }"))
                .isZero();
        List<String> table = readResult(".csv");
        assertThat(table.get(0))
                .startsWith("i,point.cluster.algorithm,point.cluster.lease,point.cluster.leaseMillis,seed");
        assertThat(table).hasSize(7);
        assertThat(table.get(4)).startsWith("3,bully,2s,2000").contains(",bully,leased,");
        assertThat(table.get(6)).startsWith("5,raft-like,,,1,").contains(",raft-like,classic,");
        assertThat(sim("summary", folder.resolve("out").toString(), "--metric=events"))
                .isZero();
        assertThat(out.toString())
                .contains("cluster.algorithm=raft-like: 2 runs")
                .doesNotContain("null");
    }

    @Test
    void verdictAndSummaryNameWhatWasJudged() throws IOException {
        String noMajority = "until: 6s; faults: [{ at: 5s, crash: [2, 3] }]";
        assertThat(run("run", noMajority)).isZero();
        assertThat(run("sweep --vary=nodes=3,7", noMajority)).isZero();
        assertThat(out.toString())
                .contains("what was checked held; not judged: L1", "judged: L1 in 2, S1 in 4, S2 in 4 of 4 runs")
                .doesNotContain("all held");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep", "compare", "explore", "serve"})
    void kernelWithStaticStateIsRefused(String command) throws IOException {
        assertThat(run(command, "cluster: { algorithm: \"class:" + Counter.class.getName() + "\" }"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("starts: is static and can change");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | electedAtMillis | stop: { when: elected }
            0 | agreedAtMillis  | stop: { when: agreed-leader }; expect: { eventually: { agreed-leader: 5s } }
            2 | electedAtMillis | stop: { when: elected }; expect: { holds-at: { 9s: [up(1)] } }
            2 | electedAtMillis | stop: { when: elected }; expect: { eventually: { agreed-leader: 5s } }
            1 | electedAtMillis | stop: { when: elected }; expect: { eventually: { agreed-leader: 1ms } }
            """)
    void runEndsAtItsEvent(int status, String moment, String more) throws IOException {
        assertThat(run("run --json=- --record=" + folder.resolve("a.run"), RAFT + more))
                .as("%s", out)
                .isEqualTo(status);
        JsonNode report = new ObjectMapper().readTree(out.toString());
        double end = 1_000
                + report.get(moment.equals("electedAtMillis") ? "timeToElectMillis" : "timeToAgreeMillis")
                        .asDouble();
        assertThat(report.get("virtualMillis").asDouble()).isCloseTo(end, within(1e-6));
        assertThat(report.get("stoppedAtMillis")).isEqualTo(report.get("measuredMillis"));
        assertThat(sim("replay", folder.resolve("a.run").toString())).isEqualTo(status);
        assertThat(out.toString()).contains("identical to the recording", "stop ended the run at");
    }

    @Test
    void rowSaysWhetherTheEventCame() throws IOException {
        assertThat(run("sweep --vary=stop.times=1,2", RAFT + "stop: { when: elected }"))
                .isZero();
        assertThat(out.toString()).contains("stop.times=2: 2 runs, 0 failed, 2 without the event of stop");
        List<String> rows = readResult(".jsonl");
        assertThat(rows.get(0)).contains("\"stopped\":true");
        assertThat(rows.get(3)).contains("\"stopped\":false", "\"virtualMillis\":10000.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep", "compare"})
    void stopWhoseEventNeverComesIsALineThatDidNothing(String command) throws IOException {
        assertThat(run(command, "until: 1s; stop: { when: crashed }")).isEqualTo(2);
        assertThat(out + "" + err)
                .contains("stop when crashed; the run reaches until first")
                .doesNotContain("all held");
    }

    @Test
    void warmUpHidesTheFirstElectionFromStopAndALaterFaultIsMissed() throws IOException {
        String scenario = "stop: { when: elected }; faults: [{ at: 3s, crash: leader }]";
        assertThat(run("run", scenario + "; warm-up: 2s")).isZero();
        assertThat(run("run", scenario)).isEqualTo(2);
        assertThat(out.toString()).containsOnlyOnce("did not happen").contains("(set by the key stop)");
    }
}
