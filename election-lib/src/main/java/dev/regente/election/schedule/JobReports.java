package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.LeaderElection;
import dev.regente.election.loop.Log;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobNotices;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.Row.Run;
import dev.regente.election.schedule.kernel.SlotKernel.Outcome;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Passes what happens to a job on to the log, the listener, health checks and the election. Used by one thread at a time. */
final class JobReports implements JobNotices {
    private static final Log LOG = Log.of(ScheduledJob.class);

    private final String job;
    private final Schedule schedule;
    private volatile JobListener listener = new JobListener() {};
    /** Why no slot can run now, or null. */
    private volatile @Nullable String trouble;

    private @Nullable LeaderElection election;
    private volatile Predicate<Throwable> isLoggedElsewhere = failure -> false;
    private String lastFailure = "";
    private long comparedFingerprint;

    JobReports(String job, Schedule schedule) {
        this.job = job;
        this.schedule = schedule;
    }

    void setListener(JobListener receiver) {
        listener = receiver;
        tell(it -> it.added(job));
    }

    void setLoggedElsewhere(Predicate<Throwable> predicate) {
        isLoggedElsewhere = predicate;
    }

    void setElection(LeaderElection ofPoll) {
        election = ofPoll;
    }

    void tell(Consumer<JobListener> result) {
        try {
            result.accept(listener);
        } catch (RuntimeException e) {
            LOG.error("{}: its listener failed", job, e);
        }
    }

    /** Thread-safe. */
    @Nullable
    String trouble() {
        return trouble;
    }

    /** Keeps the reason why no slot runs, and logs it if it is a new one: the next poll is only a second away. */
    void setTrouble(@Nullable String now, boolean isLogged) {
        if (now != null && !isLogged && !now.equals(trouble)) {
            LOG.warn("{}: {}", job, now);
        }
        trouble = now;
    }

    void setOutOfMemory() {
        trouble = "the heap is full";
    }

    String holdsUp(Instant slot) {
        return "the slot " + slot + " has failed, and the later ones wait while it is tried again: " + lastFailure;
    }

    void ran(Instant slot, Mode mode, SlotWork.Result result) {
        logFailure(slot, mode, result);
        lastFailure = String.valueOf(result.thrown());
        if (result.outcome() != Outcome.UNFINISHED || result.thrown() != null) {
            tell(it -> it.ran(job, slot, result.time(), result.thrown()));
        }
    }

