package dev.regente.election.schedule;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.platform.RunningJobs;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobSettings;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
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
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A job that runs on the leader, once for each {@linkplain Schedule slot} of its schedule. Every node creates the same
 * job, and calls {@link #runDue} about once a second:
 *
 * <pre>{@code
 * ScheduledJob report = ScheduledJob.of("nightly-report",
 *         Schedule.every(Duration.ofDays(1), Duration.ofHours(2)),       // 02:00 UTC
 *         SlotStore.inDatabase(database),
 *         (slot, token) -> report(slot));
 * executor.scheduleWithFixedDelay(() -> report.runDue(election), 0, 1, TimeUnit.SECONDS);
 * }</pre>
 *
 * <p>The leader claims each slot in a shared store before it runs it, so no slot is claimed twice, even if clocks are
 * wrong or leaders change. A slot that passed while there was no leader is run by the next leader. If a node whose
 * clock is ahead claims a future slot, the slots before it still run. A changed schedule applies from the time of its
 * deployment.
 *
 * <p>With the built-in stores, a run waits until the previous run has ended, even if that one is on a former leader.
 * The wait also ends when the node of the previous run has sent no heartbeat for longer than the {@linkplain
 * #silenceLimit timeout}.
 *
 * <p>A node may fail in the middle of the work, and the next leader cannot know how much was done. The new leader logs
 * this, and skips the slot or {@linkplain #repeatsInterrupted repeats} it. Writes to the database that stores the slots
 * are committed exactly once if the job is created by {@link #exactlyOnce} or {@link #inTransaction}.
 *
 * <p>A shutdown waits for a running job, and the leader's other work stops meanwhile. So a long run should watch {@link
 * Lead#isLeaving}; {@link dev.regente.election.Election#close} shows an alternative.
 *
 * <p>Thread-safe.
 */
public final class ScheduledJob {
    /**
     * An exactly-once job that is catching up on missed runs pauses after this time until the next poll, so that other
     * tasks can use the thread.
     */
    private static final long LONGEST_CATCH_UP_MILLIS = 5_000;

    /**
     * A node that polls regularly knows of all runs that are older than this. So a node that has not been polling
     * repeats no older ones if the job's row has vanished.
     */
    private static final Duration UNSEEN_RUNS = Duration.ofSeconds(15);

    private final String name;
    private final SharedZoneSchedule schedule;
    private final JobRows rows;
    private final JobOwnership ownership;
    private final JobReporter reports;
    private final RunLockDriver lock;
    private final SlotWorkRunner work;
    private final SlotKernel kernel;
    private final OverdueSlotCounter overdue;
    private final SlotClock clock;
    private final Instant createdAt;
    /**
     * Held during a poll, which is one call of {@link #runDue}. It protects {@code kernel} and {@code lock} from
     * concurrent use.
     */
    private final ReentrantLock polling = new ReentrantLock();

    private final TransactionRetryDelay failures = new TransactionRetryDelay();

    /** The time of the last poll, or null. Guarded by {@link #polling}. */
    private @Nullable Instant lastPoll;
    /** The last token under which this node has polled. Guarded by {@link #polling}. */
    private long lastToken = SlotKernel.NO_TOKEN;
    /** Whether this node last led, or last found the job's row as a follower. Guarded by {@link #polling}. */
    private boolean hasSeenRow;

    /** Why this process has stopped the job permanently, or null. */
    private volatile @Nullable String stoppedBecause;

    private volatile boolean repeatInterrupted;
    private volatile boolean waitsUntilLate;
    private volatile boolean isAwaitedElsewhere;
    private volatile int maxCatchUp;
    private volatile BooleanSupplier condition = () -> true;
    /** For how long after its deployment a new job misses no slot, and has none overdue. */
    private volatile Duration initialDelay = Duration.ZERO;

    private volatile @Nullable RunInProgress running;
    /** The last run that was logged as taking too long. */
    private volatile @Nullable RunInProgress lastOverrun;

    /** The run that is in progress: its slot, and when it began by the monotonic clock. */
    private record RunInProgress(Instant slot, long beganMillis) {
        long elapsedMillis() {
            return RunLockDriver.monotonicMillis() - beganMillis;
        }
    }

    /** The application's code that runs for each slot. */
    @FunctionalInterface
    public interface Work {
        /**
         * Does the work. An exception is logged, and the slot counts as done. An {@link InterruptedException} instead
         * leaves the run {@linkplain ScheduledJob#repeatsInterrupted interrupted}.
         *
         * @param slot when the job was due
         * @param token the fencing token, which the work should pass with every write
         */
        void run(Instant slot, long token) throws Exception;
    }

    /** The application's code that runs for each slot, inside a transaction that the job begins and commits. */
    @FunctionalInterface
    public interface TransactionWork {
        /**
         * Does the work, which must not end the transaction. An exception is logged, and the next poll retries the
         * slot. After three failures of one slot, retries wait for a delay that doubles from a second to a minute.
         */
        void run(Instant slot, Connection connection) throws Exception;
    }

    /** The application's code that runs for each slot, and that begins and commits its own transaction. */
    @FunctionalInterface
    public interface CommittingWork {
        /**
         * Does the work as {@link OpenSlot} describes. After an exception the slot is retried, unless the store shows
         * that its transaction was committed.
         */
        void run(OpenSlot slot) throws Exception;
    }

    ScheduledJob(String name, Schedule schedule, SlotStore slots, SlotWorkRunner work, Clock clock) {
        this.name = name;
        this.rows = new JobRows(name, Objects.requireNonNull(slots, "slots"));
        this.rows.registerLocally();
        this.schedule = new SharedZoneSchedule(Objects.requireNonNull(schedule, "schedule"), rows);
        this.reports = new JobReporter(rows, this.schedule);
        this.lock = new RunLockDriver(rows, reports, this::warnOfOverrun);
        this.work = work;
        this.clock = new SlotClock(name, clock);
        this.maxCatchUp = isExactlyOnce() ? DueSlots.MAX_COUNTED : 1;
        DueSlots due = new DueSlots(this.schedule::next);
        this.createdAt = this.clock.now();
        this.kernel = new SlotKernel(due, createdAt, lock.kernel(), reports, Set.of());
        this.ownership = new JobOwnership(rows, lock, due, createdAt);
        this.overdue = new OverdueSlotCounter(due, createdAt, rows, lock, reports, isExactlyOnce());
    }

    /**
     * Creates a job.
     *
     * @param name the name of the job, of 1 to 100 characters; it must be the same on all nodes and unique in the cluster
     */
    public static ScheduledJob of(String name, Schedule schedule, SlotStore slots, Work work) {
        return new ScheduledJob(name, schedule, slots, SlotWorkRunner.createPlain(work), Clock.systemUTC());
    }

    /**
     * Creates a job whose work writes to the database that stores the slots. The work runs in the transaction that
     * claims its slot, so its writes are committed exactly once.
     *
     * <p>If the work throws, or ends the transaction early, the listener is told of a failure, and a later
     * {@code runDue} tries again. By default only the newest due slot runs, so a slot that keeps failing is given up
     * when the next one is due. Set {@code catchesUp} to keep it.
     *
     * <p>A leader that is paused in a run keeps the job's row locked, and so blocks this job on its successor. {@link
     * #exactlyOnce} avoids that.
     */
    public static ScheduledJob inTransaction(String name, Schedule schedule, JdbcSlots slots, TransactionWork work) {
        return new ScheduledJob(
                name, schedule, slots, SlotWorkRunner.createInTransaction(slots, work), Clock.systemUTC());
    }

    /**
     * Creates a job whose database writes are committed once for each slot. The work manages its own transaction on the
     * database of the slots, for example through a framework, and marks its slot as done in that transaction.
     *
     * <p>A failed or interrupted slot is retried after a delay that doubles from a second to a minute, and later slots
     * wait for it. A slot is dropped only when it exceeds the {@linkplain #catchesUp catch-up limit}, by default 10,000
     * slots. If a failed attempt is found to have committed some of its writes, as {@code TRUNCATE} does on MySQL, this
     * object runs no further slot, and {@link #whyNotRunning} says why.
     */
    public static ScheduledJob exactlyOnce(String name, Schedule schedule, JdbcSlots slots, CommittingWork work) {
        return new ScheduledJob(
                name, schedule, slots, SlotWorkRunner.createExactlyOnce(slots, work), Clock.systemUTC());
    }

    /**
     * Makes the next leader repeat an interrupted run instead of skipping it. The work may then be done twice, because
     * the old leader may only be paused and still finish its run. A run is also repeated if it fails with a {@link
     * dev.regente.election.fencing.StaleTokenException}, or with an exception caused by one.
     */
    public ScheduledJob repeatsInterrupted() {
        repeatInterrupted = true;
        return this;
    }

    /**
     * Sets the heartbeat timeout: how long the next run waits for a run whose node has stopped sending heartbeats. The
     * default is 30 s. The limit does not restrict how long a run may take, because a running node writes six
     * heartbeats to the store in this period.
     *
     * <p>After a crash, the next run is delayed by this time. If a node is paused or cut off from the store for longer
     * than this time, two runs may overlap. With a {@link SlotStore} of your own, the next run waits only if the
     * store overrides {@link SlotStore#keepsRunsApart}.
     *
     * <p>The successor counts only the time in which it saw the store working, because an outage silences the running
     * node too. So call {@code runDue} at least three times per silence limit, or the wait after a crash takes longer.
     *
     * @param limit at least 1 ms
     */
    public ScheduledJob silenceLimit(Duration limit) {
        lock.setHeartbeatTimeout(limit);
        return this;
    }

    /**
     * Sets how many of the runs that were missed while there was no leader are made up later. The newest ones are
     * chosen. The default is 1.
     */
    public ScheduledJob catchesUp(int atMost) {
        if (atMost < 1) {
            throw new IllegalArgumentException(
                    "the number of missed runs to catch up must be 1 or more, not " + atMost);
        }
        maxCatchUp = atMost;
        return this;
    }

    /**
     * Sets a condition that is checked before each slot. While it is false, no slot is claimed. When it becomes true
     * again, the newest of the missed slots are run, up to the {@linkplain #catchesUp catch-up limit}. If the
     * condition is also a {@link Delayed}, a new job does not report the slots within that delay as missed or overdue.
     */
    public ScheduledJob runsWhile(BooleanSupplier mayRun) {
        condition = Objects.requireNonNull(mayRun, "runsWhile");
        initialDelay = mayRun instanceof Delayed delayed
                ? Duration.between(createdAt, clock.now()).plusNanos(delayed.getDelay(TimeUnit.NANOSECONDS))
                : Duration.ZERO;
        return this;
    }

    /**
     * Sets the listener that receives the results of this job.
     *
     * <p>If the answer to the commit of an exactly-once run is lost, the listener is told of a failure although the
     * slot may be done. A slot that is done is not repeated.
     */
    public ScheduledJob listener(JobListener receiver) {
        reports.setListener(Objects.requireNonNull(receiver, "listener"));
        return this;
    }

    /**
     * Names the exceptions of the work that other code logs, such as a framework's error handler. For these the job
     * logs no error, but only a line at INFO that says whether the run is retried. By default the job logs all
     * exceptions.
     */
    public ScheduledJob failuresLoggedElsewhere(Predicate<Throwable> isLogged) {
        reports.setLoggedElsewhere(Objects.requireNonNull(isLogged, "failuresLoggedElsewhere"));
        return this;
    }

    /**
     * Keeps {@code close()} and {@code stop()} of the election from holding this job and waiting for its run. This is for
     * frameworks that do both themselves, by a {@link dev.regente.election.PausableWork} and with a limit of their own.
     */
    public ScheduledJob awaitedElsewhere() {
        isAwaitedElsewhere = true;
        return this;
    }

    /**
     * Names the application to which this job belongs. Applications that share a store each run their own job of this
     * name. The default is the cluster of the election that {@link #runDue} gets, so call this only if the elections of
     * several clusters run one job, and before the first {@code runDue}.
     */
    public ScheduledJob ownedBy(String application) {
        ownership.setCluster(Objects.requireNonNull(application, "ownedBy"));
        return this;
    }

    /** Declares a former name of the job. The job continues after the last slot that ran under either name. */
    public ScheduledJob renamedFrom(String oldName) {
        rows.setFormerName(Objects.requireNonNull(oldName, "renamedFrom"));
        return this;
    }

    /**
     * Makes this election's leader wait until a slot is late before it takes the job over from a leader with a larger
     * token. Use this during a rolling deployment that moves the job from another election to this one. Both elections
     * then have a leader, and their tokens are unrelated. Without this setting, the two leaders would take the job from
     * each other every few seconds, each time by requesting a larger token.
     */
    public ScheduledJob takesOverWhenLate() {
        waitsUntilLate = true;
        return this;
    }

    /** Returns the name under which the slots are stored. */
    public String name() {
        return name;
    }

    /** Reads the last slot that any node has claimed from the store; empty if the job never ran. */
    public Optional<Instant> lastSlot() throws IOException, SQLException {
        return ownership.findRows() ? rows.readLastSlotAt((Run) rows.read(RowKey.LAST), clock.now()) : Optional.empty();
    }

    /**
     * Gives up the slot that an {@link #exactlyOnce} job keeps retrying. The leader goes on with the later slots at its
     * next retry, and an attempt that is running is rolled back. May be called on any node. The skip is logged, counted
     * as {@linkplain JobListener#missed missed}, and stored in a row named {@code JOB/skipped-MILLIS}.
     *
     * @return false if nothing was changed, because this slot has not begun or is done
     * @throws IllegalStateException if this is no exactly-once job
     */
    public boolean skip(Instant slot) throws IOException, SQLException {
        if (!isExactlyOnce()) {
            throw new IllegalStateException(
                    "only a slot of an exactly-once job can be skipped, and " + name + " is none");
        }
        boolean isSkipped = ownership.findRows() && rows.skip(slot);
        if (isSkipped) {
            reports.reportSkip(slot);
        }
        return isSkipped;
    }

    /** Returns the next slot after the current time; empty if the schedule has ended. */
    public Optional<Instant> nextSlot() {
        return Optional.ofNullable(schedule.next(clock.now()));
    }

    /**
     * Returns why this node cannot run the job although it leads, or empty if it can. On a follower it is empty, unless
     * the job has stopped permanently there.
     */
    public Optional<String> whyNotRunning() {
        if (stoppedBecause != null) {
            return Optional.of(stoppedBecause);
        }
        RunInProgress run = isExactlyOnce() ? findOverrun() : null;
        return run == null
                ? Optional.ofNullable(reports.blockingProblem())
                : Optional.of("the run scheduled for " + run.slot() + " has been running for "
                        + run.elapsedMillis() / 1000 + " s, and later runs wait for it");
    }

    /**
     * Returns the current run if it may be hanging, which means that it has lasted longer than the heartbeat timeout
     * and the next slot is due. Returns null otherwise.
     */
    private @Nullable RunInProgress findOverrun() {
        RunInProgress run = running;
        Instant next =
                run != null && run.elapsedMillis() > lock.heartbeatTimeoutMillis() ? schedule.next(run.slot()) : null;
        return next != null && next.isBefore(clock.now()) ? run : null;
    }

    private void warnOfOverrun() {
        RunInProgress run = findOverrun();
        if (run != null && !run.equals(lastOverrun)) {
            lastOverrun = run;
            reports.warnOfOverrun(run.slot(), run.elapsedMillis());
        }
    }

    private boolean isExactlyOnce() {
        return work.mode() == Mode.EXACTLY_ONCE;
    }

    /**
     * Returns how many slots are more than ten seconds late while no run is in progress, for example because the leader
     * lacks this job. Slots of an exactly-once job also count while they wait for an earlier run. Slots from before
     * this object was created do not count.
     *
     * <p>{@link #runDue} updates the count on followers; on the leader it is 0. Does not block.
     */
    public int overdueSlots() {
        return overdue.count();
    }

    /**
     * Runs the slots that are due and that no node has claimed, and returns when their work has ended. Runs nothing if
     * this node does not lead, or while another thread is in this method. Throws no exception, since that would cancel
     * a periodic task of an executor. A new job has no slots before its creation, and none that are more than 15 s older
     * than the first call of this method; a warning names the latter.
     *
     * <p>While the election is being closed or stopped, no run begins, and the election waits for one that has begun.
     *
     * <p>If the job's row is deleted, the leader notices that when the next slot is due. It writes the row again as it
     * last saw it, so it repeats no run that it has seen committed. These runs can still be repeated, also by an
     * exactly-once job:
     *
     * <ul>
     *   <li>Runs that the new leader has not seen, if the leader changes before the row is back. A follower reads the
     *       row about 10 s after each slot, so these are usually the runs of the last 15 s before the deletion.
     *   <li>Slots that such an unseen run has skipped, if a leader's clock is later behind the last run.
     *   <li>A run whose commit got no answer just before the deletion.
     *   <li>Runs after an older row that was put back, as by a restore. A row that exists is always believed, because
     *       a restore also loses the writes of those runs.
     * </ul>
     *
     * <p>A process that has never seen the row takes the job for new. A new leader that has seen it, but has not called
     * this method in the last 15 s, goes back at most 15 s, and warns of older slots that it loses. Deleting the row
     * {@code JOB/running} lets two runs overlap. Emptying the whole table also loses the time at which a changed
     * schedule was deployed, so the next leader may catch up slots of the new schedule from before that time.
     *
     * @return the number of slots that ran
     */
    public int runDue(LeaderElection election) {
        if (polling.isHeldByCurrentThread() || !polling.tryLock()) {
            return 0;
        }
        Poll poll = new Poll(election);
        try {
            poll.performSteps();
        } catch (Throwable e) {
            poll.handleFailure(e); // also an OutOfMemoryError
        } finally {
            lock.abandon();
            polling.unlock();
            poll.releaseElection();
            if (poll.wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return poll.ran;
    }

    /** One call of {@link #runDue}, which carries out the steps that the {@link SlotKernel} requests. */
    private final class Poll {
        private final LeaderElection election;
        private final long beganMillis = RunLockDriver.monotonicMillis();
        private int ran;
        private boolean wasInterrupted;
        /** Why a slot could not run in this poll, or null. */
        private @Nullable String trouble;

        /** Whether the trouble is a failed run, which has been logged already. */
        private boolean isTroubleLogged;

        /** Whether more than {@link #UNSEEN_RUNS} has passed since the poll before this one. */
        private boolean followsGap;
        /** Where this poll has registered itself so that the election's {@code close()} waits for it, or null. */
        private @Nullable RunningJobs awaitedBy;

        private boolean hasWritten;

        Poll(LeaderElection election) {
            this.election = election;
        }

        void performSteps() {
            if (failures.isPausing(beganMillis) && election.isLeader()) {
                return;
            }
            Instant now = clock.readClusterCorrectedTime(election);
            if (lastPoll == null) {
                kernel.limitRepetitionTo(now.minus(UNSEEN_RUNS));
            }
            followsGap = lastPoll != null && lastPoll.plus(UNSEEN_RUNS).isBefore(now);
            lastPoll = now;
            JobSettings settings = new JobSettings(
                    work.mode(),
                    repeatInterrupted,
                    maxCatchUp,
                    lock.heartbeatTimeoutMillis(),
                    rows.hasFormerName(),
                    waitsUntilLate);
            kernel.setInitialDelay(initialDelay);
            kernel.beginPoll(settings, now);
            reports.setElection(election);
            for (Step step;
                    (step = kernel.nextStep(checkLeadershipAndUpdateOverdueCount(now), RunLockDriver.monotonicMillis()))
                            != null; ) {
                lock.startOrStopHeartbeats();
                hasWritten |= !(step instanceof Step.Read);
                if (!hasWritten) {
                    releaseElection(); // no run has begun, so a store that hangs must not delay a shutdown
                }
                if (step instanceof Step.Work slot) {
                    doWork(slot);
                } else {
                    performStoreStep(step);
                }
            }
            if (trouble == null && kernel.failedSlot() != null) {
                trouble = reports.describeFailedSlot(kernel.failedSlot());
                isTroubleLogged = true;
            } else if (trouble == null && kernel.blockingFutureSlot() != null) {
                trouble = "the job will not run until after " + kernel.blockingFutureSlot()
                        + ", because the store records that run as started already. This node's clock is behind, or"
                        + " an earlier leader's clock was ahead";
            }
            if (trouble != null || !kernel.hasTokenConflict()) {
                reports.setBlockingProblem(trouble, isTroubleLogged);
            }
        }

        /**
         * Returns this node's fencing token, or {@code NO_TOKEN} if this poll must not start another run. If this node
         * turns out to be a follower, also updates the count of overdue slots.
         */
        private long checkLeadershipAndUpdateOverdueCount(Instant now) {
            // Clear the interrupt until the poll ends. A connection pool or a file channel would refuse an interrupted
            // thread, and this node must still release its claim and its lock.
            wasInterrupted |= Thread.interrupted();
            boolean mustYield = isExactlyOnce()
                    && ran > 0
                    && RunLockDriver.monotonicMillis() - beganMillis > LONGEST_CATCH_UP_MILLIS;
            if (wasInterrupted
                    || mustYield
                    || stoppedBecause != null
                    || !kernel.needsToken()
                    || !condition.getAsBoolean()) {
                return SlotKernel.NO_TOKEN;
            }
            Optional<Lead> lead = election.lead();
            boolean isSettled = trySettle(lead.isPresent());
            if (lead.isPresent()) {
                overdue.reset();
            } else if (isSettled) {
                overdue.update(now, initialDelay, knowsLeader(), this::onReadAsFollower);
            }
            if (!isSettled || lead.isEmpty() || !tryHoldElection(lead.get())) {
                return SlotKernel.NO_TOKEN;
            }
            long token = lead.get().token();
            if (followsGap && hasSeenRow && lastToken != token) {
                // This node has not watched the runs of other leaders since it saw the row.
                kernel.limitRepetitionTo(now.minus(UNSEEN_RUNS));
            }
            lastToken = token;
            hasSeenRow = true;
            return token;
        }

        /** Learns from the store, once, what all nodes must agree on before any of them looks at slots. */
        private boolean trySettle(boolean leads) {
            try {
                return ownership.trySettle(election, leads, waitsUntilLate) && schedule.trySettle(leads);
            } catch (IOException | SQLException e) {
                if (leads) {
                    handleFailure(e);
                }
                return false;
            }
        }

        private boolean knowsLeader() {
            Leadership known = election.leadership(); // null if the election is a mock
            return known == null || known.leader().isPresent();
        }

        private void onReadAsFollower(@Nullable Run last) {
            hasSeenRow = last != null;
            kernel.onLastRunRead(last);
        }

        /** Makes the election's {@code close()} wait for this poll. Returns false if it is too late for that. */
        private boolean tryHoldElection(Lead lead) {
            RunningJobs jobs = isAwaitedElsewhere ? null : RunningJobs.find(lead);
            if (jobs == null) {
                return true;
            }
            awaitedBy = jobs;
            // The election may have been closed since it returned the leadership.
            return jobs.tryBegin(name) && lead.isValid();
        }

        void releaseElection() {
            if (awaitedBy != null) {
                awaitedBy.end(name);
            }
        }

        private void doWork(Step.Work slot) {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
            running = new RunInProgress(slot.run().slot(), RunLockDriver.monotonicMillis());
            SlotWorkRunner.Result result =
                    work.runWork(rows.toRowName(slot.key()), slot, lock.heartbeatTimeout(), repeatInterrupted);
            running = null;
            kernel.onWorkEnded(result.outcome(), result.time());
            if (result.outcome() == Outcome.ENDED || result.outcome() == Outcome.COMMITTED) {
                ran++;
                reports.setBlockingProblem(trouble, isTroubleLogged);
            }
            reports.reportRun(slot.run().slot(), work.mode(), result);
            if (result.thrown() instanceof PartialCommitException partial) {
                stoppedBecause = partial.getMessage();
            } else if (work.mode() == Mode.IN_TRANSACTION && result.thrown() != null) {
                failures.recordFailure(slot.run().slot(), RunLockDriver.monotonicMillis());
                trouble = "its transaction failed and will be retried: " + result.thrown();
                isTroubleLogged = true;
            }
        }

        private void performStoreStep(Step step) {
            try {
                rows.performStep(step);
                if (work.mode() != Mode.PLAIN && isJobCreation(step)) {
                    reports.warnIfRenamed();
                }
            } catch (IOException | SQLException | RuntimeException e) {
                handleFailure(e);
            }
        }

        private boolean isJobCreation(Step step) {
            return step instanceof Step.Replace write
                    && write.key().equals(RowKey.LAST)
                    && write.expected() == null
                    && ((Run) write.next()).token() == 0;
        }

        void handleFailure(Throwable failure) {
            try {
                kernel.onStoreFailure();
                trouble =
                        "the job cannot run, because its state cannot be read from or written to the store: " + failure;
                isTroubleLogged = false;
                reports.setBlockingProblem(trouble, isTroubleLogged);
                if (BorrowedConnection.isCallersTransaction(failure)) {
                    reports.notifyListener(it -> it.ran(name, clock.now(), Duration.ZERO, failure));
                }
            } catch (OutOfMemoryError e) {
                reports.setOutOfMemory();
            }
        }
    }
}
