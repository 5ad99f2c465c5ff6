package dev.regente.sales.http.access;

import dev.regente.sales.http.exchange.Problem;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Applies one rate limit to each of many callers, with the generic cell rate algorithm. The state of a caller is one
 * number: the time at which its bucket is full again. At most {@link #MAX_CALLERS} callers are kept; the least recently
 * used one is removed, and would start again with a full bucket. Thread-safe; never blocks for long.
 */
public final class TokenBuckets<K> {
    static final int MAX_CALLERS = 10_000;

    private final long gapNanos;
    private final long toleranceNanos;

    private final Map<K, Long> fullAtNanos = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<K, Long> eldest) {
            return size() > MAX_CALLERS;
        }
    };

    public TokenBuckets(Rate rate) {
        gapNanos = rate.gapNanos();
        toleranceNanos = gapNanos * (rate.burst() - 1L);
    }

    /** Counts a request and returns 0; over the limit, counts nothing and returns the nanoseconds to wait. */
    synchronized long tryAcquire(K caller, long nowNanos) {
        Long known = fullAtNanos.get(caller);
        long untilFull = known == null ? 0 : known - nowNanos;
        if (untilFull < 0 || untilFull > toleranceNanos + gapNanos) {
            // The bucket is full, or the clock was set back. In that case callers must not wait for it to reach the old
            // time again.
            untilFull = 0;
        }
        long wait = untilFull - toleranceNanos;
        if (wait > 0) {
            return wait;
        }
        fullAtNanos.put(caller, nowNanos + untilFull + gapNanos);
        return 0;
    }

    /**
     * Counts an attempt at the given clock's time.
     *
     * @param what describes the attempts in the error message, such as "failed logins"
     * @throws Problem 429 if there were too many
     */
    public void countAttempt(K caller, Clock clock, String what) {
        long wait = tryAcquire(caller, TimeUnit.MILLISECONDS.toNanos(clock.millis()));
        if (wait > 0) {
            throw Problem.rateLimited("too-many-attempts", TimeUnit.NANOSECONDS.toMillis(wait), "too many " + what);
        }
    }

    synchronized void refund(K caller) {
        fullAtNanos.computeIfPresent(caller, (key, full) -> full - gapNanos);
    }

    /** Adds a caller with a full bucket, if it is new. */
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
