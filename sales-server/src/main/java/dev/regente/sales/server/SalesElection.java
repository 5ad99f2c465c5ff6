package dev.regente.sales.server;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Preemption;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.log.AbstractSalesLog;
import dev.regente.sales.log.ReplicaWiring;
import dev.regente.sales.log.ReplicatedLog;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * How the sales server embeds the election library: it builds the election from the command line, attaches the sales log,
 * starts the election, and transfers the leadership before it stops. {@link ReplicaWiring} translates between the election
 * and the log, and {@code docs/sales/election.md} follows both through a failover.
 */
final class SalesElection implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(SalesElection.class);
    private static final Duration MIN_STABLE_TIME = Duration.ofSeconds(3);
    private static final Duration ELIGIBILITY_INTERVAL = Duration.ofMillis(250);
    private static final Duration ELIGIBILITY_TIMEOUT = Duration.ofSeconds(5);
    private static final long TRANSFER_SECONDS = 3;

    private final AbstractSalesLog log;
    private final Election election;

    /**
     * Builds the election with the log attached, so that both use the same connections and data directory.
     *
     * @param builder the result of {@link #createBuilder}, to which the caller may have added a trace or an attachment
     * @param ownHttp the address at which the other servers reach this one's HTTP API
     * @param listener gets each event before the log does, on the election's listener thread
     */
    SalesElection(ElectionBuilder builder, AbstractSalesLog log, URI ownHttp, Consumer<ElectionEvent> listener) {
        this.log = log;
        if (log instanceof ReplicatedLog replicated) {
            builder.attach(replicated.replica())
                    .asksBeforeHandOff() // the successor must first have all sales
                    .eligibleWhen(replicated::checkEligibility, ELIGIBILITY_INTERVAL, ELIGIBILITY_TIMEOUT)
                    .protectsWritesOf(ReplicaWiring.NAME);
        }
        election = builder.attach(log.createContact(ownHttp))
                .listener(event -> {
                    listener.accept(event);
                    log.onElectionEvent(event);
                })
                .build();
        log.connectToElection(election);
    }

    /**
     * Returns a builder for a server's election, without the log. If the data directory was restored from a backup and
     * {@code --peers} is outdated, the builder uses the member list of the backup.
     */
    static ElectionBuilder createBuilder(NodeSettings settings) {
        Optional<BackupMembership> backup = BackupMembership.readRestoredFile(settings.data);
        if (backup.isEmpty()) {
            return createBuilder(settings, settings.peers);
        }
        boolean isOutdated = backup.get().overridesPeers(createConfigFromOptions(settings));
        return createBuilder(settings, isOutdated ? backup.get().peers() : settings.peers)
                .restored();
    }

    /** Returns the configuration that the options alone give, whatever a restored backup says. */
    static ElectionConfig createConfigFromOptions(NodeSettings settings) {
        return createBuilder(settings, settings.peers).build().config();
    }

    private static ElectionBuilder createBuilder(NodeSettings settings, String peers) {
        ElectionBuilder builder = describeNode(settings, peers).preemption(choosePreemption(settings));
        settings.memberRights.describe(builder);
        return builder;
    }

    /** Returns a builder with the settings that a server shares with the command that replaces its disk. */
    static ElectionBuilder describeNode(NodeSettings settings, String peers) {
        ElectionBuilder builder = Election.builder(settings.cluster)
                .node(settings.id)
                .peers(peers) // all servers, this one included
                .safety(settings.safety) // TOKENS by default
                .algorithm(settings.algorithm) // BULLY by default, or RING
                .data(settings.data) // the directory for its votes and its log
                .clockTolerance(settings.clockTolerance)
                .adminCommand("regente server");
        settings.timing.describe(builder);
        settings.security.describe(builder);
        if (settings.bind != null) {
            builder.bind(settings.bind);
        }
        return builder;
    }

    /**
     * Returns when the principal takes the leadership back. By default it does so once it has been stable for 3 seconds,
     * or for twice the timeout or the lease if that is longer.
     */
    private static Preemption choosePreemption(NodeSettings settings) {
        if (settings.preemption != null) {
            return settings.preemption;
        }
        return Preemption.afterStable(Collections.max(List.of(
                MIN_STABLE_TIME,
                settings.timing.timeout().multipliedBy(2),
                settings.timing.lease().multipliedBy(2))));
    }

    /** Returns the election, which may not have started yet. */
    Election election() {
        return election;
    }

    /** Joins the cluster, without waiting for a leader. */
    void start() throws ElectionStartException {
        election.start();
        log.onElectionStarted();
    }

    /** Lets another server take over if this one coordinates, which keeps the pause of the sales short. Blocks for up to 3 s. */
    void transferLeadership() {
        if (!log.isServing()) {
            return;
        }
        try {
            election.handOff().get(TRANSFER_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            LOG.info("No node took over leadership within {} s. Shutting down anyway", TRANSFER_SECONDS);
        } catch (ExecutionException e) {
            LOG.info("Could not transfer leadership ({}). Shutting down anyway", e.getMessage());
        }
    }

    /** Leaves the cluster. The caller closes the log afterwards. */
    @Override
    public void close() {
        election.close();
    }
}
