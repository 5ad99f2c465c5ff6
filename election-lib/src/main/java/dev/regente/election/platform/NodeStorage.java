package dev.regente.election.platform;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The stores of a running node, which are closed together. They are files in the node's data directory, or are kept in
 * memory if the node has no such directory.
 *
 * <p>A store keeps records, which are the values that a protocol saves, such as its votes.
 */
public final class NodeStorage implements AutoCloseable {
    /** The data directory, or null if the node has none. */
    private final DataDirectory directory;

    private final long identity;
    private final List<Store> opened = new ArrayList<>();
    /**
     * The stores of a node without a data directory, by name. They are kept here so that a store still has its last
     * record when the node reopens it after a failure.
     */
    private final Map<String, Store> inMemory = new ConcurrentHashMap<>();

    private RecordTable table;

    private NodeStorage(DataDirectory directory, long identity) {
        this.directory = directory;
        this.identity = identity;
    }

    /**
     * Opens the storage of a node.
     *
     * @param data the data directory, or empty if the node has none
     * @throws StorageException in the same cases as {@link DataDirectory#open}
     */
    public static NodeStorage open(Optional<Path> data, String cluster, NodeId self) throws StorageException {
        if (data.isEmpty()) {
            // A node without a data directory gets a negative identity.
            return new NodeStorage(null, new SecureRandom().nextLong() | Long.MIN_VALUE);
        }
        DataDirectory directory = DataDirectory.open(data.get(), cluster, self);
        return new NodeStorage(directory, directory.identity());
    }

    /** Creates in-memory storage for a process that has already chosen its random identity. */
    public static NodeStorage inMemory(long identity) {
        return new NodeStorage(null, identity);
    }

    /** Returns the random number that identifies the data directory or, if there is no directory, this process. */
    public long identity() {
        return identity;
    }

    /** Returns whether the data directory has a store of this name; false without a directory. */
    public boolean hasStore(String name) {
        return directory != null && directory.hasStore(name);
    }

    /** Opens a store that keeps its last record. */
    public Store openRecordStore(String name) throws StorageException {
        return directory == null ? inMemory(name) : registerForClosing(directory.openRecordStore(name));
    }

    /** Opens a store that keeps all records since the last snapshot. */
    public Store openJournal(String name, Predicate<Value> isSnapshot) throws StorageException {
        return registerForClosing(directory == null ? new MemoryStore() : directory.openJournal(name, isSnapshot));
    }

    private Store registerForClosing(Store store) {
        opened.add(store);
        return store;
    }

    /**
     * Opens a {@link RecordTable}, a single file that holds many stores. Those stores are then opened with
     * {@link #openRow}.
     */
    public void openTable(String name) throws StorageException {
        if (directory != null) {
            table = directory.openTable(name);
            registerForClosing(table);
        }
    }

    /** Returns the rows that the {@linkplain #openTable table} of the data directory has. */
    public List<Store> listRows() {
        return table == null ? List.of() : table.listRows();
    }

    /** Opens one row of the {@linkplain #openTable table} as a store that keeps its last record. Thread-safe. */
    public Store openRow(String name) throws StorageException {
        return table == null ? inMemory(name) : table.openRow(name);
    }

    private Store inMemory(String name) {
        return inMemory.computeIfAbsent(name, any -> new MemoryStore());
    }

    /**
     * Returns a file of the data directory that was deleted or replaced; empty if none was. Call it on the thread that
     * writes.
     */
    public Optional<Path> findDeletedFile() {
        return directory == null ? Optional.empty() : directory.findDeletedFile();
    }

    /** Closes all stores and unlocks the directory. No write may be running. Can be called more than once. */
    @Override
    public void close() {
        opened.forEach(Store::close);
        if (directory != null) {
            directory.close();
        }
    }
}
