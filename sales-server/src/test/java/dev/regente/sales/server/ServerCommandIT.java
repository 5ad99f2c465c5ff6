package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.regente.kit.FreePorts;
import dev.regente.sales.database.RefusingDatabase;
import dev.regente.sales.database.SalesDatabase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Every mistake of an operator gets one clear line and the right exit code. */
class ServerCommandIT {
    @TempDir
    Path dir;

    private final StringWriter err = new StringWriter();
    private final StringWriter out = new StringWriter();

    private int run(String... args) {
        CommandLine line = new CommandLine(new ServerCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setErr(new PrintWriter(err, true))
                .setOut(new PrintWriter(out, true))
                .setParameterExceptionHandler((e, rest) -> {
                    e.getCommandLine().getErr().println(e.getMessage());
                    return 2;
                })
                .setExecutionExceptionHandler((e, failed, parsed) -> {
                    failed.getErr().println(e.getMessage());
                    return e instanceof IllegalArgumentException ? 2 : 1;
                });
        return line.execute(args);
    }

    private void assertOneLine(String... parts) {
        assertThat(err.toString().strip().lines()).hasSize(1);
        assertThat(err.toString()).contains(parts).doesNotContain("Exception");
    }

    private String[] serverArguments(int id, String peers, String http, Path data) {
        return new String[] {"--id", Integer.toString(id), "--peers", peers, "--http", http, "--data", data.toString()};
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--bogus | Unknown option: '--bogus'",
                "--id 1 | the option --peers is missing",
                "--id x | '--id'",
                "--id 1 --peers nonsense --http 127.0.0.1:0 --data d | 'nonsense' is not a peer like 1=127.0.0.1:7101",
                "--id 4 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d | node 4 is not among the peers",
                "--id 1 --peers 1=127.0.0.1:7101/observer --http 127.0.0.1:0 --data d | voter",
                "--id 1 --peers 1=127.0.0.1:7101 --http 8101 --data d | '8101' is not an address like 127.0.0.1:8101",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:70000 --data d | from 1 to 65535",
                "--id 1 --peers 1=127.0.0.1:7101 --http 0.0.0.0:8101 --data d | --insecure",
                "--id 1 --peers 1=127.0.0.1:7101 --http 0.0.0.0:8101 --data d --insecure | --advertise",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --zone Mars | 'Mars' is not a time zone",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --timeout 5 | '5' is not a duration",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --timeout 100ms --heartbeat 90ms | at least twice",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --session-ttl 1s | --session-ttl",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --preemption now | after-stable:3s",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --safety classic | without fencing tokens",
                "--id 1 --peers 1=127.0.0.1:7101 --http 0.0.0.0:8101 --data d | --https-cert",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --advertise http://192.0.2.1:8101 | --insecure",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --advertise sales:8101 | is not a URL like http://",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --https-cert c.pem | --https-key (for PEM)",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --https-key c.pem | HTTPS needs --https-cert",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --demo-pages http://127.0.0.1:1 | require --demo-controls",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --demo-controls --demo-address http://sales.example/ | begin with http://127.0.0.1:PORT; got http://sales.example/",
                "--id 1 --peers 1=127.0.0.1:7101 --http 127.0.0.1:0 --data d --limit-login 5 | --limit-login: '5' is not a rate",
            })
    void invalidCommandLineIsRejected(String args, String reason) {
        assertThat(run(args.split(" "))).isEqualTo(2);
        assertOneLine(reason);
    }

