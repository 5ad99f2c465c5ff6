package dev.regente.sim.core;

import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The disk of one node: the durable records and the unsynced writes of each part and store. A crash keeps the durable
 * records and, of the unsynced writes, a drawn number of the oldest.
 */
public final class SimDisk {
    private final Map<String, Store> stores = new TreeMap<>();
    private long identity;
    /** The number of the last copy from which it returned, 0 if none; see {@link Restored#copy}. */
    private long copy;
    /** The time, if the disk remembers what it contained before; else null. */
    private LongSupplier history;

    SimDisk(long identity) {
        this.identity = identity;
    }

    /** The random number that identifies this disk. */
    public long identity() {
        return identity;
    }

    /** The durable records, which every restart finds, oldest first. */
    public List<Value> durable(String part, String store) {
        Store found = stores.get(key(part, store));
        return found == null ? List.of() : List.copyOf(found.durable);
    }

    /** The writes that are not durable yet, oldest first. */
    public List<Value> unsynced(String part, String store) {
        Store found = stores.get(key(part, store));
        List<Value> records = new ArrayList<>();
        if (found != null) {
            found.unsynced.forEach(write -> records.add(write.record));
        }
        return List.copyOf(records);
    }

    Store open(String part, String name, Program program) {
        String key = key(part, name);
        Store store = stores.get(key);
        if (store == null) {
            store = new Store(part, name, program.keepsOnlyLast(part, name));
            store.history = history;
            stores.put(key, store);
        }
        return store;
    }

    List<Store> ofPart(String part) {
        List<Store> found = new ArrayList<>();
        for (Store store : stores.values()) {
            if (store.part.equals(part)) {
                found.add(store);
            }
        }
        return found;
    }

    /** The durable records of this part. */
    public Restored restored(String part) {
        Map<String, List<Value>> found = new TreeMap<>();
        ofPart(part).forEach(store -> found.put(store.name, store.durable));
        return new Restored(found, copy);
    }

    /**
     * Ends the process: each store keeps a drawn number of its unsynced writes, the oldest first. The next one may be
     * torn.
     *
     * @return the torn writes, in words that follow "crashes"; empty if there are none
     */
    String crash(Conditions.Storage storage, Supplier<Choices.Stream> choices) {
        StringBuilder torn = new StringBuilder();
        for (Store store : stores.values()) {
            store.makeDurable(store.drawSurvivors(storage.loseUnsynced(), choices));
            if (storage.tornWrites()
                    && store.syncing
                    && !store.unsynced.isEmpty()
                    && choices.get().choose(2) == 1) {
                torn.append(", a write to ").append(store.name).append(" is torn");
                if (storage.inPlace() && store.onlyLast) {
                    store.durable.clear();
                    torn.append(" and takes the record before it along");
                }
            }
            store.unsynced.clear();
            store.syncing = false;
            store.failed = false;
        }
        return torn.toString();
    }

    void wipe(long newIdentity) {
        stores.clear();
        identity = newIdentity;
        copy = 0;
    }

    /** Remembers from now on what it contains, so that a copy of it can return. */
    void keepHistory(LongSupplier time) {
        history = time;
        for (Store store : stores.values()) {
            store.history = time;
            store.remember();
        }
    }

    /**
     * Replaces the content by what it was at this time.
     *
     * @param number the number of the copy that the node sees; 0 if nothing shows that it is one
     */
    void returnTo(long nanos, long number) {
        // a copy contains at least the first record: an empty disk would be a new one
        long first = stores.values().stream()
                .filter(store -> !store.past.isEmpty())
                .mapToLong(store -> store.past.get(0).nanos())
                .min()
                .orElse(nanos);
        stores.values().forEach(store -> store.returnTo(Math.max(first, nanos)));
        copy = number == 0 ? copy : number;
    }

    private static String key(String part, String store) {
        return part + "/" + store;
    }

    /** A write that waits for its fsync. */
    record Write(long ticket, Value record, long cause) {}

    /** What a store contained from this time on: so many records, of which this was the last. */
    private record Past(long nanos, int size, Value last) {}

    /** A store of one part: one file on the disk. */
    static final class Store {
        final String part;
        final String name;
        final boolean onlyLast;
        final List<Value> durable = new ArrayList<>();
        final List<Write> unsynced = new ArrayList<>();
        boolean syncing;
        boolean failed;
        int batch;
        /** The time, if this store remembers its past; else null. */
        LongSupplier history;

        final List<Past> past = new ArrayList<>(0);

        Store(String part, String name, boolean onlyLast) {
            this.part = part;
            this.name = name;
            this.onlyLast = onlyLast;
        }

        /** Draws how many unsynced writes are on the disk after all: none after a failed one, as it left a gap. */
        int drawSurvivors(boolean mayLose, Supplier<Choices.Stream> choices) {
            if (failed) {
                return 0;
            }
            return mayLose && !unsynced.isEmpty() ? choices.get().choose(unsynced.size() + 1) : unsynced.size();
        }

        /** Makes the oldest writes durable and returns them. */
        List<Write> makeDurable(int count) {
            List<Write> oldest = unsynced.subList(0, count);
            List<Write> kept = new ArrayList<>(oldest);
            oldest.clear();
            for (Write write : kept) {
                if (onlyLast) {
                    durable.clear();
                }
                durable.add(write.record);
            }
            remember();
            return kept;
        }

        void remember() {
            if (history != null && !durable.isEmpty()) {
                past.add(new Past(history.getAsLong(), durable.size(), durable.get(durable.size() - 1)));
            }
        }

        void returnTo(long nanos) {
            while (!past.isEmpty() && past.get(past.size() - 1).nanos() > nanos) {
                past.remove(past.size() - 1);
            }
            int size = past.isEmpty() ? 0 : past.get(past.size() - 1).size();
            durable.subList(Math.min(size, durable.size()), durable.size()).clear();
            if (onlyLast && size > 0) {
                durable.clear();
                durable.add(past.get(past.size() - 1).last());
            }
        }
    }
}
