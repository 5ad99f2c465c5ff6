package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseStore.Session;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong files, and answers that a healthy API server does not give on request. Needs no installed program. */
class KubeconfigIT {
    private static final String CONFIG = """
            clusters: [{ name: c, cluster: { server: "https://127.0.0.1:1" } }]
            users: [{ name: u, user: { token: s3cret } }]
            contexts: [{ name: x, context: { cluster: c, user: u, namespace: shop } }]
            current-context: x
            """;

    @TempDir
    Path directory;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            current-context: x | '' | has no current-context
            current-context: x | current-context: y | has no context 'y'
            user: u, | user: v, | has no user 'v'
            s3cret } | s3cret ] | is not YAML in line 2
            https://127.0.0.1:1 | ftp://u:s3cret@127.0.0.1 | setting 'server' is not a URL
            server: | insecure-skip-tls-verify: true, server: | has insecure-skip-tls-verify
            server: | certificate-authority: missing.crt, server: | missing.crt does not exist
            server: | certificate-authority-data: czNjcmV0, server: | a certificate or its key cannot be used
            token: s3cret | auth-provider: { name: oidc } | has auth-provider
            namespace: shop | namespace: ../shop | is not a namespace
            """)
    void wrongFileIsRefusedWithItsCauseAndWithoutItsSecret(String right, String wrong, String message)
            throws IOException {
        Path file = write("config", CONFIG.replace(right, wrong));
        assertThatThrownBy(() -> KubernetesLeases.fromKubeconfig(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            current-context: x | current-context: y |
            127.0.0.1:1 | 127.0.0.1:1/ |
            127.0.0.1:1 | 127.0.0.1:2 | now has another server, user or kind of credentials
            ' u,' | ' v,' | now has another server, user or kind of credentials
            token: | tokenFile: | now has another server, user or kind of credentials
            name: x | name: y | has no context 'x'
            n3w } | n3w ] | is not YAML in line 2
            """)
    void refusedTokenIsReadAgainOnlyForTheSameServerAndUser(String before, String after, String problem)
            throws IOException {
        ApiServerAccess.Tokens tokens =
                Kubeconfig.read(List.of(write("config", CONFIG)), Map.of()).tokens();
        String renewed = CONFIG.replace("s3cret", "n3w");
        write("config", renewed.replace(before, after));
        assertThat(tokens.get(false)).isEqualTo("s3cret");
        if (problem != null) {
            assertThatThrownBy(() -> tokens.get(true))
                    .hasMessageContainingAll("401 Unauthorized", problem)
                    .hasMessageNotContainingAny("s3cret", "n3w");
            assertThat(tokens.get(false)).isEqualTo("s3cret");
            write("config", renewed);
        }
        assertThat(tokens.get(true)).isEqualTo("n3w");
        assertThat(tokens.get(false)).isEqualTo("n3w");
    }

    @Test
    void wrongAddressIsRefusedAtOnce() throws IOException {
        KubernetesLeases store = KubernetesLeases.fromKubeconfig(write("config", CONFIG));
        assertThat(store.reachableAt("[::1]:7101").settings().address()).isEqualTo("[::1]:7101");
        assertThatThrownBy(() -> store.reachableAt("pod")).hasMessageContaining("is not an address");
    }

    @Test
    void firstFileOfKubeconfigDecidesAndAPodComesFirstOnlyInCluster() throws IOException {
        Path first = write("first", "contexts: [{ name: x, context: { cluster: c, namespace: mine } }]");
        String files = String.join(
                File.pathSeparator,
                directory.resolve("missing").toString(),
                first.toString(),
                write("second", CONFIG).toString());
        assertThat(KubernetesLeases.createFromEnvironment(Map.of("KUBECONFIG", files), directory, false))
                .hasToString("the Leases of the namespace mine");

        Map<String, String> pod = Map.of("KUBECONFIG", files, "KUBERNETES_SERVICE_HOST", "127.0.0.1");
        assertThat(KubernetesLeases.createFromEnvironment(pod, directory, true))
                .hasToString("the Leases of the namespace mine");
        assertThatThrownBy(() -> KubernetesLeases.createFromEnvironment(pod, directory, false))
                .hasMessageContaining("automountServiceAccountToken");
        assertThatThrownBy(() -> KubernetesLeases.createFromEnvironment(Map.of(), directory, true))
                .hasMessageContaining("set KUBECONFIG");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | {} | 429 Too Many Requests | 1
            409 | {} | 409 Conflict: the Lease shop/orders.regente.state changed 64 times | 128
            500 | {"message":"etcdserver: leader changed"} | status 500 for create of the Lease shop/orders.regente.state: etcdserver | 2
            403 | {"message":"is forbidden: exceeded quota: q"} | exceeded quota: q; raise that ResourceQuota | 2
            403 | {"message":"admission webhook denied the request"} | 403 Forbidden: admission webhook denied the request | 2
            201 | <html> | the response is not from a Kubernetes API server | 2
            """)
    void failedWriteHasItsWords(int status, String body, String message, int writesOfTwoCalls) throws IOException {
        List<String> writes = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.getResponseHeaders().add("Connection", "close");
                if (exchange.getRequestMethod().equals("GET")) {
                    exchange.sendResponseHeaders(404, -1);
                    return;
                }
                writes.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                exchange.getResponseHeaders().add("Retry-After", "10");
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        try {
            Path file = write(
                    "config",
                    CONFIG.replace(
                            "https://127.0.0.1:1",
                            "http://127.0.0.1:" + server.getAddress().getPort()));
            Session session = KubernetesLeases.fromKubeconfig(file).open("orders");
            Candidate self = new Candidate(1, 1, null, 1, "", "");
            assertThatThrownBy(() -> session.join(self)).hasMessageContaining(message);
            assertThatThrownBy(() -> session.join(self))
                    .hasMessageContaining(message)
                    .hasMessageNotContaining("Role");
            assertThat(writes)
                    .as("no token in plaintext")
                    .hasSize(writesOfTwoCalls)
                    .containsOnly("null");
        } finally {
            server.stop(0);
        }
    }
}
