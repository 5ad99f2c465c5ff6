package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Moves a job into its group. During that deployment two elections have a leader for the job, and their tokens cannot be compared. Both
 * use the same row, so no slot is taken twice; but each would outbid the other's token every few seconds. So the group's leader leaves
 * the job to a larger token until a slot is late, and then asks for a larger one itself. The tokens of a job's slots therefore never
 * decrease. Used by one thread at a time.
 */
final class JobTakeover {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    private static final Duration LATE = Duration.ofSeconds(1);
    /** After this time an open slot may have been interrupted. If its run goes on, the job's lock makes the next one wait. */
    private static final Duration LONG_RUN = Duration.ofMinutes(1);

    private final String job;
    private final Schedule schedule;
    private final SlotStore store;
    private final JobGroup group;
    /** The leadership in which the row was read last. */
    private @Nullable Lead readIn;

    private Instant readAgainAt = Instant.MIN;
    private boolean isOwn;

    JobTakeover(String job, Schedule schedule, SlotStore store, JobGroup group) {
        this.job = job;
        this.schedule = schedule;
        this.store = store;
        this.group = group;
    }

    /** Returns false while the leader of another election runs the job. Reads the store only when a slot is due. */
    boolean mayRun() {
        if (!(group.election() instanceof Election election)) {
            return true;
        }
        Lead lead = election.lead().orElse(null);
        Instant now = Instant.now();
        if (lead == null) {
            return true;
        } else if (lead.equals(readIn) && now.isBefore(readAgainAt)) {
            return isOwn;
        }
        Slot last;
        try {
            last = store.read(job).orElse(null);
        } catch (IOException | SQLException e) {
            return true; // the job fails too, and reports that
        }
        readIn = lead;
        isOwn = last == null || last.token() <= lead.token();
        readAgainAt = last == null ? now : nextChange(last, now);
        if (!isOwn && !now.minus(LATE).isBefore(readAgainAt)) {
            LOG.info("{}: the group {} takes the job over, with a token above {}", job, election.name(), last.token());
            election.control().request(new ElectionRequest.TermFloor(last.token()));
        }
        return isOwn;
    }

    /** Returns when a leader that runs the job will have changed its row. */
    private Instant nextChange(Slot last, Instant now) {
        if (last.time().isAfter(now.plus(LONG_RUN))) {
            return Instant.EPOCH; // taken by a node whose clock was ahead
        }
        Instant next = schedule.next(last.time());
        Instant end = last.done() ? Instant.MAX : last.time().plus(LONG_RUN);
        return next != null && next.isBefore(end) ? next : end;
    }
}
