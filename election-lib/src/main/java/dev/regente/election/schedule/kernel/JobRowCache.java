package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the rows that a scheduled job keeps in the store, as this node has last read or written them. It does no
 * I/O: it returns each read or write as a {@link Step} for the caller to carry out. A cached row may be stale, in which
 * case the next compare-and-set on that row fails.
 */
final class JobRowCache {
    private final Map<RowKey, @Nullable JobStateRow> rows = new LinkedHashMap<>();
    private @Nullable Run lastKnownRun;
    private Instant presumedDoneUntil = Instant.MIN;

    /**
     * Returns what the row {@link RowKey#LAST} held when this node last saw it, or null if it never did. This outlasts
     * {@link #clear} and the row itself.
     */
    @Nullable
    Run lastKnownRun() {
        return lastKnownRun;
    }

    /** Records the content of a row for {@link #lastKnownRun}, without caching it. */
    void remember(RowKey key, @Nullable JobStateRow row) {
        if (key.equals(RowKey.LAST) && row instanceof Run run) {
            lastKnownRun = run;
            presumedDoneUntil = Instant.MIN;
        }
    }

    /** Returns the time up to which other nodes may have run slots that {@link #lastKnownRun} does not show. */
    Instant presumedDoneUntil() {
        return presumedDoneUntil;
    }

    /** Sets {@link #presumedDoneUntil}, until this node next sees the row {@link RowKey#LAST}. */
    void presumeDoneUntil(Instant time) {
        presumedDoneUntil = time;
    }

    private void put(RowKey key, @Nullable JobStateRow row) {
        rows.put(key, row);
        remember(key, row);
    }

    /** Returns whether the row is not cached, and must be read. */
    boolean needsRead(RowKey key) {
        return !rows.containsKey(key);
    }

    /** Returns a cached row, or null if the store has no such row. */
    @Nullable
    JobStateRow get(RowKey key) {
        return rows.get(key);
    }

    /** Returns a step that reads the row from the store and caches it. */
    Step createReadStep(RowKey key) {
        return new Step.Read(key, row -> put(key, row));
    }

    /**
     * Removes the row from the cache, and returns a step that replaces the row by compare-and-set. If the store
     * confirms the write, the new row is cached.
     *
     * @param then receives whether the row was written
     */
    Step createReplaceStep(RowKey key, @Nullable JobStateRow expected, JobStateRow next, Consumer<Boolean> then) {
        rows.remove(key);
        return new Step.Replace(key, expected, next, isWritten -> {
            if (isWritten) {
                put(key, next);
            }
            then.accept(isWritten);
        });
    }

    void clear() {
        rows.clear();
    }
}