    @Test
    void httpPortInUseIsReported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String http = "127.0.0.1:" + taken.getLocalPort();
            assertThat(run(serverArguments(1, FreePorts.peers(1), http, dir.resolve("n1"))))
                    .isEqualTo(1);
            assertOneLine("cannot listen on --http " + http);
        }
    }

    @Test
    void electionPortInUseIsReported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String peers = "1=127.0.0.1:" + taken.getLocalPort();
            assertThat(run(serverArguments(1, peers, "127.0.0.1:0", dir.resolve("n1"))))
                    .isEqualTo(1);
            assertOneLine("cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
    }

    @Test
    void dataOfOtherNodeOrDamagedDataIsRejected() throws Exception {
        Path data = dir.resolve("n1");
        int port = FreePorts.find(1).get(0);
        try (SalesNode node = SalesNode.start(settings(port, data))) {
            await(
                    "its opening entry is in the journal",
                    () -> node.log().status().serving());
        }

        assertThat(run(serverArguments(2, "2=127.0.0.1:" + port, "127.0.0.1:0", data)))
                .isEqualTo(2);
        assertOneLine("belongs to node 1, not to node 2");
        err.getBuffer().setLength(0);

        Path journal = data.resolve("replica-journal.journal");
        byte[] whole = Files.readAllBytes(journal);
        Files.write(journal, damaged(whole, 600));
        assertThat(run(serverArguments(1, "1=127.0.0.1:" + port, "127.0.0.1:0", data)))
                .isEqualTo(2);
        assertOneLine("replica-journal.journal", "damaged");
        err.getBuffer().setLength(0);
        Files.write(journal, whole);

        Path term = data.resolve("election-term.record");
        byte[] slots = Files.readAllBytes(term);
        Files.write(term, damaged(damaged(slots, 20), 4096 + 20));
        assertThat(run(serverArguments(1, "1=127.0.0.1:" + port, "127.0.0.1:0", data)))
                .isEqualTo(2);
        assertOneLine("election-term.record", "damaged");
        Files.write(term, slots);
    }

    private static byte[] damaged(byte[] bytes, int at) {
        byte[] other = bytes.clone();
        other[at] ^= 0x55;
        return other;
    }

    private static NodeSettings settings(int port, Path data) {
        return NodeSettings.parse(
                "--id=1",
                "--peers=1=127.0.0.1:" + port,
                "--http=127.0.0.1:0",
                "--data=" + data,
                TestCluster.ALONE,
                "--no-rehearsal");
    }

    private int initManager(String password, String... more) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(password.getBytes(StandardCharsets.UTF_8)));
        try {
            String[] args = {
                "init-manager",
                "--data",
                dir.resolve("n1").toString(),
                "--cpf",
                "11122233344",
                "--name",
                "Rosa",
                "--birth-year",
                "1970"
            };
            String[] all = java.util.Arrays.copyOf(args, args.length + more.length);
            System.arraycopy(more, 0, all, args.length, more.length);
            return run(all);
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void firstManagerIsCreatedByRunningNode() throws Exception {
        assertThat(initManager("segredo-forte\n")).isZero();
        Path request = dir.resolve("n1").resolve("first-manager");
        assertThat(new String(Files.readAllBytes(request), StandardCharsets.ISO_8859_1))
                .doesNotContain("segredo-forte");
        try (SalesNode node = SalesNode.start(settings(FreePorts.find(1).get(0), dir.resolve("n1")))) {
            await("the request is taken", () -> !Files.exists(request));
            assertThat(node.log().status().serving()).isTrue();
        }
    }

    @Test
    void invalidPasswordOfFirstManagerIsRejected() {
        assertThat(initManager("")).isEqualTo(2);
        assertOneLine("the password on standard input");
        err.getBuffer().setLength(0);
        assertThat(initManager("abc\n")).isEqualTo(2);
        assertOneLine("4 to 72 characters");
    }

    @Test
    void unreachableSharedDatabaseExitsWithStatusForRestart() throws Exception {
        List<String> args =
                new ArrayList<>(List.of(serverArguments(1, FreePorts.peers(1), "127.0.0.1:0", dir.resolve("n1"))));
        try (RefusingDatabase database = new RefusingDatabase()) {
            args.addAll(List.of("--store", database.url("user=sales")));
            assertThat(run(args.toArray(String[]::new)))
                    .as("a supervisor starts it again, as operations.md has it")
                    .isEqualTo(1);
        }
        assertOneLine("cannot connect to the database of --store");
    }

    @Test
    void fileWrittenByAdministratorBelongsToUserOfNode() throws Exception {
        Path data = Files.createDirectories(dir.resolve("n1"));
        UserPrincipal other = giveToOtherUser(data);
        assertThat(initManager("segredo-forte\n")).isZero();
        assertThat(Files.getOwner(data.resolve("first-manager"))).isEqualTo(other);
    }

    private static UserPrincipal giveToOtherUser(Path directory) {
        try {
            UserPrincipal other =
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
            Files.setOwner(directory, other);
            return other;
        } catch (IOException | UnsupportedOperationException e) {
            return abort("only an administrator gives files away, on systems that have this user: " + e);
        }
    }

    @Test
    void backupToMissingDirectoryIsReported() throws Exception {
        Path data = Files.createDirectories(dir.resolve("n1"));
        SalesDatabase.open(data.resolve("sales.db"), "n1").close();
        Path target = dir.resolve("none").resolve("backup.db");
        assertThat(run("backup", "--data", data.toString(), "--to", target.toString()))
                .isEqualTo(1);
        assertOneLine("cannot write " + target + ": its directory does not exist");
    }

    /** A node with this number can never start, and the directory would block the corrected command. */
    @Test
    void restoreWithInvalidNodeIdCreatesNothing() throws Exception {
        Path backup = dir.resolve("backup.db");
        SalesDatabase.open(backup, "n1").close();
        Path data = dir.resolve("n0");
        assertThat(run("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "0"))
                .isEqualTo(2);
        assertOneLine("--id must be 1 or more, but was 0");
        assertThat(data).doesNotExist();
    }

    /** The files are those of a kill in each phase, and of release 0.14. Without any, the verification fails. */
    @ParameterizedTest
    @CsvSource({"''", "unfinished-restore", "unfinished-restore sales.db.part restored", "sales.db.part-journal"})
    void serverWaitsUntilAnUnfinishedRestoreIsRepeated(String leftovers) throws Exception {
        Path backup = dir.resolve("backup.db");
        SalesDatabase.open(backup, "n1").close();
        Path data = Files.createDirectories(dir.resolve("n1"));
        if (leftovers.isEmpty()) {
            Path damaged = Files.writeString(dir.resolve("damaged.db"), "no database".repeat(100));
            assertThat(run("restore", "--from=" + damaged, "--data=" + data, "--id=1"))
                    .isEqualTo(1);
        } else {
            for (String name : leftovers.split(" ", -1)) {
                Files.writeString(data.resolve(name), "half");
            }
        }
        assertThat(run(serverArguments(1, "1=127.0.0.1:7101", "127.0.0.1:0", data)))
                .isEqualTo(2);
        assertThat(err.toString()).contains("has not finished").doesNotContain("restart");

        assertThat(run("restore", "--from=" + backup, "--data=" + data, "--id=1"))
                .isZero();
        assertThat(data.toFile().list()).containsExactlyInAnyOrder("sales.db", "restored");
        UnfinishedRestore.checkBeforeStart(data);
    }

    @Test
    void restoreNeverTakesItsSourceForALeftover() throws Exception {
        Path backup = Files.createDirectories(dir.resolve("n1")).resolve("sales.db.part");
        SalesDatabase.open(backup, "n1").close();
        assertThat(run("restore", "--from=" + backup, "--data=" + backup.getParent(), "--id=1"))
                .isEqualTo(2);
        assertThat(backup).isNotEmptyFile();
    }

    @Test
    void backupDeletesWhatKilledOnesHaveLeftAndNothingElse() throws Exception {
        Path killed = Files.createDirectories(dir.resolve(".unfinished-backup-123/unfinished-backup-4"));
        Files.writeString(killed.resolve("sales.db"), "half");
        Path old = Files.createFile(dir.resolve(".unfinished-backup-" + new UUID(1, 2) + "-journal"));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Files.createDirectory(dir.resolve("unfinished-backup-2026"));
        try (UnfinishedBackup running = UnfinishedBackup.begin(dir.resolve("one.db"))) {
            Files.writeString(running.file(), "half");
            UnfinishedBackup.begin(dir.resolve("two.db")).close();
            assertThat(running.file()).exists();
        }
        assertThat(dir.toFile().list()).containsExactly("unfinished-backup-2026");
    }

    /** An administrator restores, and another user runs the node. */
    @Test
    void restoredFilesBelongToUserOfNode() throws Exception {
        Path backup = dir.resolve("backup.db");
        SalesDatabase.open(backup, "n1").close();
        Path data = Files.createDirectories(dir.resolve("n1"));
        UserPrincipal other = giveToOtherUser(data);
        assertThat(run("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "1"))
                .as(err.toString())
                .isZero();
        assertThat(Files.getOwner(data.resolve("sales.db"))).isEqualTo(other);
    }

    /** The manual tells the administrator to create the directory, because the node's user may not be allowed to. */
    @Test
    void backupIsRestoredIntoExistingEmptyDirectory() throws Exception {
        Path backup = dir.resolve("backup.db");
        SalesDatabase.open(backup, "n1").close();
        Path data = Files.createDirectories(dir.resolve("n1"));
        assertThat(run("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "1"))
                .as(err.toString())
                .isZero();
        assertThat(data.resolve("sales.db")).exists();

        assertThat(run("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "1"))
                .as("now it is a node's")
                .isEqualTo(2);
        assertOneLine("is not an empty directory");
    }
}
