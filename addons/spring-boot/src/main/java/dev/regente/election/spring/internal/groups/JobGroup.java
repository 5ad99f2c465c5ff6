package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A job group: the {@link LeaderOnly} methods and components (lifecycle beans and listeners) that share one election.
 * Before this node gives up that leadership gracefully, the group stops new work from starting and waits for running
 * work to end.
 */
public final class JobGroup {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** A wait that is shorter than this is not logged. */
    private static final Duration QUIET_WAIT = Duration.ofMillis(200);

    private final Supplier<@Nullable LeaderElection> election;
    private final Duration stopTimeout;
    private final RunningWork work = new RunningWork();
    private volatile boolean isUsed;

    public JobGroup(Supplier<@Nullable LeaderElection> election, Duration stopTimeout) {
        this.election = election;
        this.stopTimeout = stopTimeout;
    }

    /** Returns the group's election, or null while this node takes no part in it. */
    @Nullable
    public LeaderElection election() {
        return election.get();
    }

    public boolean isLeader() {
        LeaderElection now = election();
        return now != null && now.isLeader();
    }

    /** Returns whether this instance has a component or a scheduled job in this group. */
    boolean isUsed() {
        return isUsed;
    }

    public void markUsed() {
        isUsed = true;
    }

    public RunningWork runningWork() {
        return work;
    }

    /**
     * Prevents new work for the rest of the leadership {@code lead}, and waits for running work to end. The caller then
     * steps down.
     */
    public void drainBeforeStepDown(Lead lead) {
        work.pauseForRestOf(lead);
        awaitRunningWorkOrWarn(stopTimeout);
    }

    public void awaitRunningWorkOrWarn(Duration atMost) {
        List<String> names = awaitRunningWork(atMost);
        if (!names.isEmpty()) {
            LOG.error(
                    "giving up leadership after {} s although this work is still running: {}. Another node"
                            + " may start the same work. To wait longer, raise regente.stop-timeout",
                    stopTimeout.toSeconds(),
                    names);
        }
    }

    /** Waits until running work has ended. Returns the names of the work that is still running after {@code atMost}. */
    private List<String> awaitRunningWork(Duration atMost) {
        // Usually the running work is only a brief periodic check that finds no job due.
        work.awaitEnd(atMost.compareTo(QUIET_WAIT) < 0 ? atMost : QUIET_WAIT);
        List<String> names = work.runningWorkNames();
        if (!names.isEmpty()) {
            LOG.info(
                    "waiting up to {} s for this work to end before giving up leadership: {}",
                    atMost.toSeconds(),
                    names);
            work.awaitEnd(atMost);
            names = work.runningWorkNames();
        }
        return names;
    }

    /**
     * Transfers leadership gracefully, after the running work has ended. If the leader has opened no port, it cannot
     * contact a successor, so the transfer is refused before any work is stopped.
     *
     * @param target the node number of the next leader, or 0 to let the election choose
     */
    public CompletableFuture<HandOffResult> transferLeadership(Election real, int target) {
        if (real.isLeader() && real.port() == 0) {
            return CompletableFuture.completedFuture(new HandOffResult(
                    false,
                    null,
                    "nobody-to-hand-over-to: a transfer needs connections between the instances. Leave regente.open-port on,"
                            + " and with Kubernetes set regente.key; or shut this instance down"));
        }
        return drainAndTransfer(() -> real.handOff(target));
    }

    /**
     * Pauses new work, waits for running work to end, and then transfers leadership. Work may start again once the
     * election has answered.
     *
     * @param handOff asks the election for the transfer; not called if work is still running after the stop timeout
     * @return the answer of the election, or a refusal with the names of the work that is still running
     */
    public CompletableFuture<HandOffResult> drainAndTransfer(Supplier<CompletableFuture<HandOffResult>> handOff) {
        work.beginTransfer();
        CompletableFuture<HandOffResult> answer;
        try {
            List<String> names = awaitRunningWork(stopTimeout);
            answer = names.isEmpty()
                    ? handOff.get()
                    : CompletableFuture.completedFuture(new HandOffResult(
                            false,
                            null,
                            "this node stays the leader, because this work is still running after "
                                    + stopTimeout.toSeconds() + " s: " + names
                                    + ". Try again later, or set a longer regente.stop-timeout"));
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((result, failure) -> work.endTransfer());
    }
}
