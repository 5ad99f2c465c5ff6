package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.LeaderElection;
import dev.regente.election.PausableWork;
import dev.regente.election.Safety;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A job group: the {@link LeaderOnly} methods and components (lifecycle beans and listeners) that share one election.
 * Before this node gives up that leadership gracefully, the group stops new work from starting and waits for running
 * work to end.
 */
public final class JobGroup implements PausableWork {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** A wait that is shorter than this is not logged. */
    private static final Duration QUIET_WAIT = Duration.ofMillis(200);

    private final Supplier<@Nullable LeaderElection> election;
    private final Duration stopTimeout;
    private final RunningWork work = new RunningWork();
    private volatile boolean isUsed;
    /** Kept because a method may still be called while beans are destroyed, when no bean may be looked up. */
    private volatile @Nullable LeaderElection connected;

    public JobGroup(Supplier<@Nullable LeaderElection> election, Duration stopTimeout) {
        this.election = election;
        this.stopTimeout = stopTimeout;
    }

    /** Returns the group's election, or null while this node takes no part in it. */
    @Nullable
    public LeaderElection election() {
        return connected != null ? connected : election.get();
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

    /** Makes the election wait for this group's work before it gives up the leadership. */
    public void connectToElection() {
        connected = election.get();
        // config() returns null if the election is a mock.
        if (election() instanceof Election real
                && real.config() != null
                && real.config().safety() != Safety.CLASSIC) {
            real.control().waitFor(this);
        }
    }

    @Override
    public void pause() {
        work.beginTransfer();
    }

    @Override
    public Optional<String> awaitEnd(Thread requester, BooleanSupplier leads) {
        List<String> names = awaitRunningWork(stopTimeout, requester, leads);
        if (names.isEmpty() || !leads.getAsBoolean()) {
            return Optional.empty();
        }
        work.markOverdue(requester);
        return Optional.of("this work is still running after " + stopTimeout.toSeconds() + " s: " + names
                + ". To wait longer, raise regente.stop-timeout");
    }

    @Override
    public boolean watchOverdueWork(Runnable onEnd) {
        return work.watchOverdueWork(onEnd);
    }

    @Override
    public void resume() {
        work.endTransfer();
    }

    /** Waits for running work with or without the leadership, because the beans that it uses are about to stop. */
    public void awaitBeforeShutdown(Duration atMost) {
        List<String> names = awaitRunningWork(atMost, Thread.currentThread(), () -> true);
        work.abandon();
        if (!names.isEmpty()) {
            LOG.error(
                    "giving up leadership after {} s although this work is still running: {}. Another node"
                            + " may start the same work. To wait longer, raise regente.stop-timeout",
                    stopTimeout.toSeconds(),
                    names);
        }
    }

    /** Waits until running work has ended. Returns the names of the work that is still running after {@code atMost}. */
    private List<String> awaitRunningWork(Duration atMost, Thread requester, BooleanSupplier isNeeded) {
        // Usually the running work is only a brief periodic check that finds no job due.
        work.awaitEnd(atMost.compareTo(QUIET_WAIT) < 0 ? atMost : QUIET_WAIT, requester, isNeeded);
        List<String> names = work.runningWorkNames(requester);
        if (!names.isEmpty() && isNeeded.getAsBoolean()) {
            LOG.info("waiting up to {} s for this leader-only work to end: {}", atMost.toSeconds(), names);
            work.awaitEnd(atMost, requester, isNeeded);
            names = work.runningWorkNames(requester);
        }
        return names;
    }

    /**
     * Transfers the leadership, and blocks until the result is known. If the leader has opened no port, it cannot
     * contact a successor, and the refusal names the settings.
     *
     * @param target the node number of the next leader, or 0 to let the election choose
     */
    public static HandOffResult transferLeadership(Election real, int target) {
        if (real.isLeader() && real.port() == 0) {
            return new HandOffResult(
                    false,
                    null,
                    "nobody-to-hand-over-to: a transfer needs connections between the instances. Leave regente.open-port on,"
                            + " and with Kubernetes set regente.key; or shut this instance down");
        }
        return real.handOff(target).join();
    }
}
