package dev.regente.election.storage;

import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * A durable sequence of records (values that a protocol saves, such as its votes), written in order and read once at
 * the start. Used by one thread at a time. After a failed write the content of the disk is unknown, so the store
 * accepts no more writes in this process: a retried fsync may report success although data was lost.
 */
public interface Store extends AutoCloseable {

    /** Returns the durable records of earlier processes, oldest first. Call it once: the store keeps no copy. */
    List<Value> takeRestored();

    /**
     * Writes these records, in this order, and returns when they are durable.
     *
     * @throws StorageException if this write or an earlier one failed; whether the records are on the disk is then
     *     unknown
     */
    void append(List<Value> records) throws StorageException;

    /** Returns the store that writes the file: this store, unless several stores share a file. */
    default Store fileStore() {
        return this;
    }

    /** Converts a record of this store to the form that {@link #fileStore} accepts. */
    default Value toFileEntry(Value record) {
        return record;
    }

    /**
     * Returns the random number that was assigned when the data directory was last found to be a copy; 0 if it never
     * was. See {@link dev.regente.election.kernel.Restored#copy}.
     */
    default long copyId() {
        return 0;
    }

    /** Closes the file. No write may be running. */
    @Override
    void close();
}
