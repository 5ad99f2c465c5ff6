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
 * The simulated disk of one node, with the durable records and the unsynced writes of each store (a named file of
 * records). A crash keeps all durable records, and a randomly chosen prefix of the unsynced writes.
 *
 * <p>A kernel is a protocol, written as a deterministic state machine.
 */
public final class SimDisk {
    private final Map<String, Store> stores = new TreeMap<>();
    private long identity;
    /**
     * Identifies the backup from which this disk was last restored, or 0 if there is none; see {@link Restored#copy}.
     */
    private long copy;
    /** Supplies the current time while the disk keeps a history of its contents; otherwise null. */
    private LongSupplier history;

    SimDisk(long identity) {
        this.identity = identity;
    }

    /** Returns the random number that identifies this disk. */
    public long identity() {
        return identity;
    }

    /** Returns the durable records, which every restart finds, oldest first. */
    public List<Value> durable(String part, String store) {
        Store found = stores.get(storeKey(part, store));
        return found == null ? List.of() : List.copyOf(found.durable);
    }

    /** Returns the writes that are not durable yet, oldest first. */
    public List<Value> unsynced(String part, String store) {
        Store found = stores.get(storeKey(part, store));
        List<Value> records = new ArrayList<>();
        if (found != null) {
            found.unsynced.forEach(write -> records.add(write.record));
        }
        return List.copyOf(records);
    }

    Store getOrCreateStore(String part, String name, Program program) {
        String key = storeKey(part, name);
        Store store = stores.get(key);
        if (store == null) {
            store = new Store(part, name, program.keepsOnlyLast(part, name));
            store.history = history;
            stores.put(key, store);
        }
        return store;
    }

    List<Store> storesOfKernel(String part) {
        List<Store> found = new ArrayList<>();
        for (Store store : stores.values()) {
            if (store.part.equals(part)) {
                found.add(store);
            }
        }
        return found;
    }

    /** Returns the durable records of the kernel named {@code part}, as it finds them when it starts. */
    public Restored restored(String part) {
        Map<String, List<Value>> found = new TreeMap<>();
        storesOfKernel(part).forEach(store -> found.put(store.name, store.durable));
        return new Restored(found, copy);
    }

    /**
     * Applies a crash: each store keeps a random prefix of its unsynced writes, and the write after that prefix may be
     * torn.
     *
     * @return a description of the torn writes, to be appended to the word "crashes"; empty if there are none
     */
    String crash(Conditions.Storage storage, Supplier<Choices.Stream> choices) {
        StringBuilder torn = new StringBuilder();
        for (Store store : stores.values()) {
            store.makeDurable(store.drawSurvivingWriteCount(storage.loseUnsynced(), choices));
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

    /** Starts to keep a history of the contents, so that an older state can be restored later. */
    void startKeepingHistory(LongSupplier time) {
        history = time;
        for (Store store : stores.values()) {
            store.history = time;
            store.recordSnapshot();
        }
    }

    /**
     * Restores the contents that the disk had at the given time.
     *
     * @param number the id by which the node can recognize the backup; 0 if the node cannot detect the restore
     */
    void restoreStateAt(long nanos, long number) {
        // A backup contains at least the first record, because an empty disk would look like a new one.
        long first = stores.values().stream()
                .filter(store -> !store.snapshots.isEmpty())
                .mapToLong(store -> store.snapshots.get(0).nanos())
                .min()
                .orElse(nanos);
        stores.values().forEach(store -> store.restoreStateAt(Math.max(first, nanos)));
        copy = number == 0 ? copy : number;
    }

    private static String storeKey(String part, String store) {
        return part + "/" + store;
    }

    /** A write that waits for its fsync. */
    record Write(long ticket, Value record, long cause) {}

    /** The state of a store from the time {@code nanos} on: its number of records, and the last of them. */
    private record Snapshot(long nanos, int size, Value last) {}

    /** A named store of one kernel, which corresponds to one file on the disk. */
    static final class Store {
        final String part;
        final String name;
        final boolean onlyLast;
        final List<Value> durable = new ArrayList<>();
        final List<Write> unsynced = new ArrayList<>();
        boolean syncing;
        boolean failed;
        int batch;
        /** Supplies the current time while this store keeps a history; otherwise null. */
        LongSupplier history;

        final List<Snapshot> snapshots = new ArrayList<>(0);

        Store(String part, String name, boolean onlyLast) {
            this.part = part;
            this.name = name;
            this.onlyLast = onlyLast;
        }

        /**
         * Draws how many unsynced writes reached the disk anyway. None survive after a failed write, because that write
         * left a gap in the file.
         */
        int drawSurvivingWriteCount(boolean mayLose, Supplier<Choices.Stream> choices) {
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
            recordSnapshot();
            return kept;
        }

        void recordSnapshot() {
            if (history != null && !durable.isEmpty()) {
                snapshots.add(new Snapshot(history.getAsLong(), durable.size(), durable.get(durable.size() - 1)));
            }
        }

        void restoreStateAt(long nanos) {
            while (!snapshots.isEmpty() && snapshots.get(snapshots.size() - 1).nanos() > nanos) {
                snapshots.remove(snapshots.size() - 1);
            }
            int size = snapshots.isEmpty()
                    ? 0
                    : snapshots.get(snapshots.size() - 1).size();
            durable.subList(Math.min(size, durable.size()), durable.size()).clear();
            if (onlyLast && size > 0) {
                durable.clear();
                durable.add(snapshots.get(snapshots.size() - 1).last());
            }
        }
    }
}
