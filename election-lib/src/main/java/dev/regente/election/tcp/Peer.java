package dev.regente.election.tcp;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.LoopTimer;
import java.util.ArrayDeque;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state of one peer, and of the connection with it. Used on the event loop only. */
final class Peer {
    private static final int REMEMBERED_SESSIONS = 8;
    private static final long FIRST_BACK_OFF_NANOS = 20_000_000;
    private static final long MAX_BACK_OFF_NANOS = 250_000_000;

    final NodeId id;
    /** Null for a peer that has connected before it was listed. It is not dialled. */
    final @Nullable Address address;

    /** Whether this is no peer any more. */
    boolean isForgotten;

    final ArrayDeque<Long> endedSessions = new ArrayDeque<>();

    /** Starts the next attempt to connect; null if the peer is the one that dials. */
    LoopTimer redial;

    /** The established connection, or null. */
    Link link;

    /** The connection that this node is establishing, or null. */
    Link attempt;

    boolean resolving;

    /** For how many ticks there has been no connection, up to a limit. */
    long missingTicks;

    /** Counts attempts, so that the addresses of a name are tried in turn. */
    int attempts;

    /** Why there is no connection, in a few words. */
    String problem = "not connected yet";

    /** Whether a failed call leaves {@link #problem} as it is, because the peer should call and accepts no call. */
    boolean keepsProblem;

    /** The last refusal that was logged. It is logged again only after a successful connection. */
    String loggedRefusal;

    private long backOffNanos = FIRST_BACK_OFF_NANOS;

    Peer(NodeId id, @Nullable Address address) {
        this.id = id;
        this.address = address;
    }

    /** Whether this is the peer's address; null if it has none. */
    boolean isAt(@Nullable Address listed) {
        return listed != null && listed.equals(address);
    }

    /** Returns the back-off before the next attempt: doubles up to a limit, minus a random part of up to a quarter. */
    long nextBackOff(RandomGenerator random) {
        long backOff = backOffNanos;
        backOffNanos = Math.min(MAX_BACK_OFF_NANOS, 2 * backOff);
        return backOff - random.nextLong(backOff / 4 + 1);
    }

    void connected(Link established) {
        link = established;
        attempt = attempt == established ? null : attempt;
        backOffNanos = FIRST_BACK_OFF_NANOS;
        loggedRefusal = null;
        keepsProblem = false;
    }

    /** Remembers a process of this peer that was replaced by another one, so that it cannot connect again. */
    void rememberEnded(long session) {
        endedSessions.addLast(session);
        if (endedSessions.size() > REMEMBERED_SESSIONS) {
            endedSessions.removeFirst();
        }
    }
}
