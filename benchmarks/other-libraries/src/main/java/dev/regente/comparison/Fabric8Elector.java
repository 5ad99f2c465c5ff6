package dev.regente.comparison;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A benchmark node that takes part in the leader election of fabric8, a Java client for Kubernetes. The lease duration,
 * the renew deadline and the retry period are in the ratio 15:10:2, as in Kubernetes' default settings.
 */
public final class Fabric8Elector {
    private Fabric8Elector() {}

    /**
     * Runs the candidate. It takes the arguments of {@link BenchmarkNode}, followed by {@code kubernetes:NAME} and the lease in
     * milliseconds.
     */
    public static void main(String[] args) throws Exception {
        BenchmarkNode self = BenchmarkNode.of(args);
        String name = args[5].substring(args[5].indexOf(':') + 1) + "-fabric8";
        Duration lease = Duration.ofMillis(Long.parseLong(args[6]));
        KubernetesClient client = new KubernetesClientBuilder().build();
        // Each process gets a new identity, just as a new pod gets a new name.
        LeaseLock lock =
                new LeaseLock(client.getNamespace(), name, UUID.randomUUID().toString());
        CompletableFuture<?> running = client.leaderElector()
                .withConfig(new LeaderElectionConfigBuilder()
                        .withName(name)
                        .withLock(lock)
                        .withLeaseDuration(lease)
                        .withRenewDeadline(lease.multipliedBy(10).dividedBy(15))
                        .withRetryPeriod(lease.multipliedBy(2).dividedBy(15))
                        .withReleaseOnCancel(true)
                        .withLeaderCallbacks(
                                new LeaderCallbacks(self::reportElected, self::reportRevoked, leader -> {}))
                        .build())
                .build()
                .start();
        self.reportJoined();
        BenchmarkNode.blockUntilExit(() -> running.cancel(true));
    }
}
