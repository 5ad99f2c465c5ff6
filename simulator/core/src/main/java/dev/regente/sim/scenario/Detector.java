package dev.regente.sim.scenario;

import dev.regente.sim.core.FailureDetector;

/**
 * The kind of failure detector that a scenario selects in {@code cluster.detector}, in the classification of Chandra
 * and Toueg.
 *
 * <p>An <em>oracle</em> is a detector that knows which nodes are down: the simulator tells the nodes about crashes, so
 * they need not infer them from timeouts and closed connections.
 *
 * @param accurateFromNanos the time after which an {@code EVENTUALLY_PERFECT} detector never suspects a running
 *     process; 0 for the other kinds
 */
public record Detector(Kind kind, long accurateFromNanos) {

    /** The kinds of failure detectors. */
    public enum Kind {
        /**
         * Suspects a node that has been silent for the timeout or whose connection has closed, as a real cluster does.
         */
        TIMEOUT,
        /** Reports every crash within the timeout, and is never wrong. */
        PERFECT,
        /** May suspect running processes until a given time, and is perfect afterwards. */
        EVENTUALLY_PERFECT
    }

    /** The failure detector of a real cluster. */
    public static final Detector TIMEOUT = new Detector(Kind.TIMEOUT, 0);
    /** The perfect failure detector. */
    public static final Detector PERFECT = new Detector(Kind.PERFECT, 0);

    /** Returns a failure detector that is perfect from the given moment on. */
    public static Detector eventuallyPerfect(long fromNanos) {
        return new Detector(Kind.EVENTUALLY_PERFECT, fromNanos);
    }

    /** Returns whether this detector is an oracle. */
    public boolean oracle() {
        return kind != Kind.TIMEOUT;
    }

    /**
     * Converts this scenario setting to the {@code FailureDetector} that the simulation engine uses.
     *
     * @param timeoutNanos the time within which an oracle reports a crash
     */
    public FailureDetector inEngine(long timeoutNanos) {
        return oracle() ? new FailureDetector(true, timeoutNanos, accurateFromNanos) : FailureDetector.CONNECTIONS;
    }
}
