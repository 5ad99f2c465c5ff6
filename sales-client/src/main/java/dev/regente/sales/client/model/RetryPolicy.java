package dev.regente.sales.client.model;

import java.time.Duration;

/**
 * The deadline, timeout and back-off with which a client retries a request. The client tries the nodes one after
 * another. When every node has failed once, a <em>round</em> is over, and the client pauses before the next round.
 *
 * @param deadline the time from the first attempt until the request fails, without the time for sending a large body
 * @param attempt how long one node may take to respond before the next node is tried too; a frozen node delays a
 *     request by this time
 * @param firstPause the maximum pause after the first round; the maximum doubles with each further round
 * @param longestPause the limit at which the maximum pause stops growing
 */
public record RetryPolicy(Duration deadline, Duration attempt, Duration firstPause, Duration longestPause) {
    /**
     * Creates a policy with a timeout of three seconds per attempt (a password check alone may take one second) and
     * pauses from 4 to 250 milliseconds.
     */
    public static RetryPolicy withDeadline(Duration deadline) {
        return new RetryPolicy(deadline, Duration.ofSeconds(3), Duration.ofMillis(4), Duration.ofMillis(250));
    }

    /** Returns the minimum time that must remain before the deadline for a retry to be started. */
    Duration minAttemptTime() {
        Duration quarter = deadline.dividedBy(4);
        return quarter.compareTo(attempt) < 0 ? quarter : attempt;
    }

    /**
     * Returns how long a connection may take after one has timed out. It is less than {@link #minAttemptTime}, because
     * an attempt that is still connecting at the deadline would have an unknown outcome.
     */
    Duration maxConnectTime() {
        return minAttemptTime().multipliedBy(9).dividedBy(10);
    }

    /** Returns the maximum pause after the given round of failures. The first round is 0. */
    Duration maxPauseAfter(int round) {
        Duration grown = firstPause.multipliedBy(1L << Math.min(round, 20));
        return grown.compareTo(longestPause) < 0 ? grown : longestPause;
    }
}
