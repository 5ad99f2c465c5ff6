package dev.regente.examples.kit.server;

import static dev.regente.examples.kit.Replies.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that misbehave affect only their own connection. */
class LineServerIT {
    private static final LineServer.Limits DEFAULTS = LineServer.Limits.DEFAULT;
    private static final int LONG_REPLY_CHARS = 20_000_000;

    @TempDir
    Path dir;

    /** Returns each request. {@code ["IN"]} logs in, {@code ["LONG"]} requests a long reply, {@code ["BYE"]} ends. */
    private static final class Echo implements Session {
        private boolean loggedIn;
        private boolean ended;

        @Override
        public Line answer(Line request) {
            loggedIn |= request.verb().equals("IN");
            ended = request.verb().equals("BYE");
            if (request.verb().equals("BUG")) {
                throw new IllegalStateException("a mistake in the service");
            }
            return request.verb().equals("LONG") ? Line.ok("x".repeat(LONG_REPLY_CHARS)) : request;
        }

        @Override
        public boolean isLoggedIn() {
            return loggedIn;
        }

        @Override
        public boolean isEnded() {
            return ended;
        }
    }

    private final class Server implements AutoCloseable {
        private final OperationLog log;
        private final LineServer server;
        private final HostPort address;

        Server(LineServer.Limits limits) throws IOException {
            address = new HostPort("127.0.0.1", FreePorts.find(1).get(0));
            PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            log = new OperationLog("n1", silent, dir.resolve("log"));
            server = new LineServer(address, Optional.empty(), limits, log).start(Echo::new, Session::answer);
        }

        LineConnection connect() throws IOException {
            return new LineConnection(address, javax.net.SocketFactory.getDefault(), Duration.ofMinutes(5));
        }

        void assertAnswersOthers() throws IOException {
            try (LineConnection other = connect()) {
                assertThat(other.call("hello")).isEqualTo(Line.of("hello"));
            }
        }

        @Override
        public void close() {
            server.close();
            log.close();
        }
    }

    @Test
    void incompleteLineDoesNotBlockOtherClients() throws IOException {
        try (Server server = new Server(DEFAULTS);
                LineConnection half = server.connect()) {
            half.send("[\"hel".getBytes(StandardCharsets.UTF_8));
            server.assertAnswersOthers();
            half.send("lo\"]\n".getBytes(StandardCharsets.UTF_8));
            assertThat(half.receive()).isEqualTo(Line.of("hello"));
        }
    }

    @Test
    void endlessLineIsRejected() throws IOException {
        try (Server server = new Server(DEFAULTS);
                LineConnection flood = server.connect()) {
            byte[] piece = "x".repeat(100_000).getBytes(StandardCharsets.UTF_8);
            String end;
            try {
                for (int i = 0; i < 100; i++) {
                    flood.send(piece);
                }
                end = flood.receive().getText(1);
            } catch (IOException e) {
                end = "cut off"; // on a slow machine the server does not wait for the end
            }
            assertThat(end).isIn("413", "cut off");
            server.assertAnswersOthers();
        }
    }

