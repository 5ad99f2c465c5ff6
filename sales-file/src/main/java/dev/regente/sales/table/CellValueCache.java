package dev.regente.sales.table;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Caches the results of a function for a few thousand texts, because the cells of a column are often equal. Not
 * thread-safe.
 */
public final class CellValueCache<V> implements Function<String, V> {
    private static final int MAX_ENTRIES = 4_000;
    private static final int MAX_KEY_LENGTH = 300;

    private final Function<String, V> function;
    private final Map<String, V> results = new HashMap<>();

    /** The last text and its result. Most texts are empty or repeat the line above, and need no hashing. */
    private String lastText;

    private V lastResult;

    /**
     * Creates an empty cache.
     *
     * @param function the function whose results are cached; a null result is allowed, but may be computed again
     */
    public CellValueCache(Function<String, V> function) {
        this.function = function;
    }

    @Override
    public V apply(String text) {
        if (text.length() > MAX_KEY_LENGTH) {
            return function.apply(text);
        }
        if (!text.equals(lastText)) {
            if (results.size() > MAX_ENTRIES) {
                results.clear();
            }
            lastResult = results.computeIfAbsent(text, function);
            lastText = text;
        }
        return lastResult;
    }
}
