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
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A fake election for unit tests. It is node 1, and leads or follows as the test tells it to. It opens no port, and
 * starts threads only for {@link #whileLeader}.
 *
 * <pre>{@code
 * FakeElection election = FakeElection.leading();       // with the token 7
 * election.tryAsLeader(tokens::add);
 * election.follow(2);                                   // node 2 leads now
 * election.tryAsLeader(tokens::add);
 * assertEquals(List.of(7L), tokens);
 * }</pre>
 *
 * <p>Thread-safe. The callbacks {@link #onElected} and {@link #onRevoked} run at once, on the thread that changes the
 * leader and with the lock of this object held. An exception from a callback propagates to that thread. One from
 * {@code onElected} first ends the leadership with {@link RevokeReason#STEPPED_DOWN}, as in a real election.
 *
 * <p>Unlike a mock, the fake keeps its answers consistent: a mock's {@code tryAsLeader} does nothing, even if its
 * {@code isLeader()} returns true.
 */
public final class FakeElection implements LeaderElection {
    /** The fencing token that this node has in an election created by {@link #leading()}. */
    public static final long TOKEN = 7;

    private static final NodeId SELF = NodeId.of(1);
    private static final int NO_LIMIT = -1;

    private Leadership leadership = createInitialLeadership();
    private Lead lead;
    /** The current leadership, and the earlier ones that a job may still hold. */
    private final Set<Lead> granted = Collections.newSetFromMap(new WeakHashMap<>());
    /** How many more leadership checks return true; negative for no limit. */
    private int checksLeft = NO_LIMIT;

    private Optional<Duration> clockOffset = Optional.empty();

    private final Map<NodeId, Service> services = new HashMap<>();
    private Consumer<Lead> elected = begun -> {};
    private BiConsumer<Lead, RevokeReason> revoked = (ended, reason) -> {};

    private LeaderTask task;
    /** The latest run of the task; null if none was started. */
    private TaskRun run;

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
            callOnElected();
        }
        return this;
    }

    private void callOnElected() {
        Lead begun = lead;
        try {
            elected.accept(begun);
        } catch (Throwable e) {
            revoke(begun, RevokeReason.STEPPED_DOWN);
            throw e;
        }
    }

    /**
     * Sets the leader's work, as {@link dev.regente.election.ElectionBuilder#whileLeader(LeaderTask)} does. If this node
     * leads already, the task starts now. {@link #stopGracefully()} stops it as a shutdown does. All other ways to end
     * the leadership act as a lost lease, and do not wait for it. If it throws before that, the leadership ends with {@link RevokeReason#STEPPED_DOWN}.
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

    /**
     * Waits until the task of the latest leadership has returned, and its stop hooks too if it was asked to stop. Returns
     * false if one still runs after {@code atMost}.
     */
    public boolean awaitTaskEnd(Duration atMost) throws InterruptedException {
        TaskRun last;
        synchronized (this) {
            last = run;
        }
        return last == null || last.awaitEnd(atMost);
    }

    /** Calls {@link #stopGracefully(RevokeReason, Duration)} as {@link Election#close} does, with a limit of 30 seconds. */
    public FakeElection stopGracefully() throws InterruptedException {
        return stopGracefully(RevokeReason.CLOSED, TaskRun.LIMIT);
    }

    /**
     * Ends the leadership as a shutdown, transfer or step-down does: asks the task to stop, waits for it while the
     * {@link Lead} stays valid, and only then calls {@code onRevoked}. With {@link RevokeReason#CLOSED}, it first sets
     * {@link Lead#isLeaving}. It lets a running {@linkplain Lead#execute step} end, and does not wait for scheduled jobs.
     *
     * @throws AssertionError where a real election logs an error or a warning: the task of this or an earlier leadership
     *     has thrown before it was asked to stop; it has not returned within {@code limit}; or while stopping, it
     *     or a stop hook has thrown anything but an {@link InterruptedException} or {@link NotLeaderException}. The cause
     *     has the stack or the exception. The leadership has ended nevertheless
     */
    public FakeElection stopGracefully(RevokeReason reason, Duration limit) throws InterruptedException {
        TaskRun last;
        Lead ending;
        synchronized (this) {
            last = run;
            ending = lead;
            markLeavingIfClosed(reason);
        }
        try {
            if (last != null) {
                last.stopAndCheck(limit);
            }
        } finally {
            revoke(ending, reason);
        }
        return this;
    }

    private void markLeavingIfClosed(RevokeReason reason) {
        if (reason == RevokeReason.CLOSED) {
            granted.forEach(Lead::markLeaving);
        }
    }

    private void startTask() {
        if (task != null && lead != null) {
            Lead begun = lead;
            run = new TaskRun(task, begun, run, () -> revoke(begun, RevokeReason.STEPPED_DOWN));
            run.start();
        }
    }

    private synchronized void revoke(Lead ending, RevokeReason reason) {
        if (ending != null && lead == ending) {
            loseLeader(reason);
        }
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
        granted.add(lead);
        leadership = new Leadership(Optional.of(SELF), token, true, false, Instant.now());
        checksLeft = NO_LIMIT;
        callOnElected();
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
        markLeavingIfClosed(reason);
        Lead ended = lead;
        lead = null;
        leadership = next;
        if (ended != null) {
            if (run != null) {
                run.requestStop();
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
        if (!tryAsLeader(work)) {
            throw new NotLeaderException("node 1 is not the leader");
        }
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
