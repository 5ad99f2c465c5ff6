package dev.regente.sales.http.access;

import dev.regente.sales.http.exchange.Problem;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Applies one rate limit to each of many callers, by keeping a token bucket for each caller. A request takes a token
 * from its caller's bucket, and the bucket refills at the allowed rate.
 *
 * <p>The buckets use the generic cell rate algorithm, which stores only one number for each caller: the time at which
 * the caller's bucket will be full again. At most {@link #MAX_CALLERS} callers are stored. Beyond that, the caller that
 * was seen least recently is forgotten, and starts with a full bucket if it returns. Thread-safe; never blocks for
 * long.
 */
public final class TokenBuckets<K> {
    static final int MAX_CALLERS = 10_000;

    private final long intervalNanos;
    private final long toleranceNanos;

    private final Map<K, Long> fullAtNanos = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<K, Long> eldest) {
            return size() > MAX_CALLERS;
        }
    };

    public TokenBuckets(RateLimit rate) {
        intervalNanos = rate.intervalNanos();
        toleranceNanos = intervalNanos * (rate.burst() - 1L);
    }

    /**
     * Counts a request and returns 0 if the caller is within its limit. Otherwise counts nothing, and returns how many
     * nanoseconds the caller must wait.
     */
    synchronized long tryAcquire(K caller, long nowNanos) {
        Long known = fullAtNanos.get(caller);
        long untilFull = known == null ? 0 : known - nowNanos;
        if (untilFull < 0 || untilFull > toleranceNanos + intervalNanos) {
            // The bucket is full, or the clock was set back. If the clock was set back, callers must not have to wait
            // until it reaches the old time again.
            untilFull = 0;
        }
        long wait = untilFull - toleranceNanos;
        if (wait > 0) {
            return wait;
        }
        fullAtNanos.put(caller, nowNanos + untilFull + intervalNanos);
        return 0;
    }

    /**
     * Counts an attempt by the caller at the clock's current time, or rejects the attempt if it exceeds the limit.
     *
     * @param what describes the attempts in the error message, such as "failed logins"
     * @throws Problem with status 429 if the caller has made too many attempts
     */
    public void countAttempt(K caller, Clock clock, String what) {
        long wait = tryAcquire(caller, TimeUnit.MILLISECONDS.toNanos(clock.millis()));
        if (wait > 0) {
            throw Problem.rateLimited("too-many-attempts", TimeUnit.NANOSECONDS.toMillis(wait), "too many " + what);
        }
    }

    /** Gives {@code caller} back the token that one request used. */
    synchronized void refund(K caller) {
        fullAtNanos.computeIfPresent(caller, (key, full) -> full - intervalNanos);
    }

    /** Adds a caller with a full bucket. Does nothing if the caller already has a bucket. */
    synchronized void add(K caller, long nowNanos) {
        fullAtNanos.putIfAbsent(caller, nowNanos);
    }

    synchronized boolean contains(K caller) {
        return fullAtNanos.containsKey(caller);
    }

    public synchronized void remove(K caller) {
        fullAtNanos.remove(caller);
    }

    synchronized int size() {
        return fullAtNanos.size();
    }
}
