package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.SlotStore;
import java.io.IOException;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;

/** Keeps the scheduler's calls of a method without slots, such as one with {@code fixedDelay}, from running beside an old leader's. */
final class ExclusiveCalls {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** The class of SQL states for a missing table or a missing right. */
    private static final String NO_ACCESS = "42";

    private final String name;
    private final JobLock lock;
    private final SlotStore store;
    /**
     * Whether the store has ever answered this process. Until it has, a missing table or right lets a call run without the lock: such
     * methods needed no table before release 0.4, and must go on where the application cannot have one. Each call tries the lock again.
     */
    private volatile boolean hasTable;

    private volatile boolean hasLookedForTable;
    private volatile boolean hasWarned;

    private volatile boolean isWaiting;
    private volatile boolean isLateRun;

    ExclusiveCalls(String name, JobLock lock, SlotStore store) {
        this.store = store;
        this.name = name;
        this.lock = lock;
    }

    /** Whether the last call found another run in progress, and is to be made again. */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Lets a follower learn that the table exists, so that an error just after its election cannot look like a missing table. */
    void lookForTableOnce() {
        if (!hasLookedForTable) {
            hasLookedForTable = true;
            try {
                store.read("regente-table-check");
                hasTable = true;
            } catch (IOException | SQLException e) {
                // the first call on the leader reports it
            }
        }
    }

    /** Makes the call unless another is in progress, or the condition is false. Does not wait: the scheduler's thread has other tasks. */
    void run(BooleanSupplier mayRun, Runnable call) {
        boolean isLate = isWaiting;
        isWaiting = false;
        Runnable checked = () -> {
            hasTable = true;
            isLateRun = isLate;
            try {
                if (mayRun.getAsBoolean()) {
                    call.run();
                }
            } finally {
                isLateRun = false;
            }
        };
        try {
            if (mayRun.getAsBoolean() && !lock.tryRun(checked)) {
                hasTable = true;
                // a late run stands in for the calls that the scheduler makes meanwhile, or the delay would be lost
                isWaiting = !isLateRun;
            }
        } catch (IOException | SQLException e) {
            if (!hasTable
                    && e instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith(NO_ACCESS)) {
                if (!hasWarned) {
                    LOG.warn(
                            "{} may run on two nodes at once after a change of the leader, until its lock table can be used: {}",
                            name,
                            e.getMessage());
                }
                hasWarned = true;
                call.run();
            } else {
                LOG.warn("{} does not run now, as it is unknown whether another node runs it: {}", name, e.toString());
            }
        }
    }
}
