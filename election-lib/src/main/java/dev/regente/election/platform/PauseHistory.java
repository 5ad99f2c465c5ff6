package dev.regente.election.platform;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * The latest times in which an event loop did not run, as its overdue timers show. Used on that loop only, except for
 * {@link #measureRunningNanos}.
 */
public final class PauseHistory {
    private static final long MIN_PAUSE_NANOS = 100_000_000L;
    private static final int KEPT = 256;

    /** A pause. It may have begun earlier than {@code startNanos}, when the first timer was due. */
    public record Pause(long startNanos, long endNanos) {
        public long nanos() {
            return endNanos - startNanos;
        }
    }

    private final Deque<Pause> pauses = new ConcurrentLinkedDeque<>();
    /** When a timer was last found overdue. The loop may need a while to work off a pause. */
    private long overdueNanos;
    /** How late the timers were at most, up to {@link #overdueNanos}. */
    private long longestNanos;

    /** Records a pause if the loop's first timer, which is due at {@code dueNanos}, is long overdue. */
    public void observe(long dueNanos, long now) {
        if (now - dueNanos <= MIN_PAUSE_NANOS) {
            return;
        }
        Pause last = findLast();
        if (last == null || dueNanos - last.endNanos() >= 0) {
            pauses.add(new Pause(dueNanos, now));
        } else if (now - overdueNanos > MIN_PAUSE_NANOS) {
            // The loop stood still again before it had worked off the last pause.
            pauses.add(new Pause(overdueNanos, now));
        }
        longestNanos = Math.max(now - dueNanos, findPauseEndingAt(now));
        overdueNanos = now;
        if (pauses.size() > KEPT) {
            pauses.removeFirst();
        }
    }

    public @Nullable Pause findLast() {
        return pauses.peekLast();
    }

    /** Returns for how long the loop stood still, if it did so until about the given time; otherwise 0. */
    public long findPauseEndingAt(long nanos) {
        return Math.abs(nanos - overdueNanos) < MIN_PAUSE_NANOS ? longestNanos : 0;
    }

    /** Returns the time between two moments without the pauses that are known so far. Thread-safe. */
    public long measureRunningNanos(long fromNanos, long toNanos) {
        long whole = toNanos - fromNanos;
        long running = whole;
        for (Pause pause : listSince(fromNanos)) {
            running -= Math.max(
                    0, Math.min(pause.endNanos() - fromNanos, whole) - Math.max(pause.startNanos() - fromNanos, 0));
        }
        return Math.max(0, running);
    }

    /** Returns the pauses that have ended after the given time, oldest first. */
    public List<Pause> listSince(long nanos) {
        return pauses.stream().filter(pause -> pause.endNanos() - nanos > 0).toList();
    }
}
