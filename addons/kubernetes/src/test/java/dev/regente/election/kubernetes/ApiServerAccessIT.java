package dev.regente.election.kubernetes;

import static dev.regente.election.kubernetes.TestCluster.awaitExplanation;
import static dev.regente.election.kubernetes.TestCluster.server;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Safety;
import dev.regente.election.lease.LeaseStore.Session;
import dev.regente.kit.FaultProxy;
import dev.regente.support.KubeApiServer;
import dev.regente.support.Programs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of credentials against a real API server, and the words for what goes wrong. */
class ApiServerAccessIT {
    private final String cluster = TestCluster.newName();

    @TempDir
    Path directory;

    private Election election(KubernetesLeases store) {
        return Election.builder(cluster)
                .register(store)
                .safety(Safety.TOKENS)
                .lease(Duration.ofSeconds(3))
                .build();
    }

    private KubernetesLeases as(String user) throws Exception {
        return KubernetesLeases.fromKubeconfig(server().writeKubeconfig(cluster, server().port(), "default", user));
    }

    private void replaceToken(String token) throws Exception {
        Path next = Files.writeString(directory.resolve("next"), token + "\n");
        Files.move(next, directory.resolve("token"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void podFollowsItsRotatingTokenAndExplainsRefusals() throws Exception {
        Files.copy(server().directory().resolve("ca.crt"), directory.resolve("ca.crt"));
        Files.writeString(directory.resolve("namespace"), "default");
        replaceToken(TestCluster.token());
        Map<String, String> pod =
                Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "" + server().port());
        try (Election election = election(KubernetesLeases.createFromEnvironment(pod, directory, false))
                .start()) {
            await(election::isLeader);
            replaceToken("expired-token");
            awaitExplanation(election, "401 Unauthorized");
            assertThat(election.explain().toString()).doesNotContain("expired-token");
            server().runKubectl("create", "serviceaccount", cluster);
            replaceToken(server().runKubectl("create", "token", cluster));
            awaitExplanation(election, "needs a Role with get, create and update on leases in the namespace default");
            await(() -> !election.isLeader());
            replaceToken(server().runKubectl("create", "token", "orders"));
            await(election::isLeader);
        }
    }

    @Test
    void startWithoutARoleSaysWhatIsMissing() throws Exception {
        try (Election election =
                election(TestCluster.store().inNamespace("kube-public").startingDuringOutages())) {
            assertThatThrownBy(election::start)
                    .isInstanceOfSatisfying(
                            ElectionStartException.class,
                            e -> assertThat(e.isTemporary()).isTrue())
                    .hasMessageContainingAll("403 Forbidden", "system:serviceaccount:default:orders", "kube-public");
        }
    }

    @Test
    void silentServerIsExplainedAndTheElectionRecovers() throws Exception {
        try (FaultProxy proxy =
                        FaultProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), server().port()), 1);
                Election election = election(KubernetesLeases.fromKubeconfig(TestCluster.kubeconfig(proxy.port())))
                        .start()) {
            await(election::isLeader);
            proxy.cut();
            awaitExplanation(election, "timeout: https://127.0.0.1:" + proxy.port() + " did not answer");
            await(() -> !election.isLeader());
            proxy.heal();
            await(election::isLeader);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "rsa:2048, -traditional, RSA PRIVATE KEY",
        "ec -pkeyopt ec_paramgen_curve:P-256, -traditional, EC PRIVATE KEY",
        "ec -pkeyopt ec_paramgen_curve:P-384, -outform PEM, PRIVATE KEY"
    })
    void clientCertificateIsReadInEachForm(String algorithm, String form, String label) throws Exception {
        KubeApiServer server = server();
        server.runOpenssl("req -new -nodes -newkey " + algorithm
                + " -subj /CN=system:serviceaccount:default:orders -keyout new.key -out client.csr");
        server.runOpenssl("x509 -req -in client.csr -CA ca.crt -CAkey ca.key -set_serial 2 -days 1 -out client.crt");
        server.runOpenssl("pkey -in new.key -out client.key " + form);
        Path key = server.directory().resolve("client.key");
        assertThat(key).content().startsWith("-----BEGIN " + label);
        String user = "client-certificate: client.crt, client-key-data: "
                + Base64.getEncoder().encodeToString(Files.readAllBytes(key));
        assertThat(as(user).open(cluster).candidates()).isEmpty();
    }

    @Test
    void renewedTokenInAKubeconfigIsRead() throws Exception {
        Path config = server().writeKubeconfig(cluster, server().port(), "default", "token: expired-token");
        Session session = KubernetesLeases.fromKubeconfig(config).open(cluster);
        assertThatThrownBy(session::candidates).hasMessageContainingAll("401 Unauthorized", "no restart is needed");
        Files.writeString(config, Files.readString(config).replace("expired-token", TestCluster.token()));
        assertThat(session.candidates()).isEmpty();
    }

    @Test
    void renewedCertificateInAKubeconfigIsRead() throws Exception {
        KubeApiServer server = server();
        server.runOpenssl("req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256"
                + " -subj /CN=system:serviceaccount:default:orders -keyout inline.key -out inline.csr");
        String sign = "x509 -req -in inline.csr -CA ca.crt -CAkey ca.key";
        server.runOpenssl(sign + " -set_serial 4 -days 0 -out expired.crt");
        server.runOpenssl(sign + " -set_serial 5 -days 1 -out renewed.crt");
        String expired = encode("expired.crt");
        Path config = server.writeKubeconfig(
                cluster, server.port(), "default", "client-key: inline.key, client-certificate-data: " + expired);
        Session session = KubernetesLeases.fromKubeconfig(config).open(cluster);
        await(() -> catchThrowable(session::candidates) != null);

        Files.writeString(config, Files.readString(config).replace(expired, encode("renewed.crt")));
        assertThatThrownBy(session::candidates).hasMessageContaining("401 Unauthorized");
        assertThat(session.candidates()).isEmpty();
    }

    private static String encode(String file) throws Exception {
        return Base64.getEncoder()
                .encodeToString(Files.readAllBytes(server().directory().resolve(file)));
    }

    @Test
    void execPluginRunsAgainOnlyAfterARefusal() throws Exception {
        Path shell = Programs.require("sh", "a POSIX shell");
        Path plugin = Files.writeString(directory.resolve("plugin"), """
                [ -e "$0.runs" ] || TOKEN=expired
                echo "$KUBERNETES_EXEC_INFO" >>"$0.runs"
                echo '{"status":{"token":"'"$TOKEN"'","expirationTimestamp":"2999-01-01T00:00:00Z"}}'
                """);
        KubernetesLeases store = as(
                "exec: { apiVersion: client.authentication.k8s.io/v1, command: %s, args: [%s], env: [{ name: TOKEN, value: %s }] }"
                        .formatted(shell, plugin, TestCluster.token()));
        assertThat(store.open(cluster).read("election").holder()).isZero();
        assertThat(Files.readAllLines(directory.resolve("plugin.runs")))
                .hasSize(2)
                .allMatch(request -> request.contains("\"interactive\":false"));
    }

    @Test
    void changedCertificatesAreReadWithoutARestart() throws Exception {
        KubeApiServer server = server();
        Path files = server.directory();
        server.runOpenssl("req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -days 1 -subj /CN=other"
                + " -keyout rotating.key -out rotating.crt");
        Path trusted = Files.copy(files.resolve("rotating.crt"), files.resolve("trusted.crt"));
        Path config = server.writeKubeconfig(
                cluster, server.port(), "default", "client-certificate: rotating.crt, client-key: rotating.key");
        Files.writeString(config, Files.readString(config).replace("ca.crt", "trusted.crt"));
        Session session = KubernetesLeases.fromKubeconfig(config).open(cluster);
        assertThatThrownBy(session::candidates).hasMessageContaining("SSLHandshakeException");

        Files.writeString(trusted, "");
        assertThatThrownBy(session::candidates).hasMessageContaining("the earlier certificates are still in use");
        Files.write(trusted, Files.readAllBytes(files.resolve("ca.crt")));
        assertThatThrownBy(session::candidates).hasMessageNotContaining("SSLHandshakeException");

        server.runOpenssl("req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256"
                + " -subj /CN=system:serviceaccount:default:orders -keyout rotating.key -out rotating.csr");
        server.runOpenssl(
                "x509 -req -in rotating.csr -CA ca.crt -CAkey ca.key -set_serial 3 -days 1 -out rotating.crt");
        assertThat(session.candidates()).isEmpty();
        Files.delete(trusted);
        assertThat(session.candidates()).as("in the middle of a rotation").isEmpty();
    }

    @Test
    void serverOfAnotherAuthorityIsRefused() throws Exception {
        Path file = TestCluster.kubeconfig(server().port());
        Files.writeString(file, Files.readString(file).replace(", certificate-authority: ca.crt", ""));
        assertThatThrownBy(() ->
                        KubernetesLeases.fromKubeconfig(file).open(cluster).candidates())
                .hasMessageContaining("SSLHandshakeException");
    }
}
