package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.log.ReplicatedLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * A single server has crashed, and a file of its directory is damaged. The test does what the refused start says, and
 * counts the sales.
 *
 * <p>Besides the 9 samples, its backup has 1 sale, its {@code sales.db} 2, and its log 4.
 */
class OnlyServerIT {
    private static final Pattern COMMAND = Pattern.compile("'regente server ([^']*)'");
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");
    private static final int SAMPLES = 9;

    @TempDir
    static Path crashed;

    @TempDir
    Path directory;

    private static TestCluster createServer(Path parent) throws Exception {
        return new TestCluster(parent.resolve("the shop"), 1);
    }

    /** The log of {@code whole} has all entries. That of {@code restored} begins after the backup, like a compacted one. */
    @BeforeAll
    static void crash() throws Exception {
        for (String history : List.of("whole", "restored")) {
            Path backup = crashed.resolve(history + ".db");
            try (TestCluster server = createServer(crashed.resolve("running " + history))) {
                server.start(1);
                await(() -> server.node(1).database().read(SalesView::queryLastSequenceNumber) == SAMPLES);
                run(0, "backup", "--data", server.data(1), "--to", crashed.resolve("older " + history + ".db"));
                server.record("in-the-backup");
                server.stop(1);
                run(0, "backup", "--data", server.data(1), "--to", backup);
                if (history.equals("restored")) {
                    Files.move(server.data(1), crashed.resolve("before the restore"));
                    run(0, "restore", "--from", backup, "--data", server.data(1), "--id", 1);
                }
                server.start(1);
                server.record("in-the-database");
                server.stop(1);
                byte[] lagging = Files.readAllBytes(server.data(1).resolve("sales.db"));
                server.start(1);
                server.record("in-the-log");
                server.record("also-in-the-log");
                server.stop(1);
                // A power failure undoes the last transactions of the database, but no entry of the log.
                Files.write(server.data(1).resolve("sales.db"), lagging);
                Files.move(server.data(1), crashed.resolve(history));
            }
            assertThat(DatabaseCopier.countSales(crashed.resolve(history).resolve("sales.db")))
                    .isEqualTo(SAMPLES + 2);
        }
    }

    private static String run(int status, Object... words) {
        StringWriter output = new StringWriter();
        CommandLine command = new CommandLine(new ServerCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output, true));
        int actual = command.execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(actual).as("%s: %s", Arrays.toString(words), output).isEqualTo(status);
        return output.toString();
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    /** A name that begins with a minus is deleted. */
    private static void damage(Path data, String name) throws IOException {
        if (name.startsWith("-")) {
            Files.delete(data.resolve(name.substring(1)));
            return;
        }
        byte[] content = Files.readAllBytes(data.resolve(name));
        Arrays.fill(content, 0, name.endsWith(".record") ? content.length : Math.min(200, content.length), (byte) 'x');
        Files.write(data.resolve(name), content);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # history | damage                          | the message says            | sales
            whole     | sales.db                        | The log has all sales       | 4
            whole     | -election-term.record           | All sales can be kept       | 4
            whole     | election-term.record            | All sales can be kept       | 4
            whole     | -meta                           | All sales can be kept       | 4
            whole     | meta                            | All sales can be kept       | 4
            whole     | voters.journal                  | All sales can be kept       | 4
            whole     | replica-journal.journal             | may be missing              | 2
            whole     | -replica-journal.journal            | may be missing              | 2
            whole     | sales.db -election-term.record  | Add the log                 | 4
            whole     | sales.db replica-journal.journal    | will be missing             | 1
            restored  | sales.db                        | Add the log                 | 4
            restored  | -sales.db                       | Add the log                 | 4
            restored  | -election-term.record           | All sales can be kept       | 4
            restored  | -sales.db -meta                 | Add the log                 | 4
            restored  | replica-journal.journal             | may be missing              | 2
            restored  | sales.db -replica-journal.journal   | will be missing             | 1
            """)
    void adviceKeepsAllSalesThatAreLeft(String history, String files, String promise, int sales) throws Exception {
        try (TestCluster server = createServer(directory)) {
            Path data = server.data(1);
            copy(crashed.resolve(history), data);
            for (String name : files.split(" ", -1)) {
                damage(data, name);
            }
            StartException refusal = catchThrowableOfType(StartException.class, () -> server.start(1));
            assertThat(refusal).hasMessageContaining(promise).message().doesNotContain("replace", "empty");
            assertThat(refusal.isTemporary()).isFalse();

            follow(refusal.getMessage(), data, crashed.resolve(history + ".db"));
            server.start(1);
            assertSellsAndHas(server, SAMPLES + sales);
        }
    }

    /** Its peers still list the others, which are gone. */
    @Test
    void forcedServerKnowsThatItIsAlone() throws Exception {
        ReleasedDataIT.unpack("0.12", directory);
        try (TestCluster server =
                new TestCluster(directory, 3, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--cluster=sales"))) {
            Files.move(directory.resolve("forced"), server.data(1));
            damage(server.data(1), "replica-journal.journal");
            String message = catchThrowableOfType(StartException.class, () -> server.start(1))
                    .getMessage();
            assertThat(message).contains("with only itself in --peers");
            follow(message, server.data(1), directory.resolve("none"));
            server.start(1, server.peers.split(",", -1)[0]);
            assertSellsAndHas(server, 19);
        }
    }

    private static void assertSellsAndHas(TestCluster server, int earlierSales) throws Exception {
        server.record("afterwards");
        server.stop(1);
        assertThat(DatabaseCopier.countSales(server.data(1).resolve("sales.db")))
                .isEqualTo(earlierSales + 1);
    }

    private void follow(String message, Path data, Path backup) throws IOException {
        if (message.contains("move sales.db, sales.db-wal and sales.db-shm away")) {
            Files.move(data.resolve("sales.db"), directory.resolve("damaged.db"));
        }
        Path file = message.contains("newest backup, FILE") ? backup : directory.resolve("rescued.db");
        Map<String, Object> placeholders = Map.of("FILE", file, "BACKUP", backup);
        for (MatchResult command : COMMAND.matcher(message).results().toList()) {
            if (message.startsWith(
                    "move the directory away, keep it, and run ", message.lastIndexOf("move", command.start()))) {
                Files.move(data, directory.resolve("damaged"));
            }
            run(
                    0,
                    WORD.matcher(command.group(1))
                            .results()
                            .map(word -> word.group(1) == null ? word.group() : word.group(1))
                            .map(word -> placeholders.getOrDefault(word, word))
                            .toArray());
        }
    }

    @Test
    void logIsNotAddedToABackupThatItDoesNotContinue() {
        Path target = directory.resolve("rescued.db");
        Path older = crashed.resolve("older restored.db");
        assertThat(run(
                        1,
                        "backup",
                        "--data",
                        crashed.resolve("restored"),
                        "--to",
                        target,
                        "--include-log",
                        "--from",
                        older))
                .contains("the log does not continue", "keep the data directory");
        assertThat(target).doesNotExist();
    }
}
