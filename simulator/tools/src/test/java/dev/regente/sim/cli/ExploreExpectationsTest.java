package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the explorer verifies those expectations of a scenario that do not depend on time. */
@Tag("slow")
class ExploreExpectationsTest extends CommandTest {

    @TempDir
    Path folder;

    private String ring(String expect) throws IOException {
        String scenario =
                "{ until: 1s, cluster: { algorithm: chang-roberts, nodes: 3, heartbeat: off }, expect: { %s } }";
        return Files.writeString(folder.resolve("ring.yaml"), scenario.formatted(expect))
                .toString();
    }

    private int explore(String... arguments) {
        return sim(Stream.concat(
                        Stream.of("explore", "--timers=0", "--network=fifo", "--threads=1", "--failures=" + folder),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** On this ring all orders of events give the same answer, so the simulator is the oracle. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            always: [not leads(3)]                  | 1
            always: [not leads(2), up(1)]           | 0
            always: [not follows(1 3)]              | 1
            always: [not follows(1 2), one-view]    | 0
            always: [not disagree(1 3 2 3)]         | 1
            always: [leaderless(1)]                 | 1
            always: [no-leader]                     | 1
            always: [not agreed-leader]             | 1
            always: [not agreed-leader(2)]          | 0
            always: [not two-self-styled-leaders]   | 0
            always: [not conflicting-views]         | 0
            always: [not dead-leader-followed]      | 0
            always: [not lead-without-term]         | 1
            always: [not lead-without-end]          | 0
            always: [not elected(3)]                | 1
            always: [not elected(2), not revoked]   | 0
            always: [not leader-changes(1)]         | 1
            always: [not leader-changes(2)]         | 0
            always: [not sent(any 1->2)]            | 1
            always: [not sent(ELECTED 1->3)]        | 0
            eventually: { agreed-leader(3): 500ms } | 0
            eventually: { agreed-leader(2): 500ms } | 1
            """)
    void searchAgreesWithARunAndItsCounterexampleReplays(String expect, int status) throws IOException {
        String scenario = ring(expect);
        assertThat(sim("run", scenario, "--failures=" + folder.resolve("runs"))).isEqualTo(status);

        assertThat(explore(scenario)).as("%s%s", out, err).isEqualTo(status);

        assertThat(out.toString()).doesNotContain("NOT CHECKED: expect.always");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(file -> file.toString().endsWith(".explore")))
                    .hasSize(status)
                    .allMatch(file -> sim("replay", file.toString()) == 1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            always: [not messages(any 1)]           | --seed=1    | expect.always: not messages(any 1)
            always: [not leads(3)]                  | --nodes=4   | expect.always: not leads(3)
            eventually: { agreed-leader(3): 500ms } | --losses=1  | expect.eventually: agreed-leader(3)
            """)
    void whatIsNotCheckedIsNamed(String expect, String option, String named) throws IOException {
        assertThat(explore(ring(expect), option)).as("%s%s", out, err).isZero();

        assertThat(out.toString().lines())
                .contains("NOT CHECKED: " + named)
                .noneMatch(line -> line.contains("all held"));
    }

    @Test
    void eventuallyCountsAsCheckedOnlyIfARunEnds() throws IOException {
        String expect = "eventually: { agreed-leader: 1s }";
        assertThat(explore(ring(expect), "--strict")).as("%s%s", out, err).isZero();
        assertThat(out.toString()).contains("without its deadline").doesNotContain("NOT CHECKED");

        Path endless = Files.writeString(
                folder.resolve("endless.yaml"), "cluster: { nodes: 2, safety: classic }\nexpect: { " + expect + " }");
        assertThat(explore(endless.toString(), "--strict", "--crashes=0")).isEqualTo(1);
        assertThat(out.toString()).contains("the search found no run that ends");
    }

    @Test
    void incompleteSearchFailsOnlyIfItMustBeComplete() throws IOException {
        String scenario = ring("");

        assertThat(explore(scenario, "--depth=2")).isZero();
        assertThat(explore(scenario, "--states=2")).isEqualTo(2);
        assertThat(explore(scenario)).isZero();
    }
}
