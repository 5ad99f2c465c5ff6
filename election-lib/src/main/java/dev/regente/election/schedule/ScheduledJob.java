package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.loop.Log;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
 * <p>The work of a slot is not always done exactly once: a node may fail in the middle of it, and the next leader cannot know how much
 * was done. It logs this, and skips the slot or {@linkplain #repeatsInterrupted repeats} it. Only {@linkplain #inTransaction work in
 * the transaction that takes the slot} is done exactly once.
 *
 * <p>Thread-safe.
 */
public final class ScheduledJob {
    private static final Log LOG = Log.of(ScheduledJob.class);
    /** So many larger tokens in a row show that tokens began anew. One is usual just after this node was replaced. */
    private static final int MOST_REFUSALS = 3;

    private final String name;
    private final Schedule schedule;
    private final SlotStore slots;
    private final SlotRuns runs;
    private final RunLock runLock;
    private final OverdueSlots overdue;
    private final SlotClock clock;
    private final Instant createdAt;
    private final ReentrantLock running = new ReentrantLock();
    private final SlotGaps gaps;
    private final ScheduleChange scheduleChange;
    private volatile boolean repeatInterrupted;
    private volatile int maxCatchUp = 1;
    private volatile BooleanSupplier condition = () -> true;
    private volatile JobListener listener = new JobListener() {};
    private volatile @Nullable String formerName;
    /** Why no slot can run now, or null. */
    private volatile @Nullable String trouble;
    /** The slots of the schedule count after this moment. Read once in each leadership, and null before. */
    private @Nullable Instant scheduleSince;

    private long scheduleToken;
    /** The listener has heard of the missed slots before this one. */
    private Instant missedBefore = Instant.MIN;
    /** The time until the next slot, or null if it is not known. */
    private @Nullable Pause pause;

    /** How often the store had a larger token than the present lead. */
    private int refusals;
    /** The larger token to which the refusals belong. */
    private long refusedBy;

    /** A time without slots. Only a newer leader could change the last slot meanwhile, so the store need not be read. */
    private record Pause(long token, Instant from, @Nullable Instant next) {
        boolean contains(Lead lead, Instant now) {
            return lead.token() == token && !now.isBefore(from) && (next == null || now.isBefore(next));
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
        /** Does the work; must not end the transaction. An exception is logged, and the next call tries the slot again. */
        void run(Instant slot, Connection connection) throws Exception;
    }

    ScheduledJob(
            String name,
            Schedule schedule,
            SlotStore slots,
            @Nullable Work work,
            @Nullable TransactionWork transactionWork,
            Clock clock) {
        this.name = JobRows.checkName(name);
        this.schedule = Objects.requireNonNull(schedule, "schedule");
        this.slots = Objects.requireNonNull(slots, "slots");
        this.runLock = new RunLock(slots, name);
        this.runs = new SlotRuns(name, slots, work, transactionWork, this::tell);
        this.clock = new SlotClock(name, clock);
        this.createdAt = this.clock.now();
        this.gaps = new SlotGaps(slots, name);
        this.scheduleChange = new ScheduleChange(slots, name, schedule);
        this.overdue = new OverdueSlots(
                name, schedule, createdAt, this::lastSlotAt, runLock, count -> tell(it -> it.overdue(name, count)));
    }

    /**
     * Creates a job.
     *
     * @param name the same on all nodes, and unique in this store; 1 to 100 characters
     */
    public static ScheduledJob of(String name, Schedule schedule, SlotStore slots, Work work) {
        return new ScheduledJob(name, schedule, slots, Objects.requireNonNull(work, "work"), null, Clock.systemUTC());
    }

    /** Creates a job whose work writes to the database of the slots, in the same transaction: it is done exactly once. */
    public static ScheduledJob inTransaction(String name, Schedule schedule, JdbcSlots slots, TransactionWork work) {
        return new ScheduledJob(name, schedule, slots, null, Objects.requireNonNull(work, "work"), Clock.systemUTC());
    }

    /** Makes the next leader repeat a slot whose work did not end, not skip it. A silent old leader may still work on it. */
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
        runLock.setLimit(limit);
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
        listener = Objects.requireNonNull(receiver, "listener");
        tell(it -> it.added(name));
        return this;
    }

