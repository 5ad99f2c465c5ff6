package dev.regente.election.kubernetes;

import static dev.regente.support.Await.await;

import dev.regente.election.Election;
import dev.regente.support.KubeApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The API server that all tests of a process share, with the service account and the Role of the manual. */
final class TestCluster {
    static final Path HOME = Path.of(System.getProperty("regente.home", "../.."));

    private static KubeApiServer server;
    private static String token;

    private TestCluster() {}

    /** Starts the server at the first call. It stops when the process exits. */
    static synchronized KubeApiServer server() throws Exception {
        if (server == null) {
            Path target = Files.createDirectories(HOME.resolve("addons/kubernetes/target"));
            KubeApiServer started = KubeApiServer.start(Files.createTempDirectory(target, "api-server"));
            started.runKubectl(
                    "apply",
                    "-f",
                    HOME.resolve("docs/cluster/kubernetes-leases.yaml").toString());
            token = started.runKubectl("create", "token", "orders", "--duration=24h");
            server = started;
            // RBAC learns of a binding a moment later
            await(() -> {
                try {
                    return store().slots("any").read("job").isEmpty();
                } catch (IOException e) {
                    return false;
                }
            });
        }
        return server;
    }

    static String token() throws Exception {
        server();
        return token;
    }

    /** Returns a kubeconfig of the service account. */
    static Path kubeconfig(int port) throws Exception {
        return server().writeKubeconfig(newName(), port, "default", "token: " + token());
    }

    static KubernetesLeases store() throws Exception {
        return KubernetesLeases.fromKubeconfig(kubeconfig(server().port()));
    }

    static String newName() {
        return "test-" + UUID.randomUUID().toString().substring(0, 8);
    }

    static void deleteLease(String name) throws Exception {
        server().runKubectl("delete", "lease", name, "--wait=false", "--ignore-not-found");
    }

    static void awaitExplanation(Election election, String part) throws Exception {
        await(() -> election.explain().toString().contains(part));
    }
}
