package dev.regente.election.schedule;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobSettings;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.SlotKernel;
import dev.regente.election.schedule.kernel.SlotKernel.Outcome;
import dev.regente.election.schedule.kernel.Step;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A job that runs once for each slot of a schedule, on the leader. Every node creates the same job, and calls {@link #runDue} about
 * once a second:
 *
 * <pre>{@code
 * ScheduledJob report = ScheduledJob.of(
 *         "nightly-report", Schedule.every(Duration.ofDays(1)), SlotStore.inDatabase(database), (slot, token) -> report(slot));
 * executor.scheduleWithFixedDelay(() -> report.runDue(election), 0, 1, TimeUnit.SECONDS);
 * }</pre>
 *
 * <p>No slot is taken twice, even if clocks are wrong or leaders change. The next leader runs a slot that passed without a leader.
 * A slot that was taken too early, by a node whose clock was ahead, does not hold up the slots before it. After a change of the
 * schedule, the slots of the new one begin with the release that changed it.
 *
 * <p>With the stores of {@link SlotStore}, a run begins only when the one before has ended, also on a node that has lost the leadership;
 * or when that node has been {@linkplain #silenceLimit silent} for too long.
 *
 * <p>A node may fail in the middle of the work, and the next leader cannot know how much was done. It logs this, and skips the slot or
 * {@linkplain #repeatsInterrupted repeats} it. Writes to the database of the slots are committed exactly once if the job is created by
 * {@link #exactlyOnce} or {@link #inTransaction}.
 *
 * <p>Thread-safe.
 */
public final class ScheduledJob {
    /** After this time an exactly-once job that catches up leaves its thread to other tasks, until the next poll. */
    private static final long LONGEST_CATCH_UP_MILLIS = 5_000;

    private final String name;
    private final Schedule schedule;
    private final JobRows rows;
    private final JobReports reports;
    private final LockHost lock;
    private final SlotWork work;
    private final SlotKernel kernel;
    private final OverdueSlots overdue;
    private final SlotClock clock;
    /** Held during a poll, and guards the kernels. */
    private final ReentrantLock polling = new ReentrantLock();

    private final FailureStreak failures = new FailureStreak();

    /** Why this process runs the job no more, or null. */
    private volatile @Nullable String stoppedBecause;

    private volatile boolean repeatInterrupted;
    private volatile boolean waitsUntilLate;
    private volatile int maxCatchUp;
    private volatile BooleanSupplier condition = () -> true;
    private volatile @Nullable Running running;
    /** The last run of which the log has said that it overruns. */
    private volatile @Nullable Running reported;

    private record Running(Instant slot, long beganMillis) {
        long millis() {
            return LockHost.millis() - beganMillis;
        }
    }

    /** The work of a slot. */
    @FunctionalInterface
    public interface Work {
        /**
         * Does the work. An exception is logged, and the slot counts as done.
         *
         * @param slot when the job was due
         * @param token the fencing token, for every write
         */
        void run(Instant slot, long token) throws Exception;
    }

    /** The work of a slot in a transaction. */
    @FunctionalInterface
    public interface TransactionWork {
        /** Does the work; must not end the transaction. An exception is logged, and the next call tries the slot again;
         * after three failures of one slot, only after a pause that doubles from a second to a minute. */
        void run(Instant slot, Connection connection) throws Exception;
    }

    /** The work of a slot in a transaction that it begins and commits itself. */
    @FunctionalInterface
    public interface CommittingWork {
        /** Does the work as {@link OpenSlot} describes. After an exception the slot is tried again, unless it was committed. */
        void run(OpenSlot slot) throws Exception;
    }

    ScheduledJob(String name, Schedule schedule, SlotStore slots, SlotWork work, Clock clock) {
        this.name = name;
        this.schedule = Objects.requireNonNull(schedule, "schedule");
        this.rows = new JobRows(name, Objects.requireNonNull(slots, "slots"));
        this.rows.registerLocally();
        this.reports = new JobReports(name, schedule);
        this.lock = new LockHost(rows, reports, this::warnOfOverrun);
        this.work = work;
        this.clock = new SlotClock(name, clock);
        this.maxCatchUp = isExactlyOnce() ? DueSlots.MAX_COUNTED : 1;
        DueSlots due = new DueSlots(schedule::next);
        Instant createdAt = this.clock.now();
        this.kernel = new SlotKernel(due, createdAt, lock.kernel(), reports, Set.of());
        this.overdue = new OverdueSlots(due, createdAt, rows, lock, reports, isExactlyOnce());
    }

    /**
     * Creates a job.
     *
     * @param name the same on all nodes, and unique in this store; 1 to 100 characters
     */
    public static ScheduledJob of(String name, Schedule schedule, SlotStore slots, Work work) {
        return new ScheduledJob(name, schedule, slots, SlotWork.plain(work), Clock.systemUTC());
    }

    /** Creates a job whose work writes to the database of the slots, in the same transaction: it is done exactly once. */
    public static ScheduledJob inTransaction(String name, Schedule schedule, JdbcSlots slots, TransactionWork work) {
        return new ScheduledJob(name, schedule, slots, SlotWork.inTransaction(slots, work), Clock.systemUTC());
    }

    /**
     * Creates a job whose work has a transaction of its own on the database of the slots, such as one of a framework, and marks its slot
     * as done in it. Its writes are committed once for each slot. A failed or interrupted slot is tried again, after a pause that doubles
     * from a second to a minute, and holds up the later ones. A slot is given up only when {@linkplain #catchesUp so many} newer ones are
     * due; by default 10,000. If a failed attempt is proved to have committed some of its writes, as {@code TRUNCATE} does on MySQL, this
     * object runs no further slot, and {@link #whyNotRunning} says why.
     */
    public static ScheduledJob exactlyOnce(String name, Schedule schedule, JdbcSlots slots, CommittingWork work) {
        return new ScheduledJob(name, schedule, slots, SlotWork.exactlyOnce(slots, work), Clock.systemUTC());
    }

    /**
     * Makes the next leader repeat a slot whose work did not end, not skip it. A silent old leader may still work on it. Work that a
     * guard refuses with a {@link dev.regente.election.fencing.StaleTokenException}, also as a cause, has not ended either.
     */
    public ScheduledJob repeatsInterrupted() {
        repeatInterrupted = true;
        return this;
    }

    /**
     * Sets how long the next run waits for one whose node has stopped reporting it; default 30 s. A node reports its run to the store six
     * times in this period, however long the run takes. So this is the delay after a crash, and the longest pause, or time without a
     * connection, that cannot lead to two runs at once. It has no effect with a {@link SlotStore} of your own.
     *
     * @param limit at least 1 ms
     */
    public ScheduledJob silenceLimit(Duration limit) {
        lock.setLimit(limit);
        return this;
    }

    /** Sets how many of the slots that passed without a leader are run later, the newest ones; default 1. */
    public ScheduledJob catchesUp(int atMost) {
        if (atMost < 1) {
            throw new IllegalArgumentException("the number of slots to catch up must be 1 or more, not " + atMost);
        }
        maxCatchUp = atMost;
        return this;
    }

    /** Sets a condition that is asked before each slot. While it is false, no slot is taken; the last ones are caught up later. */
    public ScheduledJob runsWhile(BooleanSupplier mayRun) {
        condition = Objects.requireNonNull(mayRun, "runsWhile");
        return this;
    }

    /** Sets the receiver of the results of this job. */
    public ScheduledJob listener(JobListener receiver) {
        reports.setListener(Objects.requireNonNull(receiver, "listener"));
        return this;
    }

    /**
     * Names the exceptions of the work that other code logs, such as a framework's error handler. For these the job logs
     * no error, but only a line at INFO that says whether the run is retried. By default the job logs all exceptions.
     */
    public ScheduledJob failuresLoggedElsewhere(Predicate<Throwable> isLogged) {
        reports.setLoggedElsewhere(Objects.requireNonNull(isLogged, "failuresLoggedElsewhere"));
        return this;
    }

    /** Lets the job go on after the last slot that was taken under another name, if that is the later one. */
    public ScheduledJob renamedFrom(String oldName) {
        rows.setFormerName(Objects.requireNonNull(oldName, "renamedFrom"));
        return this;
    }

    /**
     * Prepares the job for a deployment that moves it here from another election, whose tokens cannot be compared with these. It is then
     * left to a leader with a larger token until a slot is late; otherwise both would ask for larger tokens every few seconds.
     */
    public ScheduledJob takesOverWhenLate() {
        waitsUntilLate = true;
        return this;
    }

    /** Returns the name under which the slots are stored. */
    public String name() {
        return name;
    }

    /** Returns the last slot that a node took, from the store; empty if the job never ran. */
    public Optional<Instant> lastSlot() throws IOException, SQLException {
        return rows.lastSlotAt(clock.now());
    }

    /** Returns the next slot after this moment; empty if the schedule has ended. */
    public Optional<Instant> nextSlot() {
        return Optional.ofNullable(schedule.next(clock.now()));
    }

    /** Returns why this node, which leads, cannot run the slots of the job now. Empty if it can, and on other nodes, unless the job has stopped here for good. */
    public Optional<String> whyNotRunning() {
        if (stoppedBecause != null) {
            return Optional.of(stoppedBecause);
        }
        Running run = isExactlyOnce() ? overrun() : null;
        return run == null
                ? Optional.ofNullable(reports.trouble())
                : Optional.of("the slot " + run.slot() + " has been running for " + run.millis() / 1000
                        + " s, and the later ones wait");
    }

    /** Returns the present run if it has lasted longer than the silence limit, and the next slot is due. It may hang. */
    private @Nullable Running overrun() {
        Running run = running;
        Instant next = run != null && run.millis() > lock.limitMillis() ? schedule.next(run.slot()) : null;
        return next != null && next.isBefore(clock.now()) ? run : null;
    }

    private void warnOfOverrun() {
        Running run = overrun();
        if (run != null && !run.equals(reported)) {
            reported = run;
            reports.overruns(run.slot(), run.millis());
        }
    }

    private boolean isExactlyOnce() {
        return work.mode() == Mode.EXACTLY_ONCE;
    }

    /**
     * Returns how many slots no node has taken ten seconds after their time, while no run is in progress: the leader may lack this job. Those of
     * an exactly-once job also count while they wait behind a run.
     * Counted by {@link #runDue} on nodes that do not lead, from the creation of this job; 0 on the leader. Does not block.
     */
    public int overdueSlots() {
        return overdue.count();
    }

    /**
     * Runs the slots that are due and that no node has taken. Runs nothing if this node does not lead, or while another thread
     * runs them. Returns when their work has ended. Throws no exception, since that would end a periodic task of an executor. A new
     * job has no slots before its creation.
     *
     * @return the number of slots that ran
     */
    public int runDue(LeaderElection election) {
        if (polling.isHeldByCurrentThread() || !polling.tryLock()) {
            return 0;
        }
        Poll poll = new Poll(election);
        try {
            poll.run();
        } catch (Throwable e) {
            poll.failed(e); // also an OutOfMemoryError
        } finally {
            lock.abandon();
            polling.unlock();
            if (poll.wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return poll.ran;
    }

    /** One call of {@link #runDue}, which carries out the steps of the kernel. */
    private final class Poll {
        private final LeaderElection election;
        private final long beganMillis = LockHost.millis();
        private int ran;
        private boolean wasInterrupted;
        /** Why a slot could not run in this poll, or null. */
        private @Nullable String trouble;

        /** Whether the trouble is a failed run, which has been logged already. */
        private boolean isTroubleLogged;

        Poll(LeaderElection election) {
            this.election = election;
        }

        void run() {
            if (failures.isPausing(beganMillis) && election.isLeader()) {
                return;
            }
            Instant now = clock.now(election);
            JobSettings settings = new JobSettings(
                    work.mode(),
                    repeatInterrupted,
                    maxCatchUp,
                    lock.limitMillis(),
                    rows.hasFormerName(),
                    waitsUntilLate);
            kernel.beginPoll(settings, now);
            reports.setElection(election);
            for (Step step; (step = kernel.next(token(now), LockHost.millis())) != null; ) {
                lock.adjustHeartbeats();
                if (step instanceof Step.Work slot) {
                    doWork(slot);
                } else {
                    callStore(step);
                }
            }
            if (trouble == null && kernel.failedSlot() != null) {
                trouble = reports.holdsUp(kernel.failedSlot());
                isTroubleLogged = true;
            } else if (trouble == null && kernel.blockingFutureSlot() != null) {
                trouble = "no slot runs until after " + kernel.blockingFutureSlot()
                        + ", which is taken already. The clock of this"
                        + " node is behind, or that of an earlier leader was ahead";
            }
            if (trouble != null || !kernel.hasTokenConflict()) {
                reports.setTrouble(trouble, isTroubleLogged);
            }
        }

        private long token(Instant now) {
            // a pool or a file would refuse an interrupted thread, and this node still owes the store its last writes
            wasInterrupted |= Thread.interrupted();
            boolean yields = isExactlyOnce() && ran > 0 && LockHost.millis() - beganMillis > LONGEST_CATCH_UP_MILLIS;
            if (wasInterrupted
                    || yields
                    || stoppedBecause != null
                    || !kernel.needsToken()
                    || !condition.getAsBoolean()) {
                return SlotKernel.NO_TOKEN;
            }
            Optional<Lead> lead = election.lead();
            lead.ifPresentOrElse(any -> overdue.reset(), () -> overdue.check(now));
            return lead.map(Lead::token).orElse(SlotKernel.NO_TOKEN);
        }

        private void doWork(Step.Work slot) {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
            running = new Running(slot.run().slot(), LockHost.millis());
            SlotWork.Result result = work.run(rows.name(slot.key()), slot, lock.limit(), repeatInterrupted);
            running = null;
            kernel.workEnded(result.outcome(), result.time());
            if (result.outcome() == Outcome.ENDED || result.outcome() == Outcome.COMMITTED) {
                ran++;
                reports.setTrouble(trouble, isTroubleLogged);
            }
            reports.ran(slot.run().slot(), work.mode(), result);
            if (result.thrown() instanceof PartialCommitException partial) {
                stoppedBecause = partial.getMessage();
            } else if (work.mode() == Mode.IN_TRANSACTION && result.thrown() != null) {
                failures.recordFailure(slot.run().slot(), LockHost.millis());
                trouble = "its transaction failed and will be retried: " + result.thrown();
                isTroubleLogged = true;
            }
        }

        private void callStore(Step step) {
            try {
                rows.perform(step);
                if (work.mode() != Mode.PLAIN && createsJob(step)) {
                    reports.warnIfRenamed(rows);
                }
            } catch (IOException | SQLException | RuntimeException e) {
                failed(e);
            }
        }

        private boolean createsJob(Step step) {
            return step instanceof Step.Replace write && write.key().equals(RowKey.LAST) && write.expected() == null;
        }

        void failed(Throwable failure) {
            try {
                kernel.storeFailed();
                trouble = "its slots cannot be read or written now: " + failure;
                isTroubleLogged = false;
                reports.setTrouble(trouble, isTroubleLogged);
                if (BorrowedConnection.isCallersTransaction(failure)) {
                    reports.tell(it -> it.ran(name, clock.now(), Duration.ZERO, failure));
                }
            } catch (OutOfMemoryError e) {
                reports.setOutOfMemory();
            }
        }
    }
}
