package dev.regente.sales.client.model;

import java.time.Duration;

/**
 * The deadline, timeout and backoff with which a client retries a request.
 *
 * @param deadline the time from the first attempt until the request fails
 * @param attempt how long one node may take to respond before the next one is tried; a frozen node costs this much
 * @param firstPause the maximum pause after the first round of failures; doubled each round
 * @param longestPause the upper limit of the pause
 */
public record RetryPolicy(Duration deadline, Duration attempt, Duration firstPause, Duration longestPause) {
    /**
     * Creates a policy with three seconds for an attempt (a password check may take one) and pauses from 4 to 250
     * milliseconds.
     */
    public static RetryPolicy until(Duration deadline) {
        return new RetryPolicy(deadline, Duration.ofSeconds(3), Duration.ofMillis(4), Duration.ofMillis(250));
    }

    /** Returns the remaining time below which no further attempt is started. */
    Duration minAttemptTime() {
        Duration quarter = deadline.dividedBy(4);
        return quarter.compareTo(attempt) < 0 ? quarter : attempt;
    }

    /** Returns the maximum pause after a round of failures, counted from zero. */
    Duration pauseAfter(int round) {
        Duration grown = firstPause.multipliedBy(1L << Math.min(round, 20));
        return grown.compareTo(longestPause) < 0 ? grown : longestPause;
    }
}
