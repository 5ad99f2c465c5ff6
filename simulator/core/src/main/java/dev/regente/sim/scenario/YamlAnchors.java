package dev.regente.sim.scenario;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The anchors of one YAML text. Limits how much its aliases repeat, because aliases of aliases grow exponentially. */
final class YamlAnchors {
    private static final int MAX_REPEATED_CHARS = 1_000_000;

    private record Anchored(YamlTree value, long chars) {}

    private final Map<String, Anchored> values = new HashMap<>(); // only used for lookups
    private long chars;
    private long repeatedChars;

    /** Counts a key or a scalar. */
    void count(String text) {
        chars += text.length() + 2;
    }

    /** Reads a value, and keeps it if {@code anchor} is not null. */
    YamlTree define(String anchor, Supplier<YamlTree> read) {
        long before = chars;
        values.remove(anchor);
        count("");
        YamlTree value = read.get();
        if (anchor != null) {
            values.put(anchor, new Anchored(value, chars - before));
        }
        return value;
    }

    /**
     * Returns the value of an alias.
     *
     * @throws IllegalArgumentException if it has none, or repeats too much
     */
    YamlTree resolve(String alias) {
        Anchored found = values.get(alias);
        if (found == null) {
            throw new IllegalArgumentException(
                    "*" + alias + " needs a complete value with the anchor &" + alias + " before it");
        }
        chars += found.chars();
        repeatedChars += found.chars();
        if (repeatedChars > MAX_REPEATED_CHARS) {
            throw new IllegalArgumentException(
                    "the aliases repeat more than " + MAX_REPEATED_CHARS + " characters; use fewer of them");
        }
        return found.value();
    }
}