    /** Lets the job go on after the last slot that was taken under another name, if that is the later one. */
    public ScheduledJob renamedFrom(String oldName) {
        formerName = Objects.requireNonNull(oldName, "renamedFrom");
        return this;
    }

    /** Returns the name under which the slots are stored. */
    public String name() {
        return name;
    }

    /** Returns the last slot that a node took, from the store; empty if the job never ran. */
    public Optional<Instant> lastSlot() throws IOException, SQLException {
        return lastSlotAt(clock.now());
    }

    private Optional<Instant> lastSlotAt(Instant now) throws IOException, SQLException {
        Slot last = slots.read(name).orElse(null);
        if (last != null && last.time().isAfter(now)) {
            String row = gaps.rowAt(now);
            last = row == null ? last : slots.read(row).orElse(null);
        }
        return Optional.ofNullable(last).filter(slot -> slot.token() > 0).map(Slot::time);
    }

    /** Returns the next slot after this moment; empty if the schedule has ended. */
    public Optional<Instant> nextSlot() {
        return Optional.ofNullable(schedule.next(clock.now()));
    }

    /** Returns why this node, which leads, cannot run the slots of the job now. Empty if it can, and on other nodes. */
    public Optional<String> whyNotRunning() {
        return Optional.ofNullable(trouble);
    }

