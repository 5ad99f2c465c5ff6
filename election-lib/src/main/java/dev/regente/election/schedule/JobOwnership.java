package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import dev.regente.election.schedule.kernel.JobStateRow.ScheduleVersion;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Keeps apart the jobs of clusters that share a store and a job name. The first cluster records itself as the
 * <em>owner</em> of the rows under the job's plain name, so a job that only one cluster has never changes its rows. Each
 * other cluster gets rows of its own, which continue after the last slot of the plain ones: it may have shared them
 * under an earlier release, or have owned them under another name.
 *
 * <p>Any thread may call {@link #findRows}. The job's poll calls {@link #trySettle}.
 */
final class JobOwnership {
    private static final String OWNER = "/owner";
    private static final String SUCCESSOR = "/heir";

    private final JobRows rows;
    private final RunLockDriver lock;
    private final DueSlots slots;
    private final Instant createdAt;

    /** Null until the application or a real election has named the cluster. */
    private volatile @Nullable String cluster;

    private volatile boolean isNamedByApplication;
    private volatile boolean isSettled;
    /** The plain row as it was when this node became the leader. Later runs in it are another cluster's. */
    private @Nullable Run inherited;

    JobOwnership(JobRows rows, RunLockDriver lock, DueSlots slots, Instant createdAt) {
        this.rows = rows;
        this.lock = lock;
        this.slots = slots;
        this.createdAt = createdAt;
        this.isSettled = rows.isStoreOfOneCluster();
    }

    void setCluster(String name) {
        cluster = name;
        isNamedByApplication = true;
    }

    /** Moves to this cluster's own rows if it has some. Returns false if the rows are still another cluster's. */
    boolean findRows() throws IOException, SQLException {
        String name = cluster;
        if (isSettled || name == null) {
            return true;
        } else if (rows.rowsOf(name).read(RowKey.LAST) != null) {
            moveToOwnRows();
            return true;
        }
        return rows.readNote(OWNER).map(createOwnerRow()::equals).orElse(true);
    }

    /**
     * Decides which rows the job uses. Returns false while that is open.
     *
     * @param isMoving whether the job is moving from another election, which may be that of another cluster
     */
    boolean trySettle(LeaderElection election, boolean leads, boolean isMoving) throws IOException, SQLException {
        // config() returns null if the election is a mock.
        if (cluster == null && election instanceof Election real && real.config() != null) {
            cluster = real.config().cluster();
        }
        if (isSettled || cluster == null) {
            return true;
        }
        if (findRows()) {
            isSettled = isSettled || tryBecomeOwner();
        } else if (isMoving && !isNamedByApplication) {
            isSettled = true;
        } else if (!leads) {
            inherited = null;
        } else if (tryCreateOwnRow()) {
            moveToOwnRows();
        }
        return isSettled;
    }

    private boolean tryBecomeOwner() throws IOException, SQLException {
        Slot own = createOwnerRow();
        return (rows.readNote(OWNER).isEmpty() && rows.replaceNote(OWNER, null, own))
                || rows.readNote(OWNER).filter(own::equals).isPresent();
    }

    private Slot createOwnerRow() {
        return new Slot(Instant.EPOCH, JobRows.hash(cluster), true);
    }

    private void moveToOwnRows() {
        rows.moveTo(cluster);
        isSettled = true;
    }

    /** Returns false while a run in the plain row goes on, because an earlier leader of this cluster may commit it. */
    private boolean tryCreateOwnRow() throws IOException, SQLException {
        // Read the lock first: a run marks its slot as done before it releases the lock.
        boolean isRunning = lock.observeOtherRun();
        Run present = (Run) rows.read(RowKey.LAST);
        if (present == null) {
            return true;
        }
        boolean isFirstLook = inherited == null;
        inherited = isFirstLook ? present : inherited;
        boolean isOpen = !present.done() && present.slot().equals(inherited.slot());
        if (isOpen && (isRunning || isFirstLook)) {
            return false;
        }
        ScheduleVersion schedule = (ScheduleVersion) rows.read(RowKey.SCHEDULE);
        boolean continues =
                (schedule == null || schedule.fingerprint() == slots.computeFingerprint()) && tryBecomeSuccessor();
        Instant scheduledSince = schedule == null ? Instant.EPOCH : schedule.since();
        Instant since = continues ? scheduledSince : createdAt;
        // The owner's tokens cannot be compared with this cluster's, so a slot that has run gets the smallest.
        Run first = since.isAfter(inherited.slot())
                ? new Run(since, 0, true)
                : new Run(inherited.slot(), Math.min(inherited.token(), 1), !(isOpen && continues));
        return rows.rowsOf(cluster).replace(RowKey.LAST, null, first);
    }

    /**
     * Lets only one cluster catch up from a stored slot. A cluster that is renamed twice would otherwise repeat all that
     * it has run under its second name.
     */
    private boolean tryBecomeSuccessor() throws IOException, SQLException {
        Slot own = new Slot(inherited.slot(), JobRows.hash(cluster), true);
        Slot stored = rows.readNote(SUCCESSOR).orElse(null);
        boolean isTaken = stored != null && stored.time().equals(own.time());
        return isTaken ? stored.equals(own) : rows.replaceNote(SUCCESSOR, stored, own);
    }
}
