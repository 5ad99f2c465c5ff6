package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.RowKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rows as this node has read or written them. They may be out of date, which the next compare-and-set shows. */
final class KnownRows {
    private final Map<RowKey, @Nullable Row> rows = new LinkedHashMap<>();

    boolean lacks(RowKey key) {
        return !rows.containsKey(key);
    }

    /** Returns a known row; null if the store has none. */
    @Nullable
    Row get(RowKey key) {
        return rows.get(key);
    }

    Step read(RowKey key) {
        return new Step.Read(key, row -> rows.put(key, row));
    }

    /** Unless the write is acknowledged, the row is unknown afterwards. */
    Step replace(RowKey key, @Nullable Row expected, Row next, Consumer<Boolean> then) {
        rows.remove(key);
        return new Step.Replace(key, expected, next, isWritten -> {
            if (isWritten) {
                rows.put(key, next);
            }
            then.accept(isWritten);
        });
    }

    void forget() {
        rows.clear();
    }
}
