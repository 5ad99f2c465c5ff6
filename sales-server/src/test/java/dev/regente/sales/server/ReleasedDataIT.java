package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.kit.FreePorts;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.log.ReplicatedLog;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * A node starts with the data of a released node, and gives the same answers; new fields are allowed. The files are
 * never regenerated: every later build reads them.
 *
 * <p>{@code log} holds commands of its release, up to 0.3.0 of every kind, and its node was killed. {@code cut} is a log that begins
 * after its first entries. {@code moved} is node 2 after it was added to the node of {@code log}, and that was removed.
 */
class ReleasedDataIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LUCAS = "56789012345";
    private static final String ROSA_OF_0_1 = "0.1, 11122233344, rosa-secret";
    private static final String LUCAS_OF_0_2 = "0.2, " + LUCAS + ", demo";
    private static final String LUCAS_OF_0_3 = "0.3, " + LUCAS + ", demo";
    private static final String LUCAS_OF_0_6 = "0.6, " + LUCAS + ", demo";

    @TempDir
    Path dir;

    private String address;

    private void unpack(String release) throws Exception {
        unpack(release, dir);
    }

    static void unpack(String release, Path dir) throws Exception {
        try (InputStream file = ReleasedDataIT.class.getResourceAsStream("/released/" + release + "/sales.zip");
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = dir.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? target : target.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(zip, target);
                }
            }
        }
    }

    private SalesNode start(String data) throws Exception {
        return start(data, 1, FreePorts.peers(1));
    }

    private SalesNode start(String data, int id, String peers) throws Exception {
        SalesNode node = SalesNode.start(NodeSettings.parse(
                "--id=" + id,
                "--peers=" + peers,
                "--bind=127.0.0.1:0",
                "--http=127.0.0.1:0",
                "--data=" + dir.resolve(data),
                TestCluster.ALONE,
                "--no-rehearsal"));
        address = "http://127.0.0.1:" + node.httpPort();
        while (!node.log().isServing()) {
            Thread.sleep(10);
        }
        return node;
    }

    private JsonNode send(String method, String path, String token, String body) throws Exception {
        TestCluster.Answer answer = TestCluster.ask(URI.create(address + path), method, token, body);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
        return answer.body();
    }

    private String logIn(String cpf, String password) throws Exception {
        return send("POST", "/api/session", null, TestCluster.login(cpf, password))
                .path("token")
                .asText();
    }

    private void assertAnswers(String file, String token) throws Exception {
        for (Map.Entry<String, JsonNode> known :
                JSON.readTree(dir.resolve(file).toFile()).properties()) {
            JsonNode answer = send("GET", known.getKey(), token, "");
            assertThat(removeNewFields(answer, known.getValue()))
                    .as(known.getKey())
                    .isEqualTo(known.getValue());
        }
    }

    /** Removes the fields that the known answer does not have. */
    private static JsonNode removeNewFields(JsonNode answer, JsonNode known) {
        if (answer instanceof ObjectNode fields) {
            fields.properties().removeIf(field -> !known.has(field.getKey()));
            fields.properties().forEach(field -> removeNewFields(field.getValue(), known.path(field.getKey())));
        } else {
            for (int i = 0; i < answer.size(); i++) {
                removeNewFields(answer.get(i), known.path(i));
            }
        }
        return answer;
    }

    @ParameterizedTest
    @CsvSource({ROSA_OF_0_1, LUCAS_OF_0_2, LUCAS_OF_0_3, LUCAS_OF_0_6})
    void killedNodeContinuesWithItsData(String release, String manager, String password) throws Exception {
        unpack(release);
        try (SalesNode node = start("log")) {
            assertAnswers("log.json", logIn(manager, password));
            assertThat(node.whenFailed()).isNotDone();
        }
    }

    @ParameterizedTest
    @CsvSource({ROSA_OF_0_1, LUCAS_OF_0_2, LUCAS_OF_0_3, LUCAS_OF_0_6})
    void databaseIsRebuiltFromLog(String release, String manager, String password) throws Exception {
        unpack(release);
        Files.delete(dir.resolve("log/sales.db"));
        Files.delete(dir.resolve("log/sales.db-wal"));
        try (SalesNode node = start("log")) {
            assertAnswers("log.json", logIn(manager, password));
            assertThat(node.whenFailed()).isNotDone();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0.1, 22233344455, teo-secret",
        "0.2, 52998224725, nora-new-secret",
        "0.3, 52998224725, nora-new-secret",
        "0.6, 52998224725, nora-new-secret"
    })
    void changedPasswordIsKept(String release, String seller, String password) throws Exception {
        unpack(release);
        try (SalesNode node = start("log")) {
            assertThat(logIn(seller, password)).isNotEmpty();
            assertThat(node.whenFailed()).isNotDone();
        }
    }

    @Test
    void addedNodeContinuesWithItsStoredMembers() throws Exception {
        unpack("0.3");
        try (SalesNode node = start("moved", 2, "1=127.0.0.1:27101,2=127.0.0.1:27102/observer")) {
            assertAnswers("log.json", logIn(LUCAS, "demo"));
            assertThat(node.whenFailed()).isNotDone();
        }
    }

    /** The node has recorded 20 sales beside the 9 samples, and has stopped for good when it met a larger cluster. */
    @Test
    void stoppedNodeServesItsSalesOnceItIsForced() throws Exception {
        unpack("0.7");
        assertThat(DatabaseCopier.countSales(dir.resolve("stopped/sales.db")))
                .as("the last sale is only in the log")
                .isEqualTo(28);
        try (StoppedNode stopped = new StoppedNode(dir.resolve("stopped"))) {
            stopped.forceAlone(stopped.votes().listMembers().get(0));
        }
        try (SalesNode node = start("stopped")) {
            assertThat(logIn(LUCAS, "demo")).isNotEmpty();
            assertThat(node.database().<Long>read(view -> view.queryLastSequenceNumber()))
                    .isEqualTo(29);
        }
    }

    /** One node of three had recorded 10 sales beside the 9 samples, was killed, and was forced to go on alone. */
    @ParameterizedTest
    @ValueSource(strings = {"0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"})
    void forcedNodeServesAlone(String release) throws Exception {
        unpack(release);
        try (SalesNode node = start("forced", 1, FreePorts.peers(3))) {
            assertThat(node.database().read(SalesView::queryLastSequenceNumber)).isEqualTo(19);
            assertThat(node.log().status().token()).isGreaterThan(1_000_000);
        }
    }

    /** Three nodes were restored with 19 sales. Nodes 2 and 3 have recorded 5 more, and node 1 has never run. */
    @ParameterizedTest
    @ValueSource(strings = {"0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"})
    void restoredClusterContinuesAndTakesItsLateNode(String release) throws Exception {
        unpack(release);
        try (TestCluster cluster = new TestCluster(
                dir.resolve("restored"), 3, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--cluster=sales"))) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id);
            }
            for (int id = 1; id <= 3; id++) {
                cluster.awaitReady(id);
            }
            cluster.stop(3);
            cluster.record("new");
            await(() -> cluster.node(1).database().read(SalesView::queryLastSequenceNumber) == 25);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"})
    void backupIsRestoredWithItsSales(String release) throws Exception {
        unpack(release);
        String[] restore = {"restore", "--from", dir + "/backup.db", "--data", dir + "/new", "--id", "1"};
        assertThat(new CommandLine(new ServerCommand()).execute(restore)).isZero();
        assertThat(DatabaseCopier.countSales(dir.resolve("new/sales.db"))).isEqualTo(19);
    }

    /** Release 0.15 keeps the shop's zone in its database, and in a file that outlasts the database. */
    @ParameterizedTest
    @CsvSource({
        "0.14, false, America/Sao_Paulo",
        "0.15, false, Asia/Kathmandu",
        "0.15, true, Asia/Kathmandu",
    })
    void shopKeepsItsTimeZone(String release, boolean losesDatabase, String zone) throws Exception {
        unpack(release);
        if (losesDatabase) {
            for (String file : List.of("sales.db", "sales.db-wal", "sales.db-shm")) {
                Files.deleteIfExists(dir.resolve("forced").resolve(file));
            }
        } else {
            Files.deleteIfExists(dir.resolve("forced/zone"));
        }
        try (SalesNode node = start("forced", 1, FreePorts.peers(3))) {
            assertThat(node.database().read(SalesView::findZone)).contains(zone);
        }
    }

    @Test
    void truncatedLogContinuesWithItsDatabase() throws Exception {
        unpack("0.1");
        try (SalesNode node = start("cut")) {
            assertAnswers("cut.json", logIn(LUCAS, "demo"));
            assertThat(node.whenFailed()).isNotDone();
        }
    }

    @ParameterizedTest
    @CsvSource({ROSA_OF_0_1, LUCAS_OF_0_2, LUCAS_OF_0_3, LUCAS_OF_0_6})
    void newClusterStartsFromBackup(String release, String manager, String password) throws Exception {
        unpack(release);
        String[] restore = {
            "restore", "--from", dir + "/backup.db", "--data", dir + "/restored", "--id", "1",
        };
        assertThat(new CommandLine(new ServerCommand()).execute(restore)).isZero();
        try (SalesNode node = start("restored")) {
            assertAnswers("log.json", logIn(manager, password));
            assertThat(node.whenFailed()).isNotDone();
        }
    }
}
