package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.LeaderElection;
import dev.regente.election.platform.Log;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobEventListener;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import dev.regente.election.schedule.kernel.SlotKernel.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reports the events of a job to the log, to its listener and to health checks, and asks the election for a larger
 * fencing token when the job needs one. Used by one thread at a time.
 */
final class JobReporter implements JobEventListener {
    private static final Log LOG = Log.of(ScheduledJob.class);

    private final String job;
    private final JobRows rows;
    private final Schedule schedule;
    private volatile JobListener listener = new JobListener() {};
    /** Why no slot can run now, or null. */
    private volatile @Nullable String trouble;

    private @Nullable LeaderElection election;
    private volatile Predicate<Throwable> isLoggedElsewhere = failure -> false;
    private String lastFailure = "";

    JobReporter(JobRows rows, Schedule schedule) {
        this.job = rows.job();
        this.rows = rows;
        this.schedule = schedule;
    }

    void setListener(JobListener receiver) {
        listener = receiver;
        notifyListener(it -> it.added(job));
    }

    /** Sets the test for exceptions that other code logs, and that this class therefore does not log as errors. */
    void setLoggedElsewhere(Predicate<Throwable> predicate) {
        isLoggedElsewhere = predicate;
    }

    void setElection(LeaderElection current) {
        election = current;
    }

    void notifyListener(Consumer<JobListener> result) {
        try {
            result.accept(listener);
        } catch (RuntimeException e) {
            LOG.error("{}: the JobListener threw an exception", job, e);
        }
    }

    /** Returns why no slot can run now, or null. Thread-safe. */
    @Nullable
    String blockingProblem() {
        return trouble;
    }

    /**
     * Records why no slot can run. Logs the reason only when it changes, because the job is polled once a second.
     *
     * @param isLogged whether the caller has logged the reason already
     */
    void setBlockingProblem(@Nullable String newTrouble, boolean isLogged) {
        if (newTrouble != null && !isLogged && !newTrouble.equals(trouble)) {
            LOG.warn("{}: {}", job, newTrouble);
        }
        trouble = newTrouble;
    }

    void setOutOfMemory() {
        trouble = "the job cannot run because of an OutOfMemoryError";
    }

    String describeFailedSlot(Instant slot) {
        return "the run scheduled for " + slot + " has failed, and later runs wait while it is retried: " + lastFailure;
    }

    void reportSkip(Instant slot) {
        LOG.warn("{}: the run scheduled for {} was skipped on request, and will never be done", job, slot);
        notifyListener(it -> it.missed(job, 1));
    }

    void reportRun(Instant slot, Mode mode, SlotWorkRunner.Result result) {
        logFailure(slot, mode, result);
        lastFailure = String.valueOf(result.thrown());
        if (result.outcome() != Outcome.UNFINISHED || result.thrown() != null) {
            notifyListener(it -> it.ran(job, slot, result.time(), result.thrown()));
        }
    }

    private void logFailure(Instant slot, Mode mode, SlotWorkRunner.Result result) {
        Throwable failure = result.thrown();
        if (failure == null || failure instanceof InterruptedException) {
            return;
        }
        String consequence;
        if (failure instanceof PartialCommitException) {
            consequence = "This instance has stopped the job";
        } else if (result.outcome() == Outcome.ENDED) {
            consequence = "It will not be retried";
        } else if (mode == Mode.PLAIN) {
            consequence = "It will be retried, and later runs wait for it";
        } else {
            consequence = "It will be retried. (If only the reply to its commit was lost, Regente notices that and does"
                    + " not repeat it.)";
        }
        if (isLoggedElsewhere.test(failure)) {
            LOG.info("{}: the run scheduled for {} did not succeed. {}", job, slot, consequence);
        } else {
            LOG.error("{}: the run scheduled for {} failed. {}", job, slot, consequence, failure);
        }
    }

    @Override
    public void onWaitingForLock(long limitMillis) {
        LOG.info(
                "{}: waiting for a run on another node to end. If that node sends no heartbeat for {} ms,"
                        + " this node takes over",
                job,
                limitMillis);
    }

    @Override
    public void onLockTakenOver(long silentMillis) {
        LOG.warn(
                "{}: taking over the job's lock, because the node that was running the job has sent no"
                        + " heartbeat for {} ms and is presumed dead",
                job,
                silentMillis);
    }

    @Override
    public void onUnfinishedRunFound(Run open, boolean isRepeated) {
        LOG.warn(
                "{}: the run scheduled for {} was started by the leader with token {} but never finished."
                        + " It is now {}",
                job,
                open.slot(),
                open.token(),
                isRepeated ? "repeated" : "skipped");
    }

