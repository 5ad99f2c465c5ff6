package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Attachment;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.replica.ReplicaLog;
import dev.regente.support.ClusterTimes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Recovers from real files: a backup, and a follower that was killed just after the 29th sale was acknowledged. */
class BackupRecoveryIT {
    private static final int ACKNOWLEDGED = 29;

    @TempDir
    Path dir;

    private Path crashed;
    private Path copy;

    @BeforeEach
    void unpack() throws Exception {
        ReleasedDataIT.unpack("0.8", dir);
        crashed = dir.resolve("crashed");
        copy = Files.createDirectory(dir.resolve("copies")).resolve("sales.db");
    }

    /** Runs a command that must end with this status, and returns its errors and warnings. */
    private static String run(int status, Object... words) {
        StringWriter errors = new StringWriter();
        int actual = new CommandLine(new ServerCommand())
                .setErr(new PrintWriter(errors))
                .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(actual).as("%s", errors).isEqualTo(status);
        return errors.toString();
    }

    private Map<Path, Integer> hashFiles() throws Exception {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.list(crashed)) {
            for (Path file : files.toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    @Test
    void backupAndVerifyCountTheEntriesThatTheyLack() {
        String warning = run(0, "backup", "--data", crashed, "--to", copy);
        String count = "lacks " + (ACKNOWLEDGED - DatabaseCopier.countSales(copy)) + " entr";
        assertThat(warning).contains(count, "--include-log");
        assertThat(run(0, "verify", "--file", crashed.resolve("sales.db"))).contains(count, "--include-log");
    }

    @Test
    void copyWithTheLogHasEverySaleAndLeavesTheDirectoryUnchanged() throws Exception {
        Map<Path, Integer> before = hashFiles();
        assertThat(run(0, "backup", "--data", crashed, "--to", copy, "--include-log"))
                .isEmpty();
        assertThat(hashFiles()).isEqualTo(before);
        assertThat(copy.getParent().toFile().list()).containsExactly("sales.db");
        assertThat(run(0, "verify", "--file", copy)).isEmpty();
        run(0, "restore", "--from", copy, "--data", dir.resolve("new"), "--id", 9);
        assertThat(DatabaseCopier.countSales(dir.resolve("new/sales.db"))).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void directoryInUseGivesNoWarningAndItsLogCanBeIncluded() throws Exception {
        StoppedNode lock = new StoppedNode(crashed);
        try (lock) {
            assertThat(run(0, "backup", "--data", crashed, "--to", dir.resolve("nightly.db")))
                    .isEmpty();
            run(0, "backup", "--data", crashed, "--to", copy, "--include-log");
        }
        assertThat(DatabaseCopier.countSales(copy)).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void damagedLogFailsOnlyTheCopyThatNeedsIt() throws Exception {
        Files.writeString(crashed.resolve("replica-journal.journal"), "no journal");
        assertThat(run(1, "backup", "--data", crashed, "--to", copy, "--include-log"))
                .contains("is damaged");
        assertThat(run(0, "backup", "--data", crashed, "--to", copy)).contains("may lack sales", "is damaged");
        assertThat(run(0, "verify", "--file", crashed.resolve("sales.db"))).contains("may lack sales");
    }

    @Test
    void gapBetweenDatabaseAndLogLeavesNoCopy() throws Exception {
        Path data = dir.resolve("restored/n2");
        Files.delete(data.resolve("sales.db"));
        SalesDatabase.open(data.resolve("sales.db"), "n2").close();
        assertThat(run(1, "backup", "--data", data, "--to", copy, "--include-log"))
                .contains("the database ends at entry 0, but the log begins after");
        assertThat(copy.getParent()).isEmptyDirectory();
    }

    @Test
    void onlyRestoredNodeNamesCauseAndRemedyWithAndWithoutACoordinator() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            run(0, "restore", "--from", dir.resolve("backup.db"), "--data", cluster.data(3), "--id", 3);
            cluster.start(3);
            awaitRefusal(cluster);
            cluster.start(1);
            cluster.start(2);
            cluster.awaitReady(1);
            cluster.awaitReady(2);
            cluster.stop(3);
            cluster.start(3);
            cluster.record("new");
            await(() -> cluster.node(3).log().status().leader().isPresent());
            awaitRefusal(cluster);
            assertThat(cluster.node(3).log().unhealthyReason()).isEmpty();
        }
    }

    @Test
    void twoOfThreeServeAlthoughOneWasRestartedWhileItWaited() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            restoreAndStart(cluster, 1);
            cluster.stop(1);
            cluster.start(1);
            restoreAndStart(cluster, 2);
            cluster.record("new");
            cluster.awaitReady(1);
        }
    }

    @Test
    void nodeThatIsRestoredAgainAndReplacedCatchesUpBeforeItVotes() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            for (int id = 1; id <= 3; id++) {
                restoreAndStart(cluster, id);
            }
            cluster.awaitLeader();
            cluster.record("new");
            cluster.stop(1);
            Files.move(cluster.data(1), dir.resolve("lost"));
            restoreAndStart(cluster, 1);
            cluster.stop(1);
            cluster.replaceDisk(1);
            // Peers that keep running would remind node 1 of its earlier log.
            cluster.stop(2);
            cluster.stop(3);
            for (int id = 1; id <= 3; id++) {
                cluster.start(id);
            }
            cluster.awaitReady(1);
            cluster.stop(1);
            assertThat(Attachment.readRecords(cluster.data(1), "replica", ReplicaLog.STORE)
                            .toString())
                    .contains("LEARNS");
        }
    }

    private void restoreAndStart(TestCluster cluster, int id) throws Exception {
        run(0, "restore", "--from", dir.resolve("backup.db"), "--data", cluster.data(id), "--id", id);
        cluster.start(id);
    }

    private static void awaitRefusal(TestCluster cluster) throws Exception {
        await("node 3 says why it is not ready", () -> {
            TestCluster.Answer answer = TestCluster.ask(cluster.uri(3, "/health/ready"), "GET", null, "");
            assertThat(answer.status()).isEqualTo(503);
            return answer.body().path("detail").asText().matches(".*restored from a backup.*To restore.*");
        });
    }
}
