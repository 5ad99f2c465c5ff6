package dev.regente.election.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.schedule.kernel.JobStateRow;
import dev.regente.election.schedule.kernel.JobStateRow.GapEnd;
import dev.regente.election.schedule.kernel.JobStateRow.Lock;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import dev.regente.election.schedule.kernel.JobStateRow.ScheduleVersion;
import dev.regente.election.schedule.kernel.Step;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the rows of one job in a {@link SlotStore}. A job has several kinds of rows, such as its last run
 * and its lock, but a store can hold only the three fields of a {@link Slot} under a name. This class gives each kind
 * of row a name, and encodes its content in those three fields. Existing installations have stored these names and
 * encodings, so neither may change. Thread-safe.
 *
 * <p>The package {@link dev.regente.election.schedule.kernel} defines the terms, such as claim and gap.
 */
final class JobRows {
    private static final String SCHEDULE = "/schedule";

    private final String job;
    private final SlotStore store;
    private volatile @Nullable String formerName;
    /** The cluster for which these rows are kept apart from those under the job's plain name; null if they are not. */
    private volatile @Nullable String cluster;

    JobRows(String job, SlotStore store) {
        if (job.isEmpty() || job.length() > SlotStore.LONGEST_NAME) {
            throw new IllegalArgumentException(
                    "the name of a job must have 1 to " + SlotStore.LONGEST_NAME + " characters, not " + job.length());
        }
        this.job = job;
        this.store = store;
    }

    /**
     * Records that this process has the job. The check for renamed jobs then knows that this job still exists, and does
     * not take its name for the former name of a new job.
     */
    void registerLocally() {
        if (store instanceof JdbcSlots database) {
            database.localJobs().add(job);
        }
    }

    String job() {
        return job;
    }

    /** Returns the name under which an operator finds the job's row in the store. */
    String storedName() {
        return store instanceof JdbcSlots database ? database.toRowKey(qualify(job)) : qualify(job);
    }

    /** Returns whether the application has said that the store belongs to one cluster. */
    boolean isStoreOfOneCluster() {
        return store instanceof JdbcSlots database && database.hasCluster();
    }

    /** Uses the rows {@code JOB@CLUSTER} from now on; see {@link JobOwnership}. */
    void moveTo(String owner) {
        cluster = owner;
    }

    /** Returns the rows that {@link #moveTo} would use. */
    JobRows rowsOf(String owner) {
        JobRows other = new JobRows(job, store);
        other.moveTo(owner);
        return other;
    }

    private String qualify(String name) {
        if (cluster == null) {
            return name;
        }
        String qualified = name + "@" + cluster;
        return qualified.length() <= SlotStore.LONGEST_NAME ? qualified : Long.toHexString(hash(qualified));
    }

    boolean supportsRunLock() {
        return store.keepsRunsApart();
    }

    void setFormerName(String name) {
        formerName = name;
    }

    boolean hasFormerName() {
        return formerName != null;
    }

    String toRowName(RowKey key) {
        return switch (key.kind()) {
            case LAST -> qualify(job);
            case LAST_UNDER_FORMER_NAME -> qualify(formerName);
            case LAST_IN_GAP -> appendSuffix("/gap" + key.gap());
            case GAP_END -> appendSuffix("/gap" + key.gap() + "-end");
            case SCHEDULE -> appendSuffix(SCHEDULE);
            case LOCK -> appendSuffix("/running");
        };
    }

    /** Appends a suffix to the job's name. A result that would be too long is shortened, and a hash keeps it unique. */
    private String appendSuffix(String suffix) {
        String name = qualify(job);
        if (name.length() + suffix.length() <= SlotStore.LONGEST_NAME) {
            return name + suffix;
        }
        String end = "~" + Integer.toHexString(name.hashCode()) + suffix;
        return name.substring(0, SlotStore.LONGEST_NAME - end.length()) + end;
    }

    static Slot encode(JobStateRow row) {
        if (row instanceof Run run) {
            return new Slot(run.slot(), run.token(), run.done());
        } else if (row instanceof GapEnd end) {
            return new Slot(end.slot(), end.writer(), true);
        } else if (row instanceof ScheduleVersion schedule) {
            return new Slot(schedule.since(), schedule.fingerprint(), true);
        }
        Lock lock = (Lock) row;
        long token = lock.holder() << Lock.HEARTBEAT_BITS | lock.heartbeats();
        return new Slot(Instant.ofEpochMilli(lock.limitMillis()), token, lock.released());
    }

