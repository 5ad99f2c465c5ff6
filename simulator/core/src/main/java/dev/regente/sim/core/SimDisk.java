package dev.regente.sim.core;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The simulated disk of one node. It holds stores, which are named files of records. Each store has durable records,
 * and writes that still wait for their fsync. A crash keeps all durable records, and a randomly chosen prefix of the
 * unsynced writes.
 *
 * <p>Each store belongs to one of the node's {@linkplain Kernel kernels}. The parameter {@code part} is always the name
 * of that kernel.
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

    /** Returns whether a process has written to this disk. */
    public boolean wasWritten() {
        return !stores.isEmpty();
    }

    /** Returns the durable records of the given store, oldest first. These records survive a restart. */
    public List<Value> durable(String part, String store) {
        Store found = stores.get(storeKey(part, store));
        return found == null ? List.of() : List.copyOf(found.durable);
    }

    /** Returns the records that were written to the given store but are not durable yet, oldest first. */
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
     * Simulates what a crash does to the disk. Each store keeps a random prefix of its unsynced writes. The write after
     * that prefix may be torn, which means that it was only partly written and is lost.
     *
     * @return a description of the torn writes, which the caller appends to the description of the crash in the trace;
     *     empty if there are none
     */
    String simulateCrash(Conditions.Storage storage, Supplier<Choices.Stream> choices) {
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

    /** Erases all stores and gives the disk a new identity, as if the disk had been replaced. */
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
     * Restores the contents that the disk had at the given time, as if from a backup.
     *
     * @param number the id of the backup, from which the node can tell at its next start that its disk was restored; 0
     *     if the node cannot detect the restore
     */
    void restoreStateAt(long nanos, long number) {
        // Never go back to before the first record was written, because the node would take an empty disk for a new
        // one.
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

    /**
     * A write that waits for its fsync.
     *
     * @param ticket the number by which the kernel is told that this write has succeeded or failed
     * @param cause the number of the event in which the kernel requested the write
     */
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
         * Decides at random how many of the unsynced writes have reached the disk when a crash or a disk failure
         * happens. If {@code mayLose} is false, all of them have. After an earlier failed write none survive, because
         * that write left a gap in the file.
         */
        int drawSurvivingWriteCount(boolean mayLose, Supplier<Choices.Stream> choices) {
            if (failed) {
                return 0;
            }
            return mayLose && !unsynced.isEmpty() ? choices.get().choose(unsynced.size() + 1) : unsynced.size();
        }

        /** Makes the oldest {@code count} unsynced writes durable, and returns them. */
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
