package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    @CsvSource({
        "renewal, [], 0", "renewal, [quarantine], 1",
        "release, [], 0", "release, [quarantine], 1",
        "incarnation, [], 0", "incarnation, [quarantine], 1",
        "database, [], 0"
    })
    void sweep(String name, String without, int status) throws IOException {
        String algorithms = name.equals("database") ? "database" : "bully,ring";
        String seeds = seedsFor(status);

        int result = sim(
                "sweep",
                scenario(name),
                "--vary=cluster.algorithm=" + algorithms,
                "--vary=cluster.without=" + without,
                "--seeds=" + seeds,
                "--out=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(status);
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
    @CsvSource({"200ms, [], 0", "3s, [], 0", "200ms, [shorter-lease], 1", "3s, [shorter-lease], 1"})
    void sweepOfARollingChange(String lease, String without, int status) throws IOException {
        int result = sim(
                "sweep",
                scenario("rolling"),
                "--vary=cluster.algorithm=bully,ring",
                "--vary=cluster.settings.restart-lease=" + lease,
                "--vary=cluster.without=" + without,
                "--seeds=" + seedsFor(status),
                "--out=" + folder);

        assertThat(result).as("%s%s", out, err).isEqualTo(status);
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

    /** A sweep that must find a violation keeps the seeds that are known to find it. */
    private static String seedsFor(int status) {
        int[] seeds = Seeds.of(60, 200);
        return status == 0 ? seeds[0] + ".." + seeds[seeds.length - 1] : "1..60";
    }
}
