package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.regente.cli.sales.Keytool;
import dev.regente.election.Election;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Every reason why a server does not start ends it with a message that names it, and with the status that {@code
 * docs/reference/commands.md} promises: a supervisor starts it again after status 1, and never after status 2.
 */
class StartFailuresIT {
    /** Each cause with its exit status and a part of its message. */
    private static final String EXPECTED = """
            the election port is in use | 1 | cannot listen on
            the port for clients is in use | 1 | cannot listen on
            the address is not on this machine, or not yet | 1 | cannot listen on
            the name of this machine is unknown, or not yet known | 1 | is unknown
            the data directory is in use | 1 | is in use by another process
            the disk is full, read-only or broken | 1 | No space left on device
            the database of --store does not answer | 1 | refused
            a certificate is not valid yet, because the clock is not set | 1 | valid only from
            an option is wrong or missing | 2 | --id
            the data directory belongs to another node | 2 | belongs to node 1
            the data directory is a file | 2 | directory
            the record of the node's votes is damaged | 2 | are damaged
            the record of the node's votes is missing | 2 | is missing
            a certificate has expired | 2 | has expired
            a certificate or key is missing | 2 | none.p12
            """;

    private static final Pattern ROW = Pattern.compile("(?m)^(.+) \\| ([12]) \\| (.+)$");
    private static final String ELECTION_PORT = "7101";

    @TempDir
    Path directory;

    private final List<AutoCloseable> resources = new ArrayList<>();

    @AfterEach
    void release() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** The commands that run a server, each with its name. */
    private enum Server {
        NODE("node"),
        RUN("run"),
        SALES("server"),
        ATM("atm", "server"),
        MAIL("mail", "server"),
        CLINIC("clinic", "server");

        private final List<String> words;

        Server(String... words) {
            this.words = List.of(words);
        }

        boolean isExample() {
            return words.size() == 2;
        }

        /** The name of the cluster. */
        String cluster() {
            return isExample() ? words.get(0) : this == SALES ? "sales" : "regente";
        }

        /** The directory that the election uses. */
        Path electionData(Path data) {
            return isExample() ? data.resolve("n1") : data;
        }
    }

    /** A start of one server: its options, which a cause changes. */
    private final class Start {
        private final Server server;
        private final Path data;
        private final Map<String, String> options = new TreeMap<>();

        Start(Server server) throws IOException {
            this.server = server;
            this.data = directory.resolve(server.name());
            List<Integer> ports = FreePorts.find(2);
            options.put("--id", "1");
            options.put("--peers", "1=127.0.0.1:" + ports.get(0));
            options.put("--data", data.toString());
            if (server == Server.SALES) {
                options.put("--http", "127.0.0.1:" + ports.get(1));
                options.put("--no-rehearsal", null);
            } else if (server.isExample()) {
                options.put("--port", ports.get(1).toString());
            }
        }

        void clientAddress(String host, int port) {
            if (server.isExample()) {
                // clients use the host of the election
                options.put("--port", Integer.toString(port));
            } else {
                options.put("--http", host + ":" + port);
                if (server == Server.SALES) {
                    options.put("--zone", "UTC");
                }
            }
        }

        /** Makes the data directory one of node 1, as a start that succeeds does. */
        Path used() throws Exception {
            Path used = server.electionData(data);
            try (Election alone = Election.builder(server.cluster())
                    .node(1)
                    .peers("1=127.0.0.1:" + FreePorts.find(1).get(0))
                    .data(used)
                    .build()
                    .start()) {
                alone.awaitLeader(Duration.ofMinutes(5));
            }
            assertThat(used.resolve("election-term.record")).exists();
            return used;
        }

        /** Runs the server, which must fail, and returns its status and its message. */
        String run() {
            List<String> arguments = new ArrayList<>(server.words.subList(1, server.words.size()));
            options.forEach((name, value) -> arguments.add(value == null ? name : name + "=" + value));
            if (server == Server.RUN) {
                arguments.addAll(List.of("--", "sleep", "1"));
            }
            Main.Command command = Main.COMMANDS.stream()
                    .filter(each -> each.name().equals(server.words.get(0)))
                    .findFirst()
                    .orElseThrow();
            StringWriter err = new StringWriter();
            CommandLine line = Main.createCommandLine(Main.instantiateCommand(command), "regente " + command.name());
            line.setErr(new PrintWriter(err, true));
            int status = line.execute(arguments.toArray(String[]::new));
            assertThat(err.toString().strip().lines()).as(err.toString()).hasSize(1);
            return status + " " + err;
        }
    }

