package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.RowKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cache of a scheduled job's rows in its store, as this node has last read or written them. A row may be stale, in
 * which case the next compare-and-set on it fails.
 */
final class JobRowCache {
    private final Map<RowKey, @Nullable Row> rows = new LinkedHashMap<>();

    /** Returns whether the row is not cached, and must be read. */
    boolean needsRead(RowKey key) {
        return !rows.containsKey(key);
    }

    /** Returns a cached row, or null if the store has no such row. */
    @Nullable
    Row get(RowKey key) {
        return rows.get(key);
    }

    /** Returns a step that reads the row from the store and caches it. */
    Step createReadStep(RowKey key) {
        return new Step.Read(key, row -> rows.put(key, row));
    }

    /** Returns a compare-and-set step. The row is cached again only if the store confirms the write. */
    Step createReplaceStep(RowKey key, @Nullable Row expected, Row next, Consumer<Boolean> then) {
        rows.remove(key);
        return new Step.Replace(key, expected, next, isWritten -> {
            if (isWritten) {
                rows.put(key, next);
            }
            then.accept(isWritten);
        });
    }

    void clear() {
        rows.clear();
    }
}
