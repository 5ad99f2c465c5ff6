package dev.regente.bench.election;

import dev.regente.bench.tool.MarkdownReport;
import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.net.CredentialException;
import dev.regente.election.net.SharedKeyFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Runs the failover benchmark ({@link LeaseStoreFailoverBench}) for elections in which a Kubernetes Lease object grants
 * the leadership. It uses the API server that {@code KUBECONFIG} names.
 */
final class KubernetesFailoverBench {
    private KubernetesFailoverBench() {}

    /**
     * Measures Regente and the selected other libraries one after the other. Each of them uses Lease objects with new
     * names. Returns whether all trials (measured failovers) of Regente passed.
     */
    static boolean measure(LeaseStoreFailoverBench failover, MarkdownReport report, Path directory)
            throws IOException, InterruptedException {
        if (System.getenv().getOrDefault("KUBECONFIG", "").isEmpty()) {
            throw new IllegalArgumentException(
                    "--kubernetes needs the environment variable KUBECONFIG: set it to the kubeconfig of a test cluster");
        }
        String leases = KubernetesLeases.fromEnvironment().toString();
        Path key = Files.createDirectories(directory).resolve("cluster.key");
        try {
            new SharedKeyFile(key).create();
        } catch (CredentialException e) {
            throw new IOException(e.getMessage(), e);
        }
        String name = "bench-" + UUID.randomUUID().toString().substring(0, 8);
        List<LeaseStoreFailoverBench.Variant> variants = List.of(
                new LeaseStoreFailoverBench.Variant("", EmbeddedNode.KUBERNETES + key, name + "-peers"),
                new LeaseStoreFailoverBench.Variant(", without peers", EmbeddedNode.KUBERNETES, name));
        try (OtherLibraries others =
                new OtherLibraries(failover.programs(), failover.libraries(), EmbeddedNode.KUBERNETES + name)) {
            return failover.measure(
                    report,
                    "Failover on Kubernetes Leases",
                    "requests",
                    "*Requests* is the number of Lease requests in a minute without failures. It comes from the API"
                            + " server's metrics, and includes the few requests that the server makes itself. The run does"
                            + " not delete the Leases " + name + "-* that it creates among " + leases
                            + ".",
                    variants,
                    others,
                    KubernetesFailoverBench::countRequests);
        }
    }

    private static long countRequests() {
        ProcessBuilder kubectl = new ProcessBuilder("kubectl", "get", "--raw", "/metrics")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try (BufferedReader metrics = kubectl.start().inputReader(StandardCharsets.UTF_8)) {
            return metrics.lines()
                    .filter(line -> line.startsWith("apiserver_request_total{") && line.contains("resource=\"leases\""))
                    .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .reduce(Long::sum)
                    .orElseThrow(() -> new IOException("kubectl get --raw /metrics shows no requests for Leases, so the"
                            + " benchmark cannot count them"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
