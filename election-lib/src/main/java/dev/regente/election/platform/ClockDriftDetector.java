package dev.regente.election.platform;

import java.util.ArrayList;
import java.util.List;

/**
 * Detects that another node's clock runs faster or slower than this node's, by comparing when that node sends messages
 * with when this node receives them. A node cannot detect such drift on its own, if its operating system adjusts all
 * local clocks together. Not thread-safe.
 *
 * <p>Messages can be delayed, so only the least delayed message of each second is used. The network can become slower
 * for a moment, so only a difference that lasts for some seconds is reported.
 */
public final class ClockDriftDetector {
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int SECONDS = 5;
    private static final double MILLION = 1e6;

    private final long maxPpm;
    private long lastReceived;
    private long secondEnds;
    /** The fastest message of the present second; null if there is none yet. */
    private Message fastest;
    /** The fastest message of the previous second; null if there is none. */
    private Message previous;
    /** The rate differences of the last seconds, kept only while all of them exceed the limit in the same direction. */
    private final List<Double> excesses = new ArrayList<>();

    /**
     * The time of receipt and the delay of a message. The delay includes the unknown offset between the two nodes'
     * clocks, so only the difference between two delays is meaningful.
     */
    private record Message(long receivedNanos, long lagNanos) {}

    /**
     * Creates an instance that has recorded no message yet.
     *
     * @param maxPpm the largest normal difference, in parts per million
     */
    public ClockDriftDetector(long maxPpm) {
        this.maxPpm = maxPpm;
    }

    /**
     * Records when one message was sent and received, and returns the drift of the sender's clock if it has been too
     * large for some seconds.
     *
     * @param sentNanos the time of sending, by the sender's clock
     * @param receivedNanos the time of receipt, by this node's clock
     * @return by how many parts per million the sender's clock has been slower than this node's clock, negative if it
     *     was faster; 0 if the difference is normal or not known yet
     */
    public long recordAndMeasureDriftPpm(long sentNanos, long receivedNanos) {
        Message message = new Message(receivedNanos, receivedNanos - sentNanos);
        if (receivedNanos - lastReceived > SECOND_NANOS) {
            fastest = null;
            previous = null;
            excesses.clear();
        }
        lastReceived = receivedNanos;
        if (fastest != null && receivedNanos - secondEnds < 0) {
            fastest = message.lagNanos() - fastest.lagNanos() < 0 ? message : fastest;
            return 0;
        }
        long found = previous == null ? 0 : compareLastTwoSeconds();
        previous = fastest;
        fastest = message;
        secondEnds = receivedNanos + SECOND_NANOS;
        return found;
    }

    private long compareLastTwoSeconds() {
        double ppm = (fastest.lagNanos() - previous.lagNanos())
                * MILLION
                / (fastest.receivedNanos() - previous.receivedNanos());
        boolean exceeds = Math.abs(ppm) > maxPpm;
        if (!exceeds || (!excesses.isEmpty() && ppm > 0 != excesses.get(0) > 0)) {
            excesses.clear();
        }
        if (exceeds) {
            excesses.add(ppm);
        }
        if (excesses.size() < SECONDS) {
            return 0;
        }
        double sum = excesses.stream().mapToDouble(Double::doubleValue).sum();
        excesses.clear();
        return Math.round(sum / SECONDS);
    }
}
