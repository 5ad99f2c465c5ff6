package dev.regente.election;

import java.time.Duration;
import java.util.Optional;

/**
 * Lets application code ask who the leader is, and run work only on the leader. {@link Election} implements this
 * interface for a real cluster. Code that depends only on the interface can be tested with {@code FakeElection} from
 * the artifact {@code election-testing}, where the test decides whether the node leads.
 *
 * <p>Thread-safe. Only {@link #awaitLeader} blocks.
 */
public interface LeaderElection {
    /**
     * Returns whether this node leads at this moment. The leadership may end right after the call, so this check alone
     * does not protect a write. Send the fencing token with the write for that.
     */
    boolean isLeader();

    /** Returns the leadership of this node, or empty if it does not lead at this moment. */
    Optional<Lead> lead();

    /** Returns the leader that this node knows now. */
    Leadership leadership();

    /**
     * Returns the address of the leader's application, if this node knows a leader that {@linkplain
     * ElectionBuilder#advertise advertises} one. Redirect callers there if this node cannot serve them.
     */
    default Optional<Service> leaderService() {
        return Optional.empty();
    }

    /**
     * Runs {@code work} if this node is the leader, and passes it the fencing token.
     *
     * @throws NotLeaderException if this node does not lead; the work was then not started
     */
    <X extends Exception> void runIfLeader(Election.LeaderWork<X> work) throws X;

    /**
     * Runs {@code work} if this node is the leader, and passes it the fencing token. Otherwise does nothing. On the
     * thread of the leader's task, the work is a {@linkplain Lead#execute step}, as is that of {@link #runIfLeader}.
     *
     * @return whether the work ran
     */
    default <X extends Exception> boolean tryAsLeader(Election.LeaderWork<X> work) throws X {
        Optional<Lead> lead = lead();
        if (lead.isEmpty()) {
            return false;
        }
        lead.get().runStep(work);
        return true;
    }

    /**
     * Waits until this node knows a leader, itself or another.
     *
     * @return the current leadership, which names no leader if the time ran out or this node stopped
     */
    Leadership awaitLeader(Duration atMost) throws InterruptedException;

    /**
     * Returns how far this node's wall clock is ahead of the cluster's time, which is the median of the nodes' wall
     * clocks; negative if it is behind. The offset is computed at each call, so it reflects even a very recent change
     * of this node's clock.
     *
     * <p>The result is empty if the cluster's time is unknown: no other node has reported its time yet, or no majority
     * of the known clocks agrees, as with two nodes whose clocks differ. Differences of less than a second mean little,
     * because messages take time.
     */
    default Optional<Duration> clockOffset() {
        return Optional.empty();
    }
}
