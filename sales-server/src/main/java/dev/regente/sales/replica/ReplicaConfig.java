package dev.regente.sales.replica;

import java.time.Duration;

/**
 * The timing and the limits of a replica. Safety does not depend on them, and nodes may differ in all.
 *
 * @param timing durations
 * @param limits sizes
 * @param fixedResend whether to resend after fixed times, however slow the link is, as up to release 0.5; for recorded runs and searches
 */
public record ReplicaConfig(Timing timing, Limits limits, boolean fixedResend) {

    /** The defaults of a server. */
    public static final ReplicaConfig DEFAULTS = new ReplicaConfig(Timing.DEFAULTS, Limits.DEFAULTS);

    /** Creates a configuration that resends according to the round trip. */
    public ReplicaConfig(Timing timing, Limits limits) {
        this(timing, limits, false);
    }

    /**
     * Durations in nanoseconds.
     *
     * @param beat between two heartbeats of a coordinator; also the shortest time after which it sends again
     * @param fetch a source that is silent for this time has failed; doubles with each such failure in a term
     * @param open a coordinator that does not serve after this time steps down
     * @param write a write that takes longer marks a disk too slow to lead
     * @param handOff for the target to catch up, and then for the election to use the hand-off
     * @param stepDown how long the election is asked not to elect a node that could not open its term or write
     * @param silence a node far behind is eligible again after this time without a coordinator
     */
    public record Timing(long beat, long fetch, long open, long write, long handOff, long stepDown, long silence) {
        /** The defaults for a local network. */
        public static final Timing DEFAULTS = new Timing(
                millis(50), millis(500), millis(5_000), millis(3_000), millis(2_000), millis(5_000), millis(5_000));

        private static long millis(long n) {
            return Duration.ofMillis(n).toNanos();
        }
    }

    /**
     * Limits of queues and messages.
     *
     * @param entries per message
     * @param bytes of entries per message; one entry always fits
     * @param payloadBytes of one proposal
     * @param window unanswered messages with entries to one follower
     * @param pending proposals, and as many reads, that wait at one coordinator
     * @param farBehind a node that lacks more entries than this is not eligible
     * @param keptEntries the most entries that a compaction keeps, for followers that lag a little
     * @param keptBytes the most bytes of these entries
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
                throw new IllegalArgumentException("every limit is at least 1");
            }
        }
    }
}