    private void logFailure(Instant slot, Mode mode, SlotWork.Result result) {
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
    public void waitingForLock(long limitMillis) {
        LOG.info(
                "{}: waits until a run on another node has ended, or that node has been silent for {} ms",
                job,
                limitMillis);
    }

    @Override
    public void tookOverLock(long silentMillis) {
        LOG.warn("{}: the node of the last run has been silent for {} ms, and counts as dead", job, silentMillis);
    }

    @Override
    public void foundOpenSlot(Run open, boolean isRepeated) {
        LOG.warn(
                "{}: the slot {} was taken under token {} and its work did not end; it is {}",
                job,
                open.slot(),
                open.token(),
                isRepeated ? "repeated" : "skipped");
    }

    @Override
    public void endedLate(Run run) {
        LOG.warn("{}: the work of the slot {} ended after a newer leader had taken over", job, run.slot());
    }

    @Override
    public void missed(int count) {
        tell(it -> it.missed(job, count));
    }

    @Override
    public void dropped(Instant first, Instant next, int count) {
        LOG.warn(
                "{}: {}{} scheduled run(s) did not happen and are dropped, from {} until before {}. No leader was free to run them in"
                        + " time, and only the newest are caught up; raise catchUp if you need them all",
                job,
                count < DueSlots.MAX_COUNTED ? "" : "at least ",
                count,
                first,
                next);
        missed(count);
    }

    @Override
    public void lostToScheduleChange(Instant lastSlot, Instant deployed, int count) {
        LOG.warn(
                "{}: its schedule has changed, so nothing that was due between its last slot, {}, and {} will run. The new"
                        + " schedule has {} slots in that time. If their work is still needed, start it yourself",
                job,
                lastSlot,
                deployed,
                count);
        if (count > 0) {
            missed(count);
        }
    }

    @Override
    public void needsTokenAbove(long stored, long own) {
        trouble = "the last slot was taken under the token " + stored + ", and this node leads under the smaller " + own
                + ", as after a restart of all nodes without their data directories, or a move to another job group";
        if (election instanceof Election real) {
            LOG.warn("{}: {}; the election is asked for a larger token", job, trouble);
            real.control().request(new ElectionRequest.TermFloor(stored));
        } else {
            LOG.warn(
                    "{}: {}; no slot runs before the election has a larger token. In a test, call lead({}) of the FakeElection",
                    job,
                    trouble,
                    stored + 1);
        }
    }

    /** Warns if a job that is new in the store may be a renamed one. The store cannot tell that from a second job with the same schedule. */
    void warnIfRenamed(JobRows rows) {
        try {
            Map<String, Instant> others = rows.othersWith(fingerprintOf(schedule));
            if (!others.isEmpty()) {
                LOG.warn(
                        "{} is a new job, and these have run with the same schedule, up to these slots: {}. If it is one of them"
                                + " under a new name, as after renaming its class, check the slots around this deployment: those"
                                + " that were overdue will not run, and those that passed during it may run under both names. To"
                                + " prevent that, give the job a fixed name, as in @LeaderOnly(name = ...)",
                        job,
                        others);
            }
        } catch (IOException | SQLException e) {
            LOG.debug("{}: the other jobs of its store cannot be read", job, e);
        }
    }

    /** Called by the thread of the heartbeats, which must not wait for the log. */
    void overruns(Instant slot, long millis) {
        LOG.queued()
                .warn(
                        "{}: the slot {} has been running for {} s, and the next one is due. No instance begins another run"
                                + " until it ends, and other jobs on the same thread wait too. If it hangs, restart this instance. A"
                                + " lost database connection hangs for ever unless the driver has a socket timeout: set one, such as"
                                + " socketTimeout in the JDBC URL",
                        job,
                        slot,
                        millis / 1000);
    }

    boolean dependsOnZone() {
        return !schedule.equals(schedule.inDefaultZone(ZoneOffset.UTC));
    }

    /** Warns if the other schedule is this one in another time zone. Otherwise a release has changed it, which needs no warning. */
    @Override
    public void scheduleDiffers(long fingerprint) {
        if (!dependsOnZone() || fingerprint == comparedFingerprint || fingerprint == fingerprintOf(schedule)) {
            return;
        }
        comparedFingerprint = fingerprint;
        Set<List<ZoneOffset>> tried = new HashSet<>();
        Set<String> names = new TreeSet<>(ZoneId.getAvailableZoneIds());
        names.add("+00:00"); // comes first, and is the usual zone of a container
        for (String name : names) {
            ZoneId zone = ZoneId.of(name).normalized();
            // most zones have the same offsets as an earlier one, in the years that a fingerprint covers
            List<ZoneOffset> offsets = LongStream.range(1617, 1828)
                    .mapToObj(week -> zone.getRules().getOffset(Instant.ofEpochSecond(week * 604_800)))
                    .toList();
            if (tried.add(offsets) && fingerprintOf(schedule.inDefaultZone(zone)) == fingerprint) {
                LOG.warn(
                        "{}: this instance has the time zone {}, and the last leader one like {}, which gives other slots. When the"
                                + " leader changes, the job can run twice or not at all. Name the zone in its schedule, as in"
                                + " @Scheduled(zone = \"UTC\"), or give all instances the same zone",
                        job,
                        ZoneId.systemDefault(),
                        zone.equals(ZoneOffset.UTC) ? "UTC" : name);
                return;
            }
        }
    }

    private static long fingerprintOf(Schedule schedule) {
        return new DueSlots(schedule::next).fingerprint();
    }
}
