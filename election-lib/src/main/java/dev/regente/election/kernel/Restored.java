package dev.regente.election.kernel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The records that this node wrote to disk before its restart, grouped by the named store to which they were written.
 *
 * @param stores the records of each store in the order of writing, by the name of the store. A store that keeps only
 *     its last record has at most one
 * @param copy a random number that identifies the last time the data directory was restored from a backup or moved, or
 *     0 if no such event is known. After such an event, the records may be older than the last vote of this node
 */
public record Restored(Map<String, List<Value>> stores, long copy) {

    /** The empty set of records, as in a new data directory. */
    public static final Restored NOTHING = new Restored(Map.of());

    /** Creates the records of a data directory that was never copied. */
    public Restored(Map<String, List<Value>> stores) {
        this(stores, 0);
    }

    /**
     * Copies the map and sorts it by name, so that a simulated run never depends on the iteration order of a hash map.
     */
    public Restored {
        TreeMap<String, List<Value>> sorted = new TreeMap<>();
        stores.forEach((name, records) -> sorted.put(name, List.copyOf(records)));
        stores = java.util.Collections.unmodifiableMap(sorted);
    }

    /** Returns all records of {@code store}, oldest first; empty if there are none. */
    public List<Value> all(String store) {
        return stores.getOrDefault(store, List.of());
    }

    /** Returns the newest record of {@code store}. */
    public Optional<Value> last(String store) {
        List<Value> records = all(store);
        return records.isEmpty() ? Optional.empty() : Optional.of(records.get(records.size() - 1));
    }
}
