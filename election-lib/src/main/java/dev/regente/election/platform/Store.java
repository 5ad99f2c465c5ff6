package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * A durable sequence of records (values that a protocol saves, such as its votes), written in order and read once at
 * the start. Used by one thread at a time.
 *
 * <p>After a failed write, the store accepts no more writes in this process. The content of the disk is then unknown,
 * and retrying is not safe, because a second fsync may report success although data was lost.
 */
public interface Store extends AutoCloseable {

    /**
     * Returns the records that were on disk when the store was opened, oldest first. Call it only once, because the
     * store may drop its copy of them.
     */
    List<Value> takeRestored();

    /**
     * Writes these records, in this order, and returns when they are durable.
     *
     * @throws StorageException if this write or an earlier one failed; whether the records are on the disk is then
     *     unknown
     */
    void append(List<Value> records) throws StorageException;

    /**
     * Returns the store that owns the underlying file. Usually that is this store. If several stores share a file, they
     * all return the same object, so that a caller can write their records with one fsync.
     */
    default Store fileStore() {
        return this;
    }

    /**
     * Converts a record of this store into the record that must be appended to {@link #fileStore} in its place. Unless
     * the file is shared, that is the record itself.
     */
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
