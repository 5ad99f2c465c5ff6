package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.sale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.tls.ServerTls;
import dev.regente.sales.http.HttpFixture.Answer;
import dev.regente.sales.http.routing.RequestForwarder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests, forwarding and events over TLS, and the messages about invalid certificates. */
class HttpsIT {
    /** Shared by the tests that do not change it, because keytool is slow. */
    private static CertificateFiles files;

    @TempDir
    Path dir;

    @BeforeAll
    static void certificate(@TempDir Path directory) throws Exception {
        files = new CertificateFiles(directory, "node", "ip:127.0.0.1");
    }

    private static HttpSettings web(ServerTls.Source source) {
        return HttpFixture.settings(Optional.of(source), HttpFixture.UNLIMITED);
    }

    private static HttpClient clientTrusting(CertificateFiles files) throws Exception {
        return HttpFixture.clientBuilder().sslContext(files.trustingContext()).build();
    }

    private HttpFixture node(String name, CertificateFiles files) throws Exception {
        return new HttpFixture(Files.createDirectories(dir.resolve(name)), web(files.source()), clientTrusting(files));
    }

    @Test
    void salesAreRecordedForwardedAndRedirectedOverTls() throws Exception {
        try (HttpFixture coordinator = node("n1", files);
                HttpFixture follower = node("n2", files)) {
            follower.log.follow(coordinator.uri("/"));
            String ana = coordinator.logIn(ANA);
            assertThat(follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"))
                            .status())
                    .isEqualTo(201);
            Answer redirect = follower.post("/api/sales", ana, sale("b", "martins-1", "1"));
            assertThat(redirect.status()).isEqualTo(307);
            assertThat(redirect.response().headers().firstValue("Location").orElse(""))
                    .startsWith("https://127.0.0.1:");
            HttpResponse<java.io.InputStream> events = coordinator.client.send(
                    HttpRequest.newBuilder(coordinator.uri("/api/events")).build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            try (var in = events.body()) {
                assertThat(new String(in.readNBytes(6), java.nio.charset.StandardCharsets.UTF_8))
                        .isEqualTo("retry:");
            }
            assertThat(coordinator
                            .client
                            .send(
                                    HttpRequest.newBuilder(coordinator.uri("/metrics"))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("regente_https_certificate_expiry_seconds");
        }
    }

    @Test
    void saleIsForwardedAlthoughTheHandshakeTakesOverASecond() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (HttpFixture coordinator = node("n1", files);
                HttpFixture follower = node("n2", files);
                ServerSocket slowLink = new ServerSocket(0, 1, loopback)) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                try (Socket near = slowLink.accept();
                        Socket far = new Socket(loopback, coordinator.uri("/").getPort())) {
                    Thread.sleep(1100);
                    Thread.ofVirtual()
                            .start(new FutureTask<>(() -> near.getInputStream().transferTo(far.getOutputStream())));
                    return far.getInputStream().transferTo(near.getOutputStream());
                }
            }));
            follower.log.follow(URI.create("https://127.0.0.1:" + slowLink.getLocalPort()));

            Answer answer =
                    follower.post("/api/sales?forward=true", coordinator.logIn(ANA), sale("a", "martins-1", "1"));

