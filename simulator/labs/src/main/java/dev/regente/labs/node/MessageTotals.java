package dev.regente.labs.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts messages by type. Thread-safe. */
final class MessageTotals {
    /** Types may come from another machine, so their number is limited. */
    private static final int MAX_TYPES = 50;

    private final Map<String, Long> counts = new LinkedHashMap<>();

    synchronized void count(String type) {
        counts.merge(counts.size() < MAX_TYPES || counts.containsKey(type) ? type : "...", 1L, Long::sum);
    }

    /** Returns a text such as {@code 3 (2 Election, 1 Answer)}. */
    synchronized String describe() {
        long total = counts.values().stream().mapToLong(Long::longValue).sum();
        return total == 0
                ? "0"
                : counts.entrySet().stream()
                        .map(type -> type.getValue() + " " + type.getKey())
                        .collect(Collectors.joining(", ", total + " (", ")"));
    }
}
