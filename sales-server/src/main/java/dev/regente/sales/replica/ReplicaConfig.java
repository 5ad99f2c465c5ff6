package dev.regente.sales.replica;

import java.time.Duration;

/**
 * The timeouts and size limits of a replica of the log. Safety does not depend on them, and they may differ between
 * nodes.
 */
public record ReplicaConfig(Timing timing, Limits limits) {

    /** The defaults of a server. */
    public static final ReplicaConfig DEFAULTS = new ReplicaConfig(Timing.DEFAULTS, Limits.DEFAULTS);

    /**
     * Timeouts and intervals, in nanoseconds.
     *
     * @param beat the interval between the heartbeats of the {@linkplain Coordinator coordinator}, which is also the
     *     shortest delay before the coordinator resends a message
     * @param fetch how long a new coordinator waits for a reply from the node from which it copies missing entries; the
     *     time doubles with each timeout in a term
     * @param open how long a new coordinator may take to start accepting proposals before it must step down
     * @param write how long a disk write may take before the disk counts as too slow for a leader
     * @param handOff how long a leadership transfer may take, including the time for the target to catch up
     * @param stepDown how long a node stays out of elections after it failed to start serving or to write to its disk
     * @param silence how long a node whose log is far behind waits to hear from a coordinator before it becomes
     *     eligible for leadership anyway
     */
    public record Timing(long beat, long fetch, long open, long write, long handOff, long stepDown, long silence) {
        /** The defaults for a local network. */
        public static final Timing DEFAULTS = new Timing(
                millisToNanos(50),
                millisToNanos(500),
                millisToNanos(5_000),
                millisToNanos(3_000),
                millisToNanos(2_000),
                millisToNanos(5_000),
                millisToNanos(5_000));

        private static long millisToNanos(long n) {
            return Duration.ofMillis(n).toNanos();
        }
    }

    /**
     * Limits of queues and messages.
     *
     * @param entries the maximum number of entries in a message
     * @param bytes the maximum size of the entries in a message; a single entry is always allowed
     * @param payloadBytes the maximum size of a proposal
     * @param window the maximum number of unacknowledged messages to one follower
     * @param pending the maximum number of waiting proposals, and separately of waiting reads
     * @param farBehind a node that lacks more entries than this is not eligible for leadership
     * @param keptEntries the maximum number of entries that a compaction keeps for followers that lag a little
     * @param keptBytes the maximum size of the entries that a compaction keeps
     */
    public record Limits(
            int entries,
            int bytes,
            int payloadBytes,
            int window,
            int pending,
            long farBehind,
            int keptEntries,
            long keptBytes) {
        /** The defaults for sales of a few hundred bytes. */
        public static final Limits DEFAULTS =
                new Limits(1024, 256 * 1024, 128 * 1024, 16, 8192, 10_000, 10_000, 8 * 1024 * 1024);

        /** Rejects limits that cannot work. */
        public Limits {
            if (entries < 1 || bytes < 1 || payloadBytes < 1 || window < 1 || pending < 1 || farBehind < 1) {
                throw new IllegalArgumentException(
                        "The limits 'entries', 'bytes', 'payloadBytes', 'window', 'pending' and 'farBehind'"
                                + " must each be at least 1");
            }
        }
    }
}