            assertThat(answer.status()).isEqualTo(201);
        }
    }

    /** The nodes have no certificates, and those of the proxies in front of them are from a private authority. */
    @Test
    void nodeBehindProxyForwardsToCoordinatorOverTls() throws Exception {
        HttpSettings plain = new HttpSettings(
                "127.0.0.1",
                0,
                "127.0.0.1",
                Optional.empty(),
                Optional.of(ServerTls.trusting(files.certificate())),
                HttpFixture.UNLIMITED,
                List.of(),
                false,
                HttpFixture.MAX_HOLD);
        try (HttpFixture coordinator = node("n1", files);
                HttpFixture follower = new HttpFixture(Files.createDirectories(dir.resolve("n2")), plain)) {
            follower.log.follow(coordinator.uri("/"));
            String ana = coordinator.logIn(ANA);
            assertThat(follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"))
                            .status())
                    .isEqualTo(201);
        }
    }

    @Test
    void pkcs12CertificateWorksWithTls12And13() throws Exception {
        HttpSettings web = web(new ServerTls.Source(files.store(), null, files.password(), files.certificate()));
        try (HttpFixture node = new HttpFixture(dir, web, clientTrusting(files))) {
            node.logIn(ANA);
            for (String version : new String[] {"TLSv1.3", "TLSv1.2"}) {
                assertThat(handshake(node, files.trustingContext(), version)).isEqualTo(version);
            }
        }
    }

    private static String handshake(HttpFixture node, SSLContext context, String version) throws Exception {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket("127.0.0.1", node.uri("/").getPort())) {
            socket.setEnabledProtocols(new String[] {version});
            socket.startHandshake();
            return socket.getSession().getProtocol();
        }
    }

    @Test
    void plainHttpRequestIsRejectedWithReason() throws Exception {
        try (HttpFixture node = node("n1", files)) {
            HttpResponse<String> answer = node.client.send(
                    HttpRequest.newBuilder(URI.create(
                                    node.uri("/api/cluster").toString().replace("https:", "http:")))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains("needs-https").contains("not-done");
        }
    }

    @Test
    void renewedCertificateIsUsedWithoutRestartAndInvalidOneIsNot() throws Exception {
        CertificateFiles own = new CertificateFiles(dir, "node", "ip:127.0.0.1");
        CertificateFiles next = new CertificateFiles(dir, "next", "ip:127.0.0.1");
        try (HttpFixture node = node("n1", own)) {
            HttpClient old = node.client;
            HttpClient renewed = clientTrusting(next);
            HttpRequest request =
                    HttpRequest.newBuilder(node.uri("/api/cluster")).build();
            assertThatThrownBy(() -> renewed.send(request, HttpResponse.BodyHandlers.ofString()))
                    .isInstanceOf(SSLHandshakeException.class);
            Files.writeString(own.certificate(), "no certificate");
            // long enough for two checks of the files, so that the invalid one was read
            Thread.sleep(4_500);
            assertThat(status(own, old, request)).isEqualTo(200);
            Files.move(next.key(), own.key(), StandardCopyOption.REPLACE_EXISTING);
            Files.copy(next.certificate(), own.certificate(), StandardCopyOption.REPLACE_EXISTING);
            long end = System.nanoTime() + 300_000_000_000L;
            int status = 0;
            while (status != 200 && System.nanoTime() < end) {
                Thread.sleep(100);
                try {
                    status = renewed.send(request, HttpResponse.BodyHandlers.ofString())
                            .statusCode();
                } catch (SSLHandshakeException e) {
                    // not yet
                    status = 0;
                }
            }
            assertThat(status).isEqualTo(200);
        }
    }

    private static int status(CertificateFiles files, HttpClient client, HttpRequest request) throws Exception {
        assertThat(files.key()).exists();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
    }

    @Test
    void certificateThatClientsWouldRejectIsReportedAtStart() throws Exception {
        CertificateFiles right = new CertificateFiles(dir, "right", "ip:127.0.0.1");
        CertificateFiles elsewhere = new CertificateFiles(dir, "elsewhere", "dns:sales.example");
        assertRefused(elsewhere.source(), "it is not valid for 127.0.0.1", "IP:127.0.0.1");
        assertRefused(
                new ServerTls.Source(right.certificate(), right.key(), null, elsewhere.certificate()),
                "its authority is not in");
        assertRefused(
                new ServerTls.Source(right.certificate(), elsewhere.key(), null, right.certificate()),
                "does not belong to the certificate");
        assertRefused(
                new ServerTls.Source(dir.resolve("none.pem"), right.key(), null, null), "none.pem does not exist");
        CertificateFiles old = new CertificateFiles(dir, "old", "ip:127.0.0.1", "-startdate", "-10d", "-validity", "5");
        assertRefused(old.source(), "has expired");
        if (Files.getFileStore(dir).supportsFileAttributeView("posix")) {
            Files.setPosixFilePermissions(
                    right.key(), java.nio.file.attribute.PosixFilePermissions.fromString("rw-r--r--"));
            assertRefused(right.source(), "open to other users", "chmod 600");
        }
    }

    private static void assertRefused(ServerTls.Source source, String... words) {
        assertThatThrownBy(() -> ServerTls.read(source, "127.0.0.1"))
                .isInstanceOf(IllegalArgumentException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains(words).doesNotContain("\n"));
    }

    @Test
    void plainHttpToOtherMachineIsDetected() {
        assertThat(RequestForwarder.isUnencryptedRemote(URI.create("http://192.0.2.1:8101")))
                .isTrue();
        assertThat(RequestForwarder.isUnencryptedRemote(URI.create("https://192.0.2.1:8101")))
                .isFalse();
        assertThat(RequestForwarder.isUnencryptedRemote(URI.create("http://127.0.0.1:8101")))
                .isFalse();
    }
}
