package dev.regente.kit.operations;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts what the episodes have drawn, done and judged. Thread-safe. */
final class Counts {
    private final Map<String, Map<String, Integer>> byTopic = new TreeMap<>();

    synchronized void add(String topic, Object what) {
        byTopic.computeIfAbsent(topic, any -> new TreeMap<>()).merge(what.toString(), 1, Integer::sum);
    }

    synchronized int get(String topic, String what) {
        return byTopic.getOrDefault(topic, Map.of()).getOrDefault(what, 0);
    }

    @Override
    public synchronized String toString() {
        return byTopic.entrySet().stream()
                .map(topic -> topic.getKey() + ": " + topic.getValue())
                .collect(Collectors.joining("\n"));
    }
}
