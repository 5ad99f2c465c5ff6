package dev.regente.election.schedule;

import dev.regente.election.jdbc.TableCache;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stores, for each job, the last {@linkplain Schedule slot} that a leader has claimed. A leader claims a slot by
 * writing it to this store before the run, so that no other node runs the same slot. All nodes of a cluster use the
 * same store. Thread-safe; methods block.
 *
 * @see #inDatabase
 * @see #inFiles
 */
public interface SlotStore {
    /** The longest name of a job, in characters. */
    int LONGEST_NAME = TableCache.LONGEST_JOB_NAME;

    /**
     * The last slot of a job.
     *
     * @param time the time at which the run was due, in whole milliseconds
     * @param token the fencing token of the leader that claimed the run, or 0 if no leader has claimed one yet
     * @param done whether its work has ended
     */
    record Slot(Instant time, long token, boolean done) {}

    /** Returns the last slot that was claimed, or empty if the job never ran. */
    Optional<Slot> read(String job) throws IOException, SQLException;

    /**
     * Atomically writes a slot if the last one is still the expected one. The slot is durable when this returns.
     *
     * @param expected the slot that the caller has read last, or null if the job has never run
     * @return false if another node has changed the slot first, in which case nothing was written
     */
    boolean replace(String job, @Nullable Slot expected, Slot slot) throws IOException, SQLException;

    /**
     * Returns whether this store supports the lock that keeps runs on two nodes from overlapping. A job then stores an
     * additional row {@code JOB/running}, and updates it from a second thread.
     */
    default boolean keepsRunsApart() {
        return this instanceof JdbcSlots || this instanceof FileSlotStore;
    }

    /** Creates a store in the table {@link JdbcSlots#TABLE} of a relational database. */
    static JdbcSlots inDatabase(DataSource database) {
        return new JdbcSlots(database, JdbcSlots.TABLE);
    }

    /**
     * Creates a store in files, for nodes that all run on one machine.
     *
     * @param directory the directory, which must be the same for all nodes; it is created if it does not exist
     */
    static SlotStore inFiles(Path directory) {
        return new FileSlotStore(directory);
    }
}
