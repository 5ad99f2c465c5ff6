package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JobLock;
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
    /** Such methods needed no table before release 0.4, and must go on where the application cannot have one. */
    private volatile boolean hasNoTable;

    private volatile boolean isWaiting;
    private volatile boolean isLateRun;

    ExclusiveCalls(String name, JobLock lock) {
        this.name = name;
        this.lock = lock;
    }

    /** Whether the last call found another run in progress, and is to be made again. */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Makes the call unless another is in progress, or the condition is false. Does not wait: the scheduler's thread has other tasks. */
    void run(BooleanSupplier mayRun, Runnable call) {
        boolean isLate = isWaiting;
        isWaiting = false;
        Runnable checked = () -> {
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
            if (hasNoTable) {
                call.run();
            } else if (mayRun.getAsBoolean() && !lock.tryRun(checked)) {
                // a late run stands in for the calls that the scheduler makes meanwhile, or the delay would be lost
                isWaiting = !isLateRun;
            }
        } catch (IOException | SQLException e) {
            if (e instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith(NO_ACCESS)) {
                LOG.warn("{} may run on two nodes at once after a change of the leader: {}", name, e.getMessage());
                hasNoTable = true;
                call.run();
            } else {
                LOG.warn("{} does not run now, as it is unknown whether another node runs it: {}", name, e.toString());
            }
        }
    }
}
