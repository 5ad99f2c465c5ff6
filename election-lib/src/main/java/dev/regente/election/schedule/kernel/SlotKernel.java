package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.Row.Run;
import dev.regente.election.schedule.kernel.Step.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the slots of a job on one node. About once a second the host calls {@link #beginPoll}, and then carries out what {@link #next}
 * returns until that is null. A poll that finds one slot due has these steps:
 *
 * <pre>
 * read the last slot → take the run lock → take the slot → work → mark the slot as done → release the lock
 * </pre>
 *
 * <p>Each step follows from the rows that are known, so a poll may end after any step, and the next one goes on from what is stored.
 */
public final class SlotKernel {
    /** The token of a node that does not lead, or may not run the job now. */
    public static final long NO_TOKEN = 0;

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofMinutes(1);
    private static final Duration FAR_AHEAD = Duration.ofMinutes(1);

    private final DueSlots slots;
    private final Instant createdAt;
    private final RunLock lock;
    private final JobNotices notices;
    private final Set<JobRule> removed;
    private final KnownRows rows = new KnownRows();
    private final SlotGaps gaps;
    private final ScheduleChange scheduleChange;
    private final LargerToken largerToken = new LargerToken();

    private JobSettings settings;
    /** The time of the poll. Slots that become due meanwhile are left to the next: a job that is due each millisecond would never end. */
    private Instant now;

    private Phase phase = Phase.OVER;
    /** The oldest slot that this poll catches up, once that is computed. */
    private @Nullable Instant oldestDue;
    /** The slot whose work begins next or is in progress. */
    private @Nullable Work taken;
    /** A slot whose work has ended, but which is not stored as done yet. */
    private @Nullable Work finished;
    /** Takes without an answer, whose work has not begun: the last one, and one before it that the row has shown. It may have either. */
    private final List<Work> unanswered = new ArrayList<>();

    private @Nullable Instant ahead;
    private @Nullable Pause pause;
    private @Nullable Failure failure;
    /** The host has heard of the missed slots before this one. */
    private Instant missedBefore = Instant.MIN;

    private enum Phase {
        CHOOSING,
        /** Tells the store what this node still owes it, also after the leadership has ended. */
        SETTLING,
        OVER
    }

    /** How the work of a slot has ended. */
    public enum Outcome {
        /** It is over, with or without an exception, and its slot is to be marked as done. */
        ENDED,
        /** Its transaction has marked the slot as done. */
        COMMITTED,
        /** It was cut off, or its transaction did not take the slot. The next poll sees what is stored. */
        UNFINISHED,
        /** It must be repeated, after a pause. */
        FAILED
    }

    /** A time in which this leader has nothing to do. Only a newer one could change the last slot, so the store need not be read. */
    private record Pause(long token, Instant from, @Nullable Instant until) {}

    /** A slot that holds up the later ones, and the pause before its next attempt. */
    public record Failure(Run run, Duration pause) {}

    /** Creates the kernel of a job that has no slots before this moment, if it is new. */
    public SlotKernel(DueSlots slots, Instant createdAt, RunLock lock, JobNotices notices, Set<JobRule> removed) {
        this.slots = slots;
        this.createdAt = createdAt;
        this.now = createdAt;
        this.lock = lock;
        this.notices = notices;
        this.removed = removed;
        this.gaps = new SlotGaps(rows, lock.holder(), removed);
        this.scheduleChange = new ScheduleChange(rows, slots, notices);
    }

    /** Begins a poll at this time of the wall clock. */
    public void beginPoll(JobSettings newSettings, Instant time) {
        settings = newSettings;
        now = time;
        phase = Phase.CHOOSING;
        oldestDue = null;
        taken = null;
        ahead = null;
        gaps.setPaused(false);
        lock.abandon();
    }

    /**
     * Returns the next step of the poll, or null at its end.
     *
     * @param token that of this node's leadership at this moment, or {@link #NO_TOKEN}
     * @param millis the time of a monotonic clock
     */
    public @Nullable Step next(long token, long millis) {
        if (phase == Phase.OVER) {
            return null;
        }
        Step step = gaps.store();
        if (step != null || taken != null) {
            return step != null ? step : taken;
        } else if (finished != null) {
            return markDone(finished);
        }
        if (lock.hasChangedHands() && !removed.contains(JobRule.OWN_ONLY_UNDER_OWN_LOCK)) {
            unanswered.clear();
            rows.forget(); // a take on what was read before could not be told from the other holder's
        }
        step = phase == Phase.CHOOSING ? choose(token, millis) : null;
        if (step == null) {
            phase = Phase.SETTLING;
            step = giveBack(millis);
        }
        return step == null ? lock.release() : step;
    }

    /** Whether the next step depends on the token. A slot that is taken runs and is closed whoever leads. */
    public boolean needsToken() {
        return phase == Phase.CHOOSING && taken == null && finished == null;
    }

    /** The last step got no answer. That ends the poll, unless a slot is taken: its gap can wait for the next poll. */
    public void storeFailed() {
        gaps.setPaused(true);
        lock.storeFailed();
        if (taken == null) {
            phase = Phase.OVER;
            lock.abandon();
        }
    }

    /** The work of the last step has ended after this time. */
    public void workEnded(Outcome outcome, Duration time) {
        Work work = taken;
        taken = null;
        rows.forget();
        if (outcome == Outcome.ENDED || (outcome == Outcome.FAILED && removed.contains(JobRule.FAILURE_LEAVES_OPEN))) {
            finished = work;
        } else if (outcome == Outcome.FAILED) {
            Duration longer = failure == null ? FIRST_RETRY : failure.pause().multipliedBy(2);
            failure = new Failure(work.run(), longer.compareTo(LAST_RETRY) < 0 ? longer : LAST_RETRY);
            pause = new Pause(work.run().token(), now, now.plus(time).plus(failure.pause()));
            phase = Phase.SETTLING;
        } else if (outcome == Outcome.UNFINISHED) {
            phase = Phase.SETTLING;
        } else if (settings.mode() == Mode.IN_TRANSACTION) {
            storeGapOf(work);
        }
    }

    /** Returns the slot that this leader has to try again; null if there is none. */
    public @Nullable Failure failure() {
        return failure;
    }

    /** Returns the last slot if this poll has found it far in the future, with no slot to run before it; otherwise null. */
    public @Nullable Instant ahead() {
        return ahead;
    }

    /** Whether the last slot has a larger token than this leader. */
    public boolean isRefused() {
        return largerToken.isRefused();
    }

    private @Nullable Step choose(long token, long millis) {
        if (token == NO_TOKEN) {
            largerToken.reset();
            failure = null;
            return null;
        } else if (isPaused(token)) {
            return null;
        } else if (rows.lacks(RowKey.LAST)) {
            return rows.read(RowKey.LAST);
        }
        Run last = (Run) rows.get(RowKey.LAST);
        if (last == null || (last.token() == 0 && last.slot().isAfter(now))) {
            // a new job, or one that a node created whose clock was ahead
            return write(RowKey.LAST, last, new Run(last == null ? deployed() : now, 0, true), () -> {});
        } else if (!last.slot().isAfter(now) || last.token() > token || !(last.done() || settings.repeats())) {
            return goOnAfter(RowKey.LAST, token, millis);
        }
        // taken by a node whose clock was ahead, or this clock is behind
        Step read = gaps.read();
        RowKey gap = read == null ? gaps.at(now) : null;
        ahead = read == null && gap == null && last.slot().isAfter(now.plus(FAR_AHEAD)) ? last.slot() : null;
        return gap == null ? read : goOnAfter(gap, token, millis);
    }

    private boolean isPaused(long token) {
        return pause != null
                && pause.token() == token
                && !now.isBefore(pause.from())
                && (pause.until() == null || now.isBefore(pause.until()));
    }

    private Instant deployed() {
        return createdAt.isAfter(now) ? now : createdAt;
    }

    private @Nullable Step goOnAfter(RowKey key, long token, long millis) {
        Run last = (Run) rows.get(key);
        if (last.token() > token && !removed.contains(JobRule.TOKENS_RISE)) {
            refuse(last, token);
            return null;
        }
        largerToken.reset();
        if (!last.done()) {
            return resume(key, last, token, millis);
        }
        failure = null;
        Step step = scheduleChange.find(token, deployed(), now, settings.hasFormerName(), () -> tellOfGivenUp(last));
        if (step != null) {
            return step;
        }
        Instant from = last.slot().isAfter(scheduleChange.since()) ? last.slot() : scheduleChange.since();
        Instant due = firstDue(from);
        if (due == null || due.isAfter(now)) {
            pause = new Pause(token, now, due);
            return null;
        } else if (!isLocked()) {
            return lock.acquire(settings.limitMillis(), millis);
        }
        tellOfMissed(from, due);
        return take(last, new Work(key, last, new Run(due, token, false)));
    }

    /** The old schedule is unknown, so its slots since the last one cannot run. Those of the new one are counted in their place. */
    private void tellOfGivenUp(Run last) {
        if (settings.mode() == Mode.EXACTLY_ONCE && last.slot().isBefore(deployed())) {
            notices.givenUp(last.slot(), deployed(), slots.countBetween(last.slot(), deployed()));
        }
    }

    private boolean isLocked() {
        return lock.isHeld() || removed.contains(JobRule.LOCK_BEFORE_TAKE);
    }

    /** Returns the first slot after this moment that is not too old to catch up. It may not be due yet. */
    private @Nullable Instant firstDue(Instant from) {
        Instant next = slots.next(from);
        if (next == null || next.isAfter(now)) {
            return next;
        } else if (oldestDue == null) {
            oldestDue = slots.newest(from, now, settings.catchUp()).get(0);
        }
        return next.isAfter(oldestDue) ? next : oldestDue;
    }

    /** Tells of each slot once, although the attempt to take the next one may fail and be repeated. */
    private void tellOfMissed(Instant from, Instant next) {
        boolean isRepeated = missedBefore.isAfter(from) && !missedBefore.isAfter(next);
        Instant after = isRepeated ? missedBefore.minusMillis(1) : from;
        int missed = slots.countBetween(after, next);
        if (missed > 0) {
            missedBefore = next;
            notices.dropped(slots.next(after), next, missed);
        }
    }

    private void refuse(Run last, long token) {
        failure = null;
        Instant late = LargerToken.lateAt(last, slots, now);
        if (settings.waitsUntilLate() && now.isBefore(late) && !removed.contains(JobRule.OUTBID_ONLY_WHEN_LATE)) {
            pause = new Pause(token, now, late);
        } else if (settings.waitsUntilLate() || largerToken.hasLasted(last.token())) {
            notices.needsTokenAbove(last.token(), token);
        }
    }

    /** Takes an open slot again, or closes it without its work. */
    private @Nullable Step resume(RowKey key, Run open, long token, long millis) {
        Work own = unansweredIn(key, open);
        Run again = new Run(open.slot(), token, false);
        if (!isLocked()) {
            Step step = lock.acquire(settings.limitMillis(), millis);
            if (step instanceof Step.Replace && own == null) {
                rows.forget(); // the earlier run may have closed its slot before it released the lock
            }
            return step;
        } else if (own != null) {
            return take(open, new Work(key, own.before(), again));
        }
        boolean isTooOld = settings.mode() == Mode.EXACTLY_ONCE
                && slots.newest(open.slot(), now, settings.catchUp()).size() == settings.catchUp();
        boolean isRepeated = (settings.repeats() && !isTooOld) || removed.contains(JobRule.ONLY_OWN_OPEN_SLOT);
        if (!isRepeated || failure == null) {
            notices.foundOpen(open, isRepeated);
        }
        return isRepeated
                ? take(open, new Work(key, open, again))
                : write(key, open, again.asDone(), () -> notices.missed(1));
    }

    private Step take(Run stored, Work work) {
        if (settings.mode() == Mode.IN_TRANSACTION) {
            taken = work;
            return work;
        }
        Work shown = unansweredIn(work.key(), stored);
        unanswered.removeIf(other -> !other.equals(shown) || other.equals(work));
        unanswered.add(work);
        return rows.replace(work.key(), stored, work.run(), isWritten -> {
            unanswered.clear();
            if (isWritten || removed.contains(JobRule.TAKE_BEFORE_WORK)) {
                taken = work;
                storeGapOf(work);
            } else {
                phase = Phase.SETTLING;
            }
        });
    }

    /**
     * Returns the unanswered take that has this value. Another node with the same token could have written it too, but only under the
     * lock: so the row must be read first, and the lock be taken afterwards.
     */
    private @Nullable Work unansweredIn(RowKey key, Run stored) {
        return unanswered.stream()
                .filter(take -> take.key().equals(key) && take.run().equals(stored))
                .findFirst()
                .orElse(null);
    }

    private void storeGapOf(Work work) {
        Instant next = slots.next(work.before().slot());
        if (next != null && next.isBefore(work.run().slot())) {
            gaps.leftBy(work);
        }
    }

    private Step markDone(Work work) {
        return rows.replace(work.key(), work.run(), work.run().asDone(), isWritten -> {
            finished = null;
            if (!isWritten) {
                notices.endedLate(work.run());
            }
        });
    }

    /** Gives back a slot that was never begun, so that the next leader runs it. */
    private @Nullable Step giveBack(long millis) {
        unanswered.removeIf(take -> !rows.lacks(take.key()) && !take.run().equals(rows.get(take.key())));
        if (unanswered.isEmpty()) {
            return null;
        }
        Work work = unanswered.get(0);
        if (rows.lacks(work.key())) {
            lock.abandon();
            return rows.read(work.key());
        }
        if (lock.isHeld()) {
            return rows.replace(work.key(), work.run(), work.before(), isWritten -> unanswered.clear());
        }
        Step step = lock.acquire(settings.limitMillis(), millis);
        if (step == null) {
            unanswered.clear(); // the slot is the other holder's now
        }
        return step;
    }

    private Step write(RowKey key, @Nullable Run stored, Run next, Runnable onSuccess) {
        return rows.replace(key, stored, next, isWritten -> {
            if (isWritten) {
                onSuccess.run();
            }
        });
    }
}
