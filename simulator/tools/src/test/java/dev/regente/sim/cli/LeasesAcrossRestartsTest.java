package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.shrink.ScenarioSimplifier;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases never overlap when leaders and voters restart, and they do if a restarted voter does not wait. */
@Tag("slow")
class LeasesAcrossRestartsTest extends CommandTest {

    @TempDir
    Path folder;

    private String scenario(String name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/leases/" + name + ".yaml")) {
            return Files.write(folder.resolve(name + ".yaml"), in.readAllBytes())
                    .toString();
        }
    }

    @ParameterizedTest
    @CsvSource({"renewal, ''", "release, ''", "incarnation, ''", "database, ''", "rolling, 200ms", "rolling, 3s"})
    @Sweep
    void leasesNeverOverlap(String name, String restartLease) throws IOException {
        Scenario written = ScenarioYaml.read(name, Files.readString(Path.of(scenario(name))));
        for (String algorithm : name.equals("database") ? List.of(name) : List.of("bully", "ring")) {
            List<String> settings = new ArrayList<>(List.of("cluster.algorithm=" + algorithm));
            if (!restartLease.isEmpty()) {
                settings.add("cluster.settings.restart-lease=" + restartLease);
            }
            Scenario scenario = ScenarioSimplifier.withSettings(written, settings);
            for (int seed : Seeds.of(60, 200)) {
                SweptRuns.check(new ElectionSystem(), scenario.withSeed(seed), GeneratedRun::check);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"renewal", "release", "incarnation"})
    void sweepFindsAVoterThatDoesNotWait(String name) throws IOException {
        int result = sim(
                "sweep",
                scenario(name),
                "--vary=cluster.algorithm=bully,ring",
                "--vary=cluster.without=[quarantine]",
                "--seeds=1..60",
                "--out=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(1);
    }

    /** A voter has just restarted, and hears only a rival of the leader whose lease it has renewed. */
    @ParameterizedTest
    @CsvSource({"[], 0, all held", "[quarantine], 1, VIOLATED: one-leader-at-a-time"})
    void search(String without, int status, String verdict) throws IOException {
        Path run = folder.resolve("moment.run");
        sim("run", scenario("moment"), "--set=cluster.without=" + without, "--record=" + run);

        int result = sim(
                "explore",
                "--explore-from=" + run + "@2.02s",
                "--network=fifo",
                "--slow-disk=0",
                "--timers=2",
                "--crashes=0",
                "--ticks=1",
                "--tick-millis=500",
                "--failures=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(status);
        assertThat(out.toString()).contains(verdict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"200ms", "3s"})
    void sweepFindsAnOverlapInARollingChange(String lease) throws IOException {
        int result = sim(
                "sweep",
                scenario("rolling"),
                "--vary=cluster.algorithm=bully,ring",
                "--vary=cluster.settings.restart-lease=" + lease,
                "--vary=cluster.without=[shorter-lease]",
                "--seeds=1..60",
                "--out=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(1);
    }

    /** A voter has restarted with a shorter lease: a moment ago, or so long ago that its quarantine is over. */
    @ParameterizedTest
    @CsvSource({
        "2.1s, [], 0, all held",
        "2.1s, [barrier-never-shortened], 1, VIOLATED: one-leader-at-a-time",
        "4s, [], 0, all held",
        "4s, [shorter-lease], 1, VIOLATED: one-leader-at-a-time"
    })
    void searchAfterAChangeOfTheLease(String moment, String without, int status, String verdict) throws IOException {
        Path run = folder.resolve("shorter.run");
        sim("run", scenario("shorter"), "--set=cluster.without=" + without, "--record=" + run);

        int result = sim(
                "explore",
                "--explore-from=" + run + "@" + moment,
                "--network=fifo",
                "--slow-disk=0",
                "--timers=2",
                "--crashes=0",
                "--ticks=1",
                "--tick-millis=500",
                "--failures=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(status);
        assertThat(out.toString()).contains(verdict);
    }
}
