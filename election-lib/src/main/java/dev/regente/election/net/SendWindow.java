package dev.regente.election.net;

import java.util.ArrayDeque;

/**
 * Limits how many bytes of low-priority messages are in flight on one connection, because a heartbeat has to wait
 * behind them. These bytes may sit in the buffers of sockets, routers and proxies, so only the peer can confirm their
 * arrival. To get that confirmation, the sender inserts small probe frames between the messages, and the peer answers
 * the probes in order. The limit, called the window, is the number of bytes that the connection can carry in its
 * shortest round-trip time plus 50 ms.
 *
 * <p>Reads no clock: times are arguments, in nanoseconds.
 */
final class SendWindow {
    static final int MIN_BYTES = 8 * 1024;

    /** How long a heartbeat should wait at most. */
    private static final long TARGET_DELAY_NANOS = 50_000_000;
    /**
     * The maximum number of bytes that may wait in buffers. This limit applies even to a fast connection, because the
     * connection can slow down at any moment.
     */
    private static final int MAX_WAITING_BYTES = 32 * 1024;
    /** The part of a round trip that is assumed to be processing time on the two nodes, and not travel time. */
    private static final long PROCESSING_NANOS = 1_000_000;
    /**
     * After this time an unanswered probe counts as lost. The shortest measured round-trip time also expires after this
     * time, because the network route may have changed.
     */
    private static final long EXPIRY_NANOS = 10_000_000_000L;

    /**
     * A probe is sent after this many bytes. That is less than the smallest window, so a full window always has a
     * probe in flight.
     */
    private static final int BYTES_PER_PROBE = MIN_BYTES / 2;

    /**
     * A probe that has not been answered yet.
     *
     * @param sentBytes the total number of bytes that were sent before the probe
     * @param aheadBytes how many of those bytes were still unconfirmed when the probe was sent
     */
    private record Probe(long atNanos, long sentBytes, long aheadBytes) {}

    private final ArrayDeque<Probe> probes = new ArrayDeque<>();
    private long sentBytes;
    private long probedBytes;
    private long arrivedBytes;

    private double bytesPerNano;
    private long shortestTripNanos = Long.MAX_VALUE;
    private long shortestTripAtNanos;

    /** Returns the current size of the window in bytes. */
    long computeSizeBytes() {
        double travelling = bytesPerNano * Math.max(0, shortestTripNanos - PROCESSING_NANOS);
        double waiting = Math.min(bytesPerNano * TARGET_DELAY_NANOS, MAX_WAITING_BYTES);
        return Math.max(MIN_BYTES, (long) (travelling + waiting));
    }

    /** Returns whether the window has room for more bytes. */
    boolean isOpen() {
        return sentBytes - arrivedBytes < computeSizeBytes();
    }

    void onBytesSent(int count) {
        sentBytes += count;
    }

    /** Returns whether a probe must be sent now. */
    boolean needsProbe() {
        return sentBytes - probedBytes >= BYTES_PER_PROBE;
    }

    /** Records that a probe was sent, either for this window or to check that the peer is alive. */
    void onProbeSent(long nowNanos) {
        probes.add(new Probe(nowNanos, sentBytes, sentBytes - arrivedBytes));
        probedBytes = sentBytes;
    }

    /** Handles the answer to the oldest probe. */
    void onProbeAnswered(long nowNanos) {
        Probe probe = probes.poll();
        if (probe == null) {
            return;
        }
        arrivedBytes = probe.sentBytes();
        long tripNanos = Math.max(1, nowNanos - probe.atNanos());
        boolean metNoQueue = probe.aheadBytes() <= 2 * MIN_BYTES;
        if (tripNanos <= shortestTripNanos || (metNoQueue && nowNanos - shortestTripAtNanos > EXPIRY_NANOS)) {
            // If the round trip has become longer, lower the estimated rate in proportion, so that the number of bytes
            // in flight stays the same. The rate of the old route says nothing about the new route.
            bytesPerNano *= Math.min(1, (double) shortestTripNanos / tripNanos);
            shortestTripNanos = tripNanos;
            shortestTripAtNanos = nowNanos;
        }
        // A low measured rate with a quick answer only shows that there was little to send, so it does not lower the
        // estimate.
        double measured = (double) probe.aheadBytes() / tripNanos;
        boolean isCongested = tripNanos - shortestTripNanos > TARGET_DELAY_NANOS;
        bytesPerNano = isCongested ? measured : Math.max(bytesPerNano, measured);
    }

    /**
     * Treats probes that have been unanswered for too long as answered. A peer drops its answers when its send queue is
     * full, and a lost answer must not keep the window closed forever.
     */
    void expireProbes(long nowNanos) {
        while (!probes.isEmpty() && nowNanos - probes.element().atNanos() > EXPIRY_NANOS) {
            arrivedBytes = probes.remove().sentBytes();
        }
    }
}
