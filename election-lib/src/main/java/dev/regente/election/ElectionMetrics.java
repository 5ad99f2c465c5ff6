package dev.regente.election;

import java.util.List;

/**
 * Receives counts and measurements of an election. Implement the methods that you need.
 * {@link dev.regente.election.observe.Counters} collects all of them, and there are adapters for Micrometer and Java
 * Flight Recorder.
 *
 * <p>Called on the election's own threads: a method must return at once and must not block. Exceptions are logged and
 * ignored. All durations are nanoseconds and never negative.
 */
public interface ElectionMetrics {
    /** Metrics that ignore all calls. */
    ElectionMetrics NONE = new ElectionMetrics() {};

    /** Called with the number that a lease store has given this node, at each start and before the other calls. */
    default void numberAssigned(int node) {}

    /**
     * Called when this node no longer knows a leader, which is when an election begins from its point of view.
     *
     * @param cause {@code start}, or the reason for the end of the last leadership, as in {@link ElectionEvent#reason}:
     *     {@code silent}, {@code connection-closed}, {@code released}, {@code handed-off}, {@code quorum-lost} ...
     */
    default void electionBegan(String cause) {}

    /** Called when this node becomes the leader, with the fencing token of the new leadership. */
    default void elected(long token) {}

    /**
     * Called when this node's leadership ends. Called exactly once for each call of {@link #elected}.
     *
     * @param tenureNanos how long the leadership lasted
     */
    default void revoked(RevokeReason reason, long tenureNanos) {}

    /**
     * Called when a majority has acknowledged this leader's heartbeats, which extends its leadership.
     *
     * @param slackNanos how much of the leadership was left at that moment: near zero means that it nearly ran out
     */
    default void leadExtended(long slackNanos) {}

    /**
     * Called when a write of this node's votes has reached the disk, {@code nanos} after it was requested. Most of that
     * time is one fsync.
     */
    default void recordDurable(long nanos) {}

    /**
     * Called on the leader with the round-trip time of a heartbeat to the node {@code peer}. The time includes the
     * peer's disk write, if it needed one.
     */
    default void echo(int peer, long nanos) {}

    /** Called when a heartbeat of the leader arrives after {@code count} heartbeats were missed. */
    default void heartbeatsMissed(int leader, long count) {}

    /**
     * Called when a timer fired so late that the process or the machine must have been paused, for example by garbage
     * collection. {@code nanos} is the length of the pause.
     */
    default void paused(long nanos) {}

    /**
     * Called when a callback of the application has thrown an exception.
     *
     * @param callback {@code onElected}, {@code onRevoked}, {@code onLeaderChanged} or {@code listener}
     */
    default void callbackFailed(String callback) {}

    /**
     * Returns metrics that pass each call to all the given metrics, in order. If one of them throws an exception, the
     * others are still called.
     */
    static ElectionMetrics all(ElectionMetrics... several) {
        return several.length == 1 ? several[0] : new CompositeMetrics(List.of(several));
    }
}
