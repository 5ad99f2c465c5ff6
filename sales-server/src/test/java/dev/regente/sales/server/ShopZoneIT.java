package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Value;
import dev.regente.kit.FreePorts;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.database.SalesView;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks which time zone a node takes, and that its data and backups remember it. */
class ShopZoneIT {
    private static final String REACHABLE = "--proxies=127.0.0.1";
    private static final String TOKYO = "--zone=Asia/Tokyo";

    @TempDir
    Path dir;

    private Path data;
    private String peers;

    @BeforeEach
    void choosePlace() throws Exception {
        data = dir.resolve("data");
        peers = FreePorts.peers(1);
    }

    /** Runs a node until it has applied an entry, and returns its zone. */
    private String run(String... more) throws Exception {
        List<String> options = new ArrayList<>(
                List.of("--id=1", "--peers=" + peers, "--http=127.0.0.1:0", "--data=" + data, TestCluster.ALONE));
        options.addAll(List.of(more));
        try (SalesNode node = SalesNode.start(NodeSettings.parse(options.toArray(String[]::new)), Optional.empty())) {
            await("the node has applied an entry", () -> node.database().appliedIndex() > 0);
            return node.database().read(SalesView::findZone).orElseThrow();
        }
    }

    private static String command(String... words) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int status =
                new CommandLine(new ServerCommand()).setOut(out).setErr(out).execute(words);
        assertThat(status).as("%s", said).isZero();
        return said.toString();
    }

    @Test
    void newReachableShopMustBeToldOnce() throws Exception {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> run(REACHABLE))
                    .isInstanceOfSatisfying(
                            StartException.class,
                            e -> assertThat(e.isTemporary()).isFalse())
                    .hasMessageContaining("--zone is missing");
        }
        assertThat(run(REACHABLE, TOKYO)).isEqualTo("Asia/Tokyo");
        assertThat(run(REACHABLE)).isEqualTo("Asia/Tokyo");
        assertThat(run("--zone=Europe/Lisbon")).isEqualTo("Europe/Lisbon");
        assertThat(run()).isEqualTo("Europe/Lisbon");
    }

    @Test
    void newLocalShopTakesTheMachinesZone() throws Exception {
        assertThat(run()).isEqualTo(ZoneId.systemDefault().getId());
    }

    @ParameterizedTest
    @CsvSource({"false, true, Asia/Tokyo", "true, false, America/Sao_Paulo", "true, true, America/Sao_Paulo"})
    void usedDataKeepsItsZone(boolean isOfEarlierRelease, boolean losesDatabase, String zone) throws Exception {
        run(TOKYO);
        if (isOfEarlierRelease) {
            Files.delete(data.resolve("zone"));
            try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("sales.db"));
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate("DELETE FROM meta WHERE name = 'zone'");
            }
        }
        if (losesDatabase) {
            Files.delete(data.resolve("sales.db"));
        }
        assertThat(run(REACHABLE)).isEqualTo(zone);
    }

    @Test
    void backupKeepsTheZoneWhateverItsPath() throws Exception {
        run(TOKYO);
        String name = File.separatorChar == '/' ? "good? yes 100%41 #1" : "good 100%41 #1";
        Path backup = Files.createDirectory(dir.resolve(name)).resolve(name + ".db");
        command("backup", "--data=" + data, "--to=" + backup);
        command("verify", "--file=" + backup);
        data = dir.resolve(name + " restored");

        assertThat(command("restore", "--from=" + backup, "--data=" + data, "--id=1"))
                .contains("Accounts are as they were at the backup");
        assertThat(run(REACHABLE)).isEqualTo("Asia/Tokyo");
        assertThat(backup.getParent().toFile().list()).containsExactly(name + ".db");
    }

    @Test
    void snapshotOfEarlierReleaseLeavesTheZone() {
        Path copy = dir.resolve("copy.db");
        try (SalesDatabase old = SalesDatabase.open(dir.resolve("old.db"), "n2");
                SalesDatabase own = SalesDatabase.open(dir.resolve("own.db"), "n1")) {
            old.apply(List.of(new SalesDatabase.CommittedEntry(1, Value.of(new byte[0]))));
            old.copyTo(copy);
            DatabaseCopier.assignToNode(copy, "n1");
            own.storeZone("Asia/Tokyo");

            assertThat(own.installSnapshot(copy)).isTrue();
            assertThat(own.read(SalesView::findZone)).contains("Asia/Tokyo");
        }
    }
}
