package dev.regente.labs.process;

import dev.regente.sim.core.StableHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the messages that the nodes running a student's algorithm send during one simulation run. The messages stay in
 * the child JVM that runs the student's code, and the grader refers to them by number.
 */
final class SentMessages {
    private final List<Object> messages = new ArrayList<>();
    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final boolean search;

    /**
     * Creates an empty store.
     *
     * @param search whether the run is a state search by the model checker. If so, equal messages get the same number,
     *     which the model checker needs to recognize states that it has already visited
     */
    SentMessages(boolean search) {
        this.search = search;
    }

    /** Stores a message, and returns its number. */
    int add(Object message) {
        Integer known = search ? numbers.putIfAbsent(StableHash.of(message), messages.size()) : null;
        if (known != null) {
            return known;
        }
        messages.add(message);
        return messages.size() - 1;
    }

    Object get(int number) {
        return messages.get(number);
    }
}
