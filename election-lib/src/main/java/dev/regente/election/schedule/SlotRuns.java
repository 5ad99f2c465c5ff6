package dev.regente.election.schedule;

import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.schedule.ScheduledJob.TransactionWork;
import dev.regente.election.schedule.ScheduledJob.Work;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes slots of a job and does their work, and remembers what the store has not acknowledged. Used by one thread at a time. */
final class SlotRuns {
    private static final Log LOG = Log.of(ScheduledJob.class);

    private final String name;
    private final SlotStore slots;
    /** The work, or null if {@link #transactionWork} is set. */
    private final @Nullable Work work;

    private final @Nullable TransactionWork transactionWork;
    private final Consumer<Consumer<JobListener>> listener;
    /**
     * Attempts to take a slot that got no answer, so that the work has not begun: the last one, and one before it that the row has shown.
     * The row may have either.
     */
    private final Set<Take> unanswered = new HashSet<>();
    /** A slot whose work has ended, but which is not stored as done yet; or null. */
    private @Nullable Take finished;

    private @Nullable SQLException failure;

    private record Take(String row, Slot before, Slot slot) {
        boolean isIn(String otherRow, Slot stored) {
            return row.equals(otherRow) && slot.equals(stored);
        }
    }

    SlotRuns(
            String name,
            SlotStore slots,
            @Nullable Work work,
            @Nullable TransactionWork transactionWork,
            Consumer<Consumer<JobListener>> listener) {
        this.name = name;
        this.slots = slots;
        this.work = work;
        this.transactionWork = transactionWork;
        this.listener = listener;
    }

    /** Whether this node has taken this open slot without learning so, and never begun its work. */
    boolean hasNotBegun(String row, Slot open) {
        return unanswered.stream().anyMatch(take -> take.isIn(row, open));
    }

    /** Whether the work of this open slot has ended on this node. */
    boolean hasFinished(String row, Slot open) {
        return finished != null && finished.isIn(row, open);
    }

    /** Returns the error of the database that has ended a transaction since {@link #clearFailure}, or null. */
    @Nullable
    SQLException failure() {
        return failure;
    }

    void clearFailure() {
        failure = null;
    }

    /** Stores that finished work is done, and gives back a slot that was never begun, so that the next leader runs it. */
    void settle() throws IOException, SQLException {
        if (finished != null) {
            markDone(finished);
        }
        for (Take take : unanswered) {
            slots.replace(take.row(), take.slot(), take.before());
        }
        unanswered.clear();
    }

    private boolean markDone(Take take) throws IOException, SQLException {
        Slot slot = take.slot();
        boolean isStored = slots.replace(take.row(), slot, new Slot(slot.time(), slot.token(), true));
        finished = null;
        return isStored;
    }

    /** Takes a slot and does its work. Returns false if another node was faster, or the work must be tried again. */
    boolean takeAndRun(String row, Slot last, Slot next) throws IOException, SQLException {
        if (transactionWork != null) {
            return runInTransaction(row, last, next);
        }
        Slot before = unanswered.stream()
                .filter(earlier -> earlier.isIn(row, last))
                .map(Take::before)
                .findFirst()
                .orElse(last);
        Take take = new Take(row, before, next);
        try {
            if (!slots.replace(row, last, next)) {
                return false;
            }
        } catch (IOException | SQLException | RuntimeException e) {
            unanswered.removeIf(other -> !other.isIn(row, last));
            unanswered.add(take);
            throw e;
        }
        unanswered.clear();
        return run(take);
    }

    private boolean run(Take take) throws IOException, SQLException {
        Slot slot = take.slot();
        long start = NanoClock.nanos();
        Throwable thrown = null;
        try {
            work.run(slot.time(), slot.token());
        } catch (InterruptedException e) {
            // the slot of interrupted work stays open, and the next leader logs that
            Thread.currentThread().interrupt();
            return false;
        } catch (Throwable e) {
            thrown = e;
            LOG.error("{}: the slot {} failed", name, slot.time(), e);
        }
        finished = take;
        tellOfRun(slot, start, thrown);
        if (!markDone(take)) {
            LOG.warn("{}: the work of the slot {} ended after a newer leader had taken over", name, slot.time());
        }
        return true;
    }

    private boolean runInTransaction(String row, Slot last, Slot next) {
        long start = NanoClock.nanos();
        try {
            boolean isDone = ((JdbcSlots) slots)
                    .replaceWith(row, last, new Slot(next.time(), next.token(), true), connection -> {
                        transactionWork.run(next.time(), connection);
                        return true;
                    });
            if (isDone) {
                tellOfRun(next, start, null);
            }
            return isDone;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            failure = e instanceof SQLException fromDatabase ? fromDatabase : null;
            LOG.error("{}: the slot {} failed, and is tried again unless it was committed", name, next.time(), e);
            tellOfRun(next, start, e);
        }
        return false;
    }

    private void tellOfRun(Slot slot, long startNanos, @Nullable Throwable thrown) {
        Duration time = Duration.ofNanos(NanoClock.nanos() - startNanos);
        listener.accept(it -> it.ran(name, slot.time(), time, thrown));
    }
}
