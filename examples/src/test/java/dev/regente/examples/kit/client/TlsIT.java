package dev.regente.examples.kit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.tls.ServerTls;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.TlsServerSockets;
import dev.regente.examples.kit.server.LineServer;
import dev.regente.examples.kit.server.OperationLog;
import dev.regente.examples.kit.server.Session;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passwords are sent to other machines only with encryption, and only to a server with a valid certificate. */
class TlsIT {
    private static final String PASSWORD = "changeit";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int LONG_REPLY_CHARS = 20_000_000;

    @TempDir
    static Path dir;

    private HostPort address;

    /** Returns each request. A client counts as logged in after its first request, and so keeps its connection. */
    private static final class Echo implements Session {
        private boolean hasRequest;
        private boolean ended;

        @Override
        public Line answer(Line request) {
            hasRequest = true;
            ended = request.verb().equals("BYE");
            return request.verb().equals("LONG") ? Line.ok("x".repeat(LONG_REPLY_CHARS)) : request;
        }

        @Override
        public boolean isLoggedIn() {
            return hasRequest;
        }

        @Override
        public boolean isEnded() {
            return ended;
        }
    }

    /**
     * Copies the keys of a server on this host and of one elsewhere, created by
     * {@code keytool -genkeypair -keyalg EC -ext SAN=ip:... -validity 36500}, and writes their certificates.
     */
    @BeforeAll
    static void copyKeys() throws Exception {
        for (String name : List.of("right", "elsewhere")) {
            Path file = dir.resolve(name + ".p12");
            try (InputStream in = TlsIT.class.getResourceAsStream("/tls/" + name + ".p12")) {
                Files.copy(in, file);
            }
            byte[] certificate = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray())
                    .getCertificate("server")
                    .getEncoded();
            Files.writeString(
                    dir.resolve(name + ".pem"),
                    "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                            + "\n-----END CERTIFICATE-----\n");
        }
    }

    @BeforeEach
    void chooseAPort() throws IOException {
        address = new HostPort("127.0.0.1", FreePorts.find(1).get(0));
    }

    private static LineServer server(HostPort at, String certificate, LineServer.Limits limits) throws IOException {
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Optional<SSLSocketFactory> encryption = Optional.of(certificate)
                .filter(name -> !name.isEmpty())
                .map(name -> TlsServerSockets.createServerSocketFactory(dir.resolve(name + ".p12"), PASSWORD));
        OperationLog log = new OperationLog("n1", silent, dir.resolve("log"));
        log.close(); // or a connection that ends late writes into the directory while it is deleted
        return new LineServer(at, encryption, limits, log).start(Echo::new, Session::answer);
    }

    private LineConnection connect(String certificate) throws IOException {
        return new LineConnection(
                address, ServerTls.trusting(dir.resolve(certificate + ".pem")).getSocketFactory(), TIMEOUT);
    }

    @Test
    void recordThatArrivesByteByByteEndsTheConnection() throws IOException {
        Duration limit = Duration.ofSeconds(1);
        LineServer server = server(address, "right", new LineServer.Limits(10, limit, limit));
        try (server;
                Socket client = new Socket(address.host(), address.port())) {
            // the header of a handshake record with 16,000 bytes
            client.getOutputStream().write(new byte[] {22, 3, 3, 0x3E, (byte) 0x80, 1, 0, 0x3E, 0x7C});

            assertThatThrownBy(() -> {
                        for (int sent = 0; sent < 3000; sent++) {
                            client.getOutputStream().write(0);
                            Thread.sleep(100);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void serverWithoutCertificateMustUseLoopbackAddress() {
        assertThatThrownBy(() -> server(new HostPort("0.0.0.0", address.port()), "", LineServer.Limits.DEFAULT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("passwords must not leave this machine unencrypted")
                .hasMessageContaining("--tls");
    }

    @Test
    void clientsNeedTlsAndCertificateOfServer() throws Exception {
        try (LineServer server = server(address, "right", LineServer.Limits.DEFAULT)) {
            try (LineConnection client = connect("right")) {
                assertThat(client.call("hello")).isEqualTo(Line.of("hello"));
            }
            assertThatThrownBy(() -> connect("elsewhere").call("hello"))
                    .as("another server's certificate; %d are connected", server.connectionCount())
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> new LineConnection(address).call("hello"))
                    .as("no encryption")
                    .isInstanceOf(Exception.class);
        }
    }

    @Test
    void certificateOfOtherHostIsRejected() throws Exception {
        try (LineServer server = server(address, "elsewhere", LineServer.Limits.DEFAULT)) {
            assertThatThrownBy(() -> connect("elsewhere").call("hello"))
                    .as("%d are connected", server.connectionCount())
                    .isInstanceOf(IOException.class);
        }
    }

    /** A TLS handshake needs the client, which may never answer. */
    @Test
    void silentClientDoesNotBlockOtherClients() throws Exception {
        try (LineServer server = server(address, "right", new LineServer.Limits(1, TIMEOUT, TIMEOUT));
                LineConnection first = connect("right")) {
            assertThat(first.call("hello")).isEqualTo(Line.of("hello"));
            try (Socket silent = new Socket(address.host(), address.port())) {
                assertThat(first.call("BYE")).isEqualTo(Line.of("BYE"));
                awaitConnection(server).close();
                assertThat(silent.isConnected()).isTrue();
            }
        }
    }

    /** Closing a TLS connection properly needs the client too, and the thread that is blocked in a write to it. */
    @Test
    void slowReaderDoesNotBlockOtherClients() throws Exception {
        try (LineServer server = server(address, "right", new LineServer.Limits(1, TIMEOUT, Duration.ofMillis(300)));
                LineConnection slowReader = connect("right")) {
            assertThat(slowReader.call("hello")).isEqualTo(Line.of("hello"));
            slowReader.send(Line.of("LONG").toBytes());
            awaitConnection(server).close();
        }
    }

    /** Waits until the server has room for its only connection, and opens it. */
    private LineConnection awaitConnection(LineServer server) throws IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            LineConnection connection = connect("right");
            try {
                if (!connection.call("hello").isError("503")) {
                    return connection;
                }
                assertThat(System.nanoTime() - end).as("still refused with 503").isNegative();
            } catch (IOException e) {
                assertThat(System.nanoTime() - end)
                        .as("still taken by %d: %s", server.connectionCount(), e)
                        .isNegative();
            }
            connection.close();
        }
    }

    @Test
    void unusableCertificateIsReported() {
        assertThatThrownBy(() -> TlsServerSockets.createServerSocketFactory(dir.resolve("right.p12"), "wrong"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the certificate in ");
    }
}