    @Test
    void lineAboveLimitIsRejectedWithReason() throws IOException {
        try (Server server = new Server(DEFAULTS);
                LineConnection client = server.connect()) {
            String longest = "[\"" + "x".repeat(Session.USUAL_MAX_BYTES - 4) + "\"]";
            client.send((longest + "\n").getBytes(StandardCharsets.UTF_8));
            assertThat(client.receive().verb()).hasSize(Session.USUAL_MAX_BYTES - 4);
            client.send((" " + longest + "\n").getBytes(StandardCharsets.UTF_8));
            assertThat(client.receive()).isEqualTo(Line.of("ERRO", "413", "a linha passa de 65536 bytes"));
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
    }

    @Test
    void invalidUtf8IsRejectedAndConnectionStaysOpen() throws IOException {
        try (Server server = new Server(DEFAULTS);
                LineConnection client = server.connect()) {
            client.send(new byte[] {'[', '"', (byte) 0xc3, '"', ']', '\n', (byte) 0xff, '\n'});
            assertThat(client.receive()).isEqualTo(Line.of("ERRO", "400", "a linha não está em UTF-8"));
            assertThat(client.receive()).isEqualTo(Line.of("ERRO", "400", "a linha não está em UTF-8"));
            client.send("[".repeat(5000).getBytes(StandardCharsets.UTF_8));
            client.send("\n".getBytes(StandardCharsets.UTF_8));
            assertThat(client.receive()).as("nested beyond reason").is(refused("400"));
            assertThat(client.call("hello", "ação €")).isEqualTo(Line.of("hello", "ação €"));
        }
    }

    @Test
    void longestIdleClientIsDroppedButNoLoggedInOne() throws IOException {
        try (Server server = new Server(new LineServer.Limits(3, DEFAULTS.idle(), DEFAULTS.line()));
                LineConnection loggedIn = server.connect()) {
            assertThat(loggedIn.call("IN")).isEqualTo(Line.of("IN"));
            try (LineConnection first = server.connect();
                    LineConnection second = server.connect()) {
                assertThat(second.call("hello")).isEqualTo(Line.of("hello"));
                assertThat(first.call("hello")).isEqualTo(Line.of("hello"));
                try (LineConnection third = server.connect()) {
                    assertThat(third.call("IN")).isEqualTo(Line.of("IN"));
                    assertThatThrownBy(() -> second.call("hello")).isInstanceOf(IOException.class);
                    assertThat(first.call("IN")).isEqualTo(Line.of("IN"));
                    assertThat(loggedIn.call("hello")).isEqualTo(Line.of("hello"));
                    try (LineConnection tooMany = server.connect()) {
                        assertThat(tooMany.receive()).is(refused("503"));
                    }
                }
            }
        }
    }

    @Test
    void idleConnectionIsClosedWithReason() throws IOException {
        try (Server server = new Server(new LineServer.Limits(10, Duration.ofMillis(100), DEFAULTS.line()));
                LineConnection client = server.connect()) {
            assertThat(client.receive()).is(refused("408"));
        }
    }

    @Test
    void slowlySentLineTimesOut() throws IOException {
        try (Server server = new Server(new LineServer.Limits(10, DEFAULTS.idle(), Duration.ofMillis(100)));
                LineConnection client = server.connect()) {
            client.send("[".getBytes(StandardCharsets.UTF_8));
            assertThat(client.receive()).is(refused("408"));
        }
    }

    @Test
    void unreadReplyIsAbandoned() throws IOException {
        try (Server server = new Server(new LineServer.Limits(10, DEFAULTS.idle(), Duration.ofMillis(300)));
                LineConnection slowReader = server.connect()) {
            slowReader.send(Line.of("LONG").toBytes());
            long end = System.nanoTime() + Duration.ofMinutes(5).toNanos();
            while (server.server.connectionCount() == 0 && System.nanoTime() - end < 0) {
                Thread.onSpinWait();
            }
            while (server.server.connectionCount() > 0 && System.nanoTime() - end < 0) {
                Thread.onSpinWait();
            }
            assertThat(server.server.connectionCount()).isZero();
            server.assertAnswersOthers();
        }
    }

    @Test
    void exceptionOfServiceGivesErrorReplyAndKeepsConnection() throws IOException {
        try (Server server = new Server(DEFAULTS);
                LineConnection client = server.connect()) {
            assertThat(client.call("BUG")).is(refused("503"));
            assertThat(client.call("hello")).isEqualTo(Line.of("hello"));
            assertThat(client.call("BYE")).isEqualTo(Line.of("BYE"));
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
    }

    /** Closing waits until the operating system has released the port, so that a node can restart at once. */
    @Test
    void closedServerReleasesItsPort() throws IOException {
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        HostPort address = new HostPort("127.0.0.1", FreePorts.find(1).get(0));
        try (OperationLog log = new OperationLog("n1", silent, dir.resolve("log"))) {
            for (int i = 0; i < 300; i++) {
                LineServer server = new LineServer(address, Optional.empty(), DEFAULTS, log);
                server.start(Echo::new, Session::answer);
                try (LineConnection client = new LineConnection(address)) {
                    assertThat(client.call("hello")).isEqualTo(Line.of("hello"));
                } finally {
                    server.close();
                }
            }
        }
    }
}