    private interface Cause {
        /** Prepares the failure. Returns false if this server cannot have it. */
        boolean prepare(Start start) throws Exception;
    }

    private int takenPort() throws IOException {
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        resources.add(taken);
        return taken.getLocalPort();
    }

    private boolean certificate(Start start, String from, int days) throws Exception {
        if (start.server.isExample()) {
            return false;
        }
        Keytool made = Keytool.certificate(
                directory.resolve("certificates"),
                start.server.name(),
                "uri:regente://" + start.server.cluster() + "/1",
                "-startdate",
                from,
                "-validity",
                Integer.toString(days));
        start.options.put("--tls-cert", made.store().toString());
        start.options.put("--tls-password", made.password().toString());
        start.options.put("--tls-ca", made.certificate().toString());
        return true;
    }

    private Map<String, Cause> causes() {
        Map<String, Cause> causes = new TreeMap<>();
        causes.put("the election port is in use", start -> {
            start.options.put("--peers", "1=127.0.0.1:" + takenPort());
            return true;
        });
        causes.put("the port for clients is in use", start -> {
            start.clientAddress("127.0.0.1", takenPort());
            return true;
        });
        causes.put("the address is not on this machine, or not yet", start -> {
            // an address for documentation, which no machine has
            start.options.put("--peers", "1=192.0.2.1:" + ELECTION_PORT);
            start.options.put("--insecure", null);
            return !start.server.isExample();
        });
        causes.put("the name of this machine is unknown, or not yet known", start -> {
            start.options.put("--peers", "1=node1.invalid:" + ELECTION_PORT);
            return true;
        });
        causes.put("the data directory is in use", start -> {
            Path lock = start.used().resolve("lock");
            FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
            resources.add(channel);
            assertThat(channel.lock().isValid()).isTrue();
            return true;
        });
        causes.put("the disk is full, read-only or broken", start -> {
            Path full = Path.of("/dev/full");
            assumeThat(full).exists();
            Path data = Files.createDirectories(start.server.electionData(start.data));
            Files.createSymbolicLink(data.resolve("meta.next"), full);
            return true;
        });
        causes.put("the database of --store does not answer", start -> {
            start.options.put(
                    "--store",
                    "jdbc:postgresql://127.0.0.1:" + FreePorts.find(1).get(0) + "/sales?user=sales");
            return start.server != Server.NODE && start.server != Server.RUN;
        });
        causes.put(
                "a certificate is not valid yet, because the clock is not set", start -> certificate(start, "+2d", 9));
        causes.put("an option is wrong or missing", start -> {
            start.options.put("--id", "none");
            return true;
        });
        causes.put("the data directory belongs to another node", start -> {
            Path used = start.used();
            start.options.put("--id", "2");
            start.options.put("--peers", start.options.get("--peers").replace("1=", "2="));
            if (start.server.isExample()) {
                Files.move(used, used.resolveSibling("n2"));
            }
            return true;
        });
        causes.put("the data directory is a file", start -> {
            Files.createFile(start.data);
            return true;
        });
        causes.put("the record of the node's votes is damaged", start -> {
            Path record = start.used().resolve("election-term.record");
            Files.write(record, new byte[(int) Files.size(record)]);
            return true;
        });
        causes.put("the record of the node's votes is missing", start -> {
            Files.delete(start.used().resolve("election-term.record"));
            return true;
        });
        causes.put("a certificate has expired", start -> certificate(start, "-9d", 2));
        causes.put("a certificate or key is missing", start -> {
            String file = directory.resolve("none.p12").toString();
            if (start.server.isExample()) {
                start.options.put("--tls", file);
            } else {
                start.options.put("--tls-cert", file);
                start.options.put("--tls-password", file);
                start.options.put("--tls-ca", file);
            }
            return true;
        });
        return causes;
    }

    static Stream<Arguments> rows() {
        List<MatchResult> rows = ROW.matcher(EXPECTED).results().toList();
        assertThat(rows.stream().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        new StartFailuresIT().causes().keySet());
        return rows.stream().map(row -> Arguments.of(row.group(1), row.group(2), row.group(3)));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void statusAndMessageNameTheCause(String cause, String status, String message) throws Exception {
        for (Server server : Server.values()) {
            Start start = new Start(server);
            if (causes().get(cause).prepare(start)) {
                assertThat(start.run())
                        .as(server + ": " + cause)
                        .startsWith(status + " ")
                        .contains(message);
            }
        }
    }
}
