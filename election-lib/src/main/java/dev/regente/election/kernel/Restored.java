package dev.regente.election.kernel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The records that an earlier process of this node made durable.
 *
 * @param stores by store name, the records in the order of writing; a store that keeps only its last record has at most
 *     one
 * @param copy 0 if the host knows of no copy of these records. Otherwise a random number that identifies the last time they were
 *     restored from a backup or moved. After that, the records may be older than the last vote of this node
 */
public record Restored(Map<String, List<Value>> stores, long copy) {

    /** No records, as on a new disk. */
    public static final Restored NOTHING = new Restored(Map.of());

    /** Creates the records of a disk that was never copied. */
    public Restored(Map<String, List<Value>> stores) {
        this(stores, 0);
    }

    /** Copies the map and sorts it by name, so that no run depends on the order of a hash map. */
    public Restored {
        TreeMap<String, List<Value>> sorted = new TreeMap<>();
        stores.forEach((name, records) -> sorted.put(name, List.copyOf(records)));
        stores = java.util.Collections.unmodifiableMap(sorted);
    }

    /** All records of this store, oldest first; empty if there are none. */
    public List<Value> all(String store) {
        return stores.getOrDefault(store, List.of());
    }

    /** The newest record of this store. */
    public Optional<Value> last(String store) {
        List<Value> records = all(store);
        return records.isEmpty() ? Optional.empty() : Optional.of(records.get(records.size() - 1));
    }
}
