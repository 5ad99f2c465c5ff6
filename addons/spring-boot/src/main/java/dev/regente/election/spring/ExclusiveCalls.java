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

    ExclusiveCalls(String name, JobLock lock) {
        this.name = name;
        this.lock = lock;
    }

    /** Makes the call once no other is in progress, unless the condition has become false. */
    void run(BooleanSupplier mayRun, Runnable call) {
        try {
            if (hasNoTable) {
                call.run();
            } else {
                lock.run(mayRun, call);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
