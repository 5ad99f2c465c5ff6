package dev.regente.election.testing;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.LeaderTask;
import dev.regente.election.Leadership;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.Service;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A fake election for unit tests. It is node 1, and leads or follows as the test tells it to. It opens no port, and
 * starts a thread only for {@link #whileLeader}.
 *
 * <pre>{@code
 * FakeElection election = FakeElection.leading();       // with the token 7
 * Billing billing = new Billing(election, guard);
 * billing.tick();
 * election.follow(2);                                   // node 2 leads now
 * billing.tick();
 * }</pre>
 *
 * <p>Thread-safe. The callbacks {@link #onElected} and {@link #onRevoked} run at once, on the thread that changes the
 * leader and with the lock of this object held. An exception from a callback propagates to that thread.
 */
public final class FakeElection implements LeaderElection {
    /** The fencing token that this node has in an election created by {@link #leading()}. */
    public static final long TOKEN = 7;

    private static final NodeId SELF = NodeId.of(1);
    private static final int NO_LIMIT = -1;

    private Leadership leadership = createInitialLeadership();
    private Lead lead;
    /** How many more leadership checks return true; negative for no limit. */
    private int checksLeft = NO_LIMIT;

    private Optional<Duration> clockOffset = Optional.empty();

    private final Map<NodeId, Service> services = new HashMap<>();
    private Consumer<Lead> elected = begun -> {};
    private BiConsumer<Lead, RevokeReason> revoked = (ended, reason) -> {};

    private LeaderTask task;
    /** The thread of the latest task, which first waits for the one before it; null if no task was started. */
    private Thread taskThread;

    private FakeElection() {}

    /** Creates an election in which this node leads, with the token 7. */
    public static FakeElection leading() {
        return new FakeElection().lead(TOKEN);
    }

    /** Creates an election in which node 2 leads. */
    public static FakeElection following() {
        return new FakeElection().follow(2);
    }

    /** Creates an election without a leader. */
    public static FakeElection withoutLeader() {
        return new FakeElection();
    }

    /** Sets the function to call when this node becomes the leader. If it leads already, the function is called now. */
    public synchronized FakeElection onElected(Consumer<Lead> callback) {
        elected = Objects.requireNonNull(callback, "onElected");
        if (lead != null) {
            callback.accept(lead);
        }
        return this;
    }

    /**
     * Sets the leader's work, as {@link dev.regente.election.ElectionBuilder#whileLeader(LeaderTask)} does. If this node
     * leads already, the task starts now. It is interrupted when the test ends the leadership, which does not wait for
     * it. If it throws before that, the leadership ends with {@link RevokeReason#STEPPED_DOWN}.
     *
     * @throws IllegalStateException if a task was set before
     */
    public synchronized FakeElection whileLeader(LeaderTask work) {
        if (task != null) {
            throw new IllegalStateException("this election has a whileLeader task already");
        }
        task = Objects.requireNonNull(work, "whileLeader");
        startTask();
        return this;
    }

    /** Waits until the task of the latest leadership has returned. Returns false if it still runs after {@code atMost}. */
    public boolean awaitTaskEnd(Duration atMost) throws InterruptedException {
        Thread last;
        synchronized (this) {
            last = taskThread;
        }
        if (last != null) {
            TimeUnit.NANOSECONDS.timedJoin(last, atMost.toNanos());
        }
        return last == null || !last.isAlive();
    }

    private void startTask() {
        if (task != null && lead != null) {
            Thread previous = taskThread;
            Lead begun = lead;
            taskThread = new Thread(() -> runTask(begun, previous), "regente-leader-task-" + begun.token());
            taskThread.setDaemon(true);
            taskThread.start();
        }
    }

    private void runTask(Lead begun, Thread previous) {
        boolean isInterrupted = false;
        while (previous != null && previous.isAlive()) {
            try {
                previous.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        try {
            if (!isInterrupted) {
                task.run(begun);
            }
        } catch (Throwable e) {
            if (stepDown(begun)) {
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            }
        }
    }

    private synchronized boolean stepDown(Lead failed) {
        boolean lasts = lead == failed;
        if (lasts) {
            loseLeader(RevokeReason.STEPPED_DOWN);
        }
        return lasts;
    }

    /** Sets the function to call when a leadership of this node is over. */
    public synchronized FakeElection onRevoked(BiConsumer<Lead, RevokeReason> callback) {
        revoked = Objects.requireNonNull(callback, "onRevoked");
        return this;
    }

    /** Sets the address that {@link #leaderService} returns while the node with the number {@code node} leads. */
    public synchronized FakeElection advertise(int node, String address) {
        services.put(NodeId.of(node), new Service(address, Map.of()));
        return this;
    }

    /**
     * Makes this node the leader. If this node leads already, its current leadership is first revoked with the reason
     * {@link RevokeReason#RENEWED}.
     *
     * @param token the fencing token, which must be larger than every earlier token, as in a real election
     */
    public synchronized FakeElection lead(long token) {
        if (token <= leadership.term()) {
            throw new IllegalArgumentException(
                    "a new token must be larger than the current term " + leadership.term() + ", but was " + token);
        }
        endLeadership(createLeaderlessState(), RevokeReason.RENEWED);
        lead = Lead.of(token, () -> isLeaderWithToken(token));
        leadership = new Leadership(Optional.of(SELF), token, true, false, Instant.now());
        checksLeft = NO_LIMIT;
        elected.accept(lead);
        startTask();
        return this;
    }

    /**
     * Makes the node with the given number the leader, in the next term. If this node was the leader, its leadership is
     * revoked with the reason {@link RevokeReason#SUPERSEDED}.
     */
    public synchronized FakeElection follow(int leader) {
        if (leader == SELF.number()) {
            throw new IllegalArgumentException(
                    "cannot follow node 1, because that is this node. To make it the leader, call lead(token)");
        }
        endLeadership(
                new Leadership(Optional.of(NodeId.of(leader)), leadership.term() + 1, false, false, Instant.now()),
                RevokeReason.SUPERSEDED);
        return this;
    }

    /**
     * Puts the election into a state without a leader. If this node was the leader, its leadership is revoked with the
     * reason {@link RevokeReason#QUORUM_LOST}.
     */
    public synchronized FakeElection loseLeader() {
        return loseLeader(RevokeReason.QUORUM_LOST);
    }

    /**
     * Puts the election into a state without a leader. If this node was the leader, its leadership is revoked with the
     * given reason.
     */
    public synchronized FakeElection loseLeader(RevokeReason reason) {
        endLeadership(createLeaderlessState(), reason);
        return this;
    }

    private Leadership createLeaderlessState() {
        return new Leadership(Optional.empty(), leadership.term(), false, false, Instant.now());
    }

    private void endLeadership(Leadership next, RevokeReason reason) {
        Lead ended = lead;
        lead = null;
        leadership = next;
        if (ended != null) {
            if (taskThread != null) {
                taskThread.interrupt();
            }
            revoked.accept(ended, reason);
        }
    }

    /**
     * Makes this node lose its leadership after a number of leadership checks: the next {@code checks} checks succeed,
     * and the following one fails. Use this method to test code that checks once and acts later. Every call that asks
     * whether this node leads counts as a check, including {@link Lead#isValid}.
     */
    public synchronized FakeElection loseLeadAfter(int checks) {
        checksLeft = checks;
        return this;
    }

    /**
     * Makes {@link #clockOffset} report that this node's wall clock is ahead by {@code offset}. A negative offset means
     * that the clock is behind.
     */
    public synchronized FakeElection clockAhead(Duration offset) {
        clockOffset = Optional.of(offset);
        return this;
    }

    private static Leadership createInitialLeadership() {
        return new Leadership(Optional.empty(), 0, false, false, Instant.EPOCH);
    }

    private synchronized boolean isLeaderWithToken(long token) {
        return lead != null && lead.token() == token && isLeader();
    }

    /** Returns whether this node leads. Each call counts as one check for {@link #loseLeadAfter}. */
    @Override
    public synchronized boolean isLeader() {
        if (lead != null && checksLeft == 0) {
            loseLeader();
        } else if (lead != null && checksLeft > 0) {
            checksLeft--;
        }
        return lead != null;
    }

    /**
     * Returns this node's current leadership, or empty if it does not lead. Counts as a check for {@link
     * #loseLeadAfter}.
     */
    @Override
    public synchronized Optional<Lead> lead() {
        return isLeader() ? Optional.of(lead) : Optional.empty();
    }

    /** Returns the leader and term that the test has set. Counts as a check for {@link #loseLeadAfter}. */
    @Override
    public synchronized Leadership leadership() {
        isLeader();
        return leadership;
    }

    /** Returns the address that {@link #advertise} has set for the current leader. */
    @Override
    public synchronized Optional<Service> leaderService() {
        return leadership().leader().map(services::get);
    }

    @Override
    public <X extends Exception> void runIfLeader(Election.LeaderWork<X> work) throws X {
        Lead now = lead().orElseThrow(() -> new NotLeaderException("node 1 is not the leader"));
        work.run(now.token());
    }

    /** Returns the current state without waiting, even if there is no leader. */
    @Override
    public Leadership awaitLeader(Duration atMost) {
        return leadership();
    }

    /** Returns the offset that {@link #clockAhead} has set, or empty if it was never called. */
    @Override
    public synchronized Optional<Duration> clockOffset() {
        return clockOffset;
    }
}