    /**
     * Returns how many slots no node has taken ten seconds after their time, while no run is in progress: the leader may lack this job.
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
        if (!running.tryLock()) {
            return 0;
        }
        int ran = 0;
        try {
            // slots that become due meanwhile are left to the next call: a job that is due each millisecond would never
            // end
            Instant now = clock.now(election);
            runs.clearFailure();
            while (runNext(election, now)) {
                ran++;
            }
            finish();
            if (runs.failure() != null) {
                noteTrouble("its transaction failed, and is tried again: " + runs.failure());
            } else if (refusals == 0) {
                trouble = null;
            }
        } catch (Throwable e) {
            // also errors, such as a full heap
            noteTrouble(e);
        } finally {
            runLock.stopHeartbeats();
            running.unlock();
        }
        return ran;
    }

    /** Tells the store what this node still owes it, also after the leadership has ended, and lets the next run begin. */
    private void finish() throws IOException, SQLException {
        // a pool or a file would refuse an interrupted thread
        boolean wasInterrupted = Thread.interrupted();
        try {
            runs.settle();
            runLock.release();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Keeps the reason why no slot runs, and logs it if it is a new one: the next call is only a second away. */
    private void noteTrouble(Throwable failure) {
        try {
            noteTrouble("its slots cannot be read or written now: " + failure);
            if (BorrowedConnection.isCallersTransaction(failure)) {
                tell(it -> it.ran(name, clock.now(), Duration.ZERO, failure));
            }
        } catch (OutOfMemoryError e) {
            trouble = "the heap is full";
        }
        runLock.storeFailed();
    }

    private void noteTrouble(String now) {
        if (!now.equals(trouble)) {
            LOG.warn("{}: {}", name, now);
        }
        trouble = now;
    }

    /** Runs one slot, or returns false if there is none for this node now. */
    private boolean runNext(LeaderElection election, Instant now) throws IOException, SQLException {
        boolean mayRun = condition.getAsBoolean();
        Lead lead = mayRun ? election.lead().orElse(null) : null;
        if (lead == null) {
            refusals = 0;
            if (mayRun) {
                overdue.check(now);
            }
            return false;
        }
        overdue.reset();
        if (pause != null && pause.contains(lead, now)) {
            return false;
        }
        String row = name;
        Slot last = lastSlot(row, election, lead, now);
        if (last != null && last.time().isAfter(now)) {
            // taken by a node whose clock was ahead, or this clock is behind
            row = gaps.rowAt(now);
            last = row == null ? null : lastSlot(row, election, lead, now);
        }
        if (last == null) {
            return false;
        } else if (!last.done()) {
            return runs.takeAndRun(row, last, new Slot(last.time(), lead.token(), false));
        }
        Instant from = latest(last.time(), scheduleSince(lead, now));
        List<Instant> due = DueSlots.newest(schedule, from, now, maxCatchUp);
        if (due.isEmpty()) {
            pause = new Pause(lead.token(), now, schedule.next(from));
            return false;
        }
        if (!runLock.isHeld()) {
            // the earlier run may have changed the row before it ended
            return runLock.acquire() && runNext(election, now);
        }
        if (DueSlots.countMissed(schedule, from, due.get(0)) > 0) {
            if (!gaps.add(last, due.get(0), lead.token())) {
                return false;
            }
            tellOfMissed(from, due.get(0));
        }
        return runs.takeAndRun(row, last, new Slot(due.get(0), lead.token(), false));
    }

    /** Tells of each slot once, although the attempt to take the next one may fail and be repeated. */
    private void tellOfMissed(Instant from, Instant next) {
        boolean isRepeated = missedBefore.isAfter(from) && !missedBefore.isAfter(next);
        int missed = DueSlots.countMissed(schedule, isRepeated ? missedBefore.minusMillis(1) : from, next);
        missedBefore = next;
        if (missed > 0) {
            tell(it -> it.missed(name, missed));
        }
    }

    /**
     * Returns the last slot in a row of the store: one that is done, or one to take again. Returns null if this node may not go on.
     * Closes a slot whose work was interrupted.
     */
    private @Nullable Slot lastSlot(String row, LeaderElection election, Lead lead, Instant now)
            throws IOException, SQLException {
        while (lead.isValid()) {
            Slot last = slots.read(row).orElse(null);
            if (last == null) {
                slots.replace(row, null, new Slot(createdAt.isAfter(now) ? now : createdAt, 0, true));
            } else if (last.token() == 0 && last.time().isAfter(now)) {
                // the job was created by a node whose clock was ahead
                slots.replace(row, last, new Slot(now, 0, true));
            } else if (last.token() > lead.token()) {
                refuse(last, election, lead);
                return null;
            } else if (last.done()) {
                refusals = 0;
                return last;
            } else if (runs.hasFinished(row, last)) {
                runs.settle();
            } else if (!runLock.isHeld()) {
                if (!runLock.acquire()) {
                    return null;
                }
            } else if (runs.hasNotBegun(row, last)) {
                return last;
            } else {
                LOG.warn(
                        "{}: the slot {} was taken under token {} and its work did not end; it is {}",
                        name,
                        last.time(),
                        last.token(),
                        repeatInterrupted ? "repeated" : "skipped");
                if (repeatInterrupted) {
                    return last;
                }
                if (slots.replace(row, last, new Slot(last.time(), lead.token(), true))) {
                    tell(it -> it.missed(name, 1));
                }
            }
        }
        return null;
    }

    /** Returns the moment after which slots count: they are of this schedule, and none was taken under a former name. */
    private Instant scheduleSince(Lead lead, Instant now) throws IOException, SQLException {
        Instant since = scheduleSince;
        if (since == null || scheduleToken != lead.token() || since.isAfter(now)) {
            since = scheduleChange.since(createdAt.isAfter(now) ? now : createdAt, now);
            Slot former = formerName == null ? null : slots.read(formerName).orElse(null);
            since = former == null || former.time().isAfter(now) ? since : latest(since, former.time());
            scheduleSince = since;
            scheduleToken = lead.token();
        }
        return since;
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /**
     * Handles a last slot with a larger token. Either this leadership is over and the node does not know it yet; or tokens began anew, since
     * all nodes have lost their data directories, or have none.
     */
    private void refuse(Slot last, LeaderElection election, Lead lead) {
        refusals = last.token() == refusedBy ? refusals + 1 : 1;
        refusedBy = last.token();
        if (refusals != MOST_REFUSALS) {
            return;
        }
        trouble = "the last slot was taken under the token " + last.token() + ", and this node leads under the smaller "
                + lead.token() + ", as after a restart of all nodes without their data directories";
        if (election instanceof Election real) {
            LOG.warn("{}: {}; the election is asked for a larger token", name, trouble);
            real.control().request(new ElectionRequest.TermFloor(last.token()));
        } else {
            LOG.warn(
                    "{}: {}; no slot runs before the election has a larger token. In a test, call lead({}) of the FakeElection",
                    name,
                    trouble,
                    last.token() + 1);
        }
    }

    private void tell(Consumer<JobListener> result) {
        try {
            result.accept(listener);
        } catch (RuntimeException e) {
            LOG.error("{}: its listener failed", name, e);
        }
    }
}