    @Override
    public void onRunEndedLate(Run run) {
        LOG.warn(
                "{}: the run scheduled for {} ended after a newer leader had taken over, so it may have"
                        + " overlapped with that leader's runs",
                job,
                run.slot());
    }

    @Override
    public void onRowRecreated(Run known) {
        LOG.error(
                "{}: the job's row '{}' has vanished from the store, and was recreated with its last run at"
                        + " {} ({}). The runs up to then are not repeated, even if they were lost with the row. Later"
                        + " runs that another instance has done may be repeated, so check them. Do not delete a job's row",
                job,
                rows.storedName(),
                known.slot(),
                known.done() ? "done" : "not finished");
    }

    @Override
    public void onRunsPresumedDone(Instant first, Instant until, int count) {
        LOG.warn(
                "{}: {}{} scheduled run(s) are dropped, from {} until {}. The job had no row in the store, and"
                        + " this instance was not polling then, so it cannot know whether they ran elsewhere. If their work"
                        + " is still needed, start it yourself. Call runDue every second from the start, on all instances",
                job,
                count < DueSlots.MAX_COUNTED ? "" : "at least ",
                count,
                first,
                until);
    }

    @Override
    public void onRunsMissed(int count) {
        notifyListener(it -> it.missed(job, count));
    }

    @Override
    public void onRunsDropped(Instant first, Instant next, int count) {
        LOG.warn(
                "{}: {}{} scheduled run(s) did not happen and are dropped, from {} until before {}. No "
                        + "leader was free to run them in"
                        + " time, and only the newest are caught up; raise catchUp if you need them all",
                job,
                count < DueSlots.MAX_COUNTED ? "" : "at least ",
                count,
                first,
                next);
        onRunsMissed(count);
    }

    @Override
    public void onRunsLostToScheduleChange(Instant lastSlot, Instant deployed, int count) {
        LOG.warn(
                "{}: its schedule has changed, so runs that were due between its last run ({}) and the"
                        + " deployment ({}) will not happen. The new schedule has {} run(s) in that period. If"
                        + " their work is still needed, start it yourself",
                job,
                lastSlot,
                deployed,
                count);
        if (count > 0) {
            onRunsMissed(count);
        }
    }

    @Override
    public void onLargerTokenNeeded(long stored, long own) {
        trouble =
                "the job's last run has the fencing token " + stored + ", but this leader has the smaller token " + own
                        + ". This happens when all nodes restart without their data directories, or the job moves"
                        + " to another group";
        if (election instanceof Election real) {
            LOG.warn("{}: {}. Asking the election for a larger token", job, trouble);
            real.control().request(new ElectionRequest.TermFloor(stored));
        } else {
            LOG.warn(
                    "{}: {}. The job waits until the election has a larger token. In a test, call lead({}) on"
                            + " the FakeElection",
                    job,
                    trouble,
                    stored + 1);
        }
    }

    /**
     * Warns if a job that is new in the store has the same schedule as another stored job, because the job may have
     * been renamed. The warning can be a false alarm: the other job may still exist on other instances.
     */
    void warnIfRenamed() {
        try {
            Map<String, Instant> others = rows.findOtherJobsWithSchedule(computeFingerprint(schedule));
            if (!others.isEmpty()) {
                LOG.warn(
                        "{} is a new job with the same schedule as these earlier jobs (with their last runs): {}."
                                + " If you have not renamed one of them or its class, ignore this warning. If you have,"
                                + " check the runs around this deployment: overdue runs are lost, and others may run under"
                                + " both names. To prevent that, give the job a fixed name, as in @LeaderOnly(name = ...)",
                        job,
                        others);
            }
        } catch (IOException | SQLException e) {
            LOG.debug("{}: could not read the other jobs in the store to check for a rename", job, e);
        }
    }

    /**
     * Warns that a run is taking so long that it may hang. The log line is queued instead of written directly, because
     * the caller is the heartbeat thread, which must not block.
     */
    void warnOfOverrun(Instant slot, long millis) {
        LOG.alwaysQueued()
                .warn(
                        "{}: the run scheduled for {} has been running for {} s, and the next one is due. No"
                                + " instance starts another run until it ends, and other jobs on the same thread wait too."
                                + " If it hangs, restart this instance. A lost database connection hangs forever unless the"
                                + " driver has a socket timeout, such as socketTimeout in the JDBC URL",
                        job,
                        slot,
                        millis / 1000);
    }

    private static long computeFingerprint(Schedule schedule) {
        return new DueSlots(schedule::next).computeFingerprint();
    }
}