    static JobStateRow decode(RowKey key, Slot slot) {
        return switch (key.kind()) {
            case LAST, LAST_UNDER_FORMER_NAME, LAST_IN_GAP -> new Run(slot.time(), slot.token(), slot.done());
            case GAP_END -> new GapEnd(slot.time(), slot.token());
            case SCHEDULE -> new ScheduleVersion(slot.time(), slot.token());
            case LOCK ->
                new Lock(
                        slot.time().toEpochMilli(),
                        slot.token() >> Lock.HEARTBEAT_BITS,
                        (int) (slot.token() & ((1 << Lock.HEARTBEAT_BITS) - 1)),
                        slot.done());
        };
    }

    @Nullable
    JobStateRow read(RowKey key) throws IOException, SQLException {
        return store.read(toRowName(key)).map(slot -> decode(key, slot)).orElse(null);
    }

    boolean replace(RowKey key, @Nullable JobStateRow expected, JobStateRow next) throws IOException, SQLException {
        return store.replace(toRowName(key), expected == null ? null : encode(expected), encode(next));
    }

    /** Reads one of the job's rows that its kernel does not use, such as {@code JOB/zone}. */
    Optional<Slot> readNote(String suffix) throws IOException, SQLException {
        return store.read(appendSuffix(suffix));
    }

    /** Writes such a row. Returns false if another node has changed it first. */
    boolean replaceNote(String suffix, @Nullable Slot expected, Slot next) throws IOException, SQLException {
        return store.replace(appendSuffix(suffix), expected, next);
    }

    /** Returns the positive number that stands for a name in a row, which has no column for text. */
    static long hash(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).getMostSignificantBits() & Long.MAX_VALUE;
    }

    /**
     * Performs the read or write that the job's state machine has requested, and passes the result to the step's
     * callback.
     */
    void performStep(Step step) throws IOException, SQLException {
        if (step instanceof Step.Read read) {
            read.answer().accept(read(read.key()));
        } else if (step instanceof Step.Replace write) {
            write.answer().accept(replace(write.key(), write.expected(), write.next()));
        }
    }

    /** Marks an unfinished slot as done, and records the skip in the same transaction. Returns false if there is none. */
    boolean skip(Instant slot) throws IOException, SQLException {
        JdbcSlots database = (JdbcSlots) store;
        for (int gap = -1; gap < RowKey.GAPS; gap++) {
            RowKey key = gap < 0 ? RowKey.LAST : RowKey.lastInGap(gap);
            if (read(key) instanceof Run run && !run.done() && run.slot().equals(slot)) {
                Slot done = encode(run.asDone());
                return database.replaceAndRunInTransaction(toRowName(key), encode(run), done, connection -> {
                    database.insertInTransaction(connection, appendSuffix("/skipped-" + slot.toEpochMilli()), done);
                    return true;
                });
            }
        }
        return false;
    }

    /**
     * Finds the jobs that this process does not have, and whose schedule has the hash {@code fingerprint}. Returns the
     * time of each job's last run, by job name. The result is empty unless the store is a database, because other
     * stores cannot list their jobs.
     */
    Map<String, Instant> findOtherJobsWithSchedule(long fingerprint) throws IOException, SQLException {
        Map<String, Instant> others = new TreeMap<>();
        if (store instanceof JdbcSlots database) {
            for (String row : database.findNamesWithToken(fingerprint)) {
                if (row.endsWith(SCHEDULE) && !row.equals(toRowName(RowKey.SCHEDULE))) {
                    String other = row.substring(0, row.length() - SCHEDULE.length());
                    store.read(other)
                            .filter(last ->
                                    last.token() > 0 && !database.localJobs().contains(other))
                            .ifPresent(last -> others.put(other, last.time()));
                }
            }
        }
        return others;
    }

    /**
     * Reads the time of the last slot that was claimed; empty if the job never ran. If {@code now} lies in a gap,
     * returns the last slot that was claimed within that gap instead.
     *
     * @param newest the content of the row {@link RowKey#LAST}
     */
    Optional<Instant> readLastSlotAt(@Nullable Run newest, Instant now) throws IOException, SQLException {
        Run last = newest;
        for (int gap = 0; gap < RowKey.GAPS && last != null && last.slot().isAfter(now); gap++) {
            if (read(RowKey.gapEnd(gap)) instanceof GapEnd end
                    && now.isBefore(end.slot())
                    && read(RowKey.lastInGap(gap)) instanceof Run run
                    && !now.isBefore(run.slot())) {
                last = run;
            }
        }
        return Optional.ofNullable(last).filter(run -> run.token() > 0).map(Run::slot);
    }
}
