package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.observe.QueuedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link LeaderOnly} work that has one leader. Before this node gives up that leadership, none begins, and what runs ends. */
final class JobGroup {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** Work that ends in this time is not worth a line in the log. */
    private static final Duration SHORT = Duration.ofMillis(200);

    private final Supplier<@Nullable LeaderElection> election;
    private final Duration stopTimeout;
    private final RunningWork work = new RunningWork();
    private volatile boolean isUsed;

    JobGroup(Supplier<@Nullable LeaderElection> election, Duration stopTimeout) {
        this.election = election;
        this.stopTimeout = stopTimeout;
    }

    /** Returns null while this node takes no part in the election. */
    @Nullable
    LeaderElection election() {
        return election.get();
    }

    boolean leads() {
        LeaderElection now = election();
        return now != null && now.isLeader();
    }

    /** Whether this instance has a component or a scheduled job in this group. */
    boolean isUsed() {
        return isUsed;
    }

    void markUsed() {
        isUsed = true;
    }

    RunningWork work() {
        return work;
    }

    /** Blocks until running work has ended, and lets none begin in this leadership, which this node then gives up. */
    void endWith(Lead lead) {
        work.endWith(lead);
        awaitEndOrWarn(stopTimeout);
    }

    void awaitEndOrWarn(Duration atMost) {
        List<String> names = awaitEnd(atMost);
        if (!names.isEmpty()) {
            LOG.error(
                    "gives up the lead after {} s although this still runs, and another node may begin the same: {}."
                            + " regente.stop-timeout sets a longer time",
                    stopTimeout.toSeconds(),
                    names);
        }
    }

    /** Waits until running work has ended. Returns the names of what still runs. */
    private List<String> awaitEnd(Duration atMost) {
        // most work that runs is a job that finds no slot to run
        work.awaitEnd(atMost.compareTo(SHORT) < 0 ? atMost : SHORT);
        List<String> names = work.names();
        if (!names.isEmpty()) {
            LOG.info("keeps the lead until this has ended, for at most {} s: {}", atMost.toSeconds(), names);
            work.awaitEnd(atMost);
            names = work.names();
        }
        return names;
    }

    /** Transfers the leadership gracefully. A leader without a port has no successor, and refuses before any work stops. */
    CompletableFuture<HandOffResult> transfer(Election real, int target) {
        if (real.isLeader() && real.port() == 0) {
            return CompletableFuture.completedFuture(new HandOffResult(
                    false,
                    null,
                    "nobody-to-hand-over-to: a transfer needs connections between the instances. Leave regente.open-port on,"
                            + " and with Kubernetes set regente.key; or shut this instance down"));
        }
        return handOver(() -> real.handOff(target));
    }

    /**
     * Lets no work begin, blocks until running work has ended, and then transfers the leadership. Work may begin again when the election
     * has answered.
     *
     * @param handOff asks the election; not called if work still runs after the time of a stop
     * @return the answer of the election, or a refusal with the names of the work that runs
     */
    CompletableFuture<HandOffResult> handOver(Supplier<CompletableFuture<HandOffResult>> handOff) {
        work.beginHandOver();
        CompletableFuture<HandOffResult> answer;
        try {
            List<String> names = awaitEnd(stopTimeout);
            answer = names.isEmpty()
                    ? handOff.get()
                    : CompletableFuture.completedFuture(new HandOffResult(
                            false,
                            null,
                            "this node keeps the lead, because this still runs after " + stopTimeout.toSeconds()
                                    + " s: " + names + ". Try again later, or set a longer regente.stop-timeout"));
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((result, failure) -> work.endHandOver());
    }
}
