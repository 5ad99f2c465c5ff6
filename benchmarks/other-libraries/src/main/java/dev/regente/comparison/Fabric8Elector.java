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
 * A candidate in fabric8's leader election. The lease duration, renew deadline and retry period have Kubernetes'
 * default ratio, 15:10:2.
 */
public final class Fabric8Elector {
    private Fabric8Elector() {}

    /**
     * Runs the candidate. It takes the arguments of {@link Peer}, followed by {@code kubernetes:NAME} and the lease in
     * milliseconds.
     */
    public static void main(String[] args) throws Exception {
        Peer self = Peer.of(args);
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
        Peer.run(() -> running.cancel(true));
    }
}
