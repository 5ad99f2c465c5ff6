package dev.regente.election.schedule;

import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.schedule.kernel.JobSettings.Mode;
import dev.regente.election.schedule.kernel.SlotKernel.Outcome;
import dev.regente.election.schedule.kernel.Step;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's work for a {@linkplain Schedule slot} in one of the three {@linkplain Mode modes}, and
 * translates its result or exception into an {@link Outcome} for the job's state machine.
 */
record SlotWorkRunner(Mode mode, WorkInvoker call) {
    private static final Log LOG = Log.of(ScheduledJob.class);
    private static final int MAX_CAUSES = 20;

    /** Does the work for one slot. */
    @FunctionalInterface
    interface WorkInvoker {
        Outcome invokeWork(String row, Step.Work slot, Duration silenceLimit) throws Exception;
    }

    /** How a call of the work ended, how long it took, and the exception to report, if any. */
    record Result(Outcome outcome, Duration time, @Nullable Throwable thrown) {}

    static SlotWorkRunner createPlain(ScheduledJob.Work work) {
        Objects.requireNonNull(work, "work");
        return new SlotWorkRunner(Mode.PLAIN, (row, slot, limit) -> {
            work.run(slot.run().slot(), slot.run().token());
            return Outcome.ENDED;
        });
    }

    static SlotWorkRunner createInTransaction(JdbcSlots store, ScheduledJob.TransactionWork work) {
        Objects.requireNonNull(work, "work");
        return new SlotWorkRunner(Mode.IN_TRANSACTION, (row, slot, limit) -> {
            boolean isTaken = store.replaceAndRunInTransaction(
                    row,
                    JobRows.encode(slot.before()),
                    JobRows.encode(slot.run().asDone()),
                    connection -> {
                        work.run(slot.run().slot(), connection);
                        return true;
                    });
            return isTaken ? Outcome.COMMITTED : Outcome.UNFINISHED;
        });
    }

    static SlotWorkRunner createExactlyOnce(JdbcSlots store, ScheduledJob.CommittingWork work) {
        Objects.requireNonNull(work, "work");
        return new SlotWorkRunner(Mode.EXACTLY_ONCE, (row, slot, limit) -> {
            OpenSlot open = new OpenSlot(store, row, slot.run(), limit);
            try {
                work.run(open);
            } catch (Exception e) {
                if (open.detectPartialCommit()) {
                    PartialCommitException partial = new PartialCommitException(open.time());
                    partial.addSuppressed(e);
                    throw partial;
                } else if (!open.wasTakenOverByOtherNode()) {
                    throw e;
                }
                LOG.warn(
                        "{}: another instance has taken over the run scheduled for {}, so this attempt is rolled"
                                + " back",
                        row,
                        open.time());
                return Outcome.UNFINISHED;
            }
            if (!open.isMarkedDone()) {
                throw new IllegalStateException(
                        "the work of an exactly-once job returned without calling OpenSlot.markDone: call it"
                                + " before the commit");
            }
            return Outcome.COMMITTED;
        });
    }

    /**
     * Calls the work and returns its result. An exception of the work is caught and becomes part of the result.
     *
     * @param row the name of the row in which the slot is stored
     * @param silenceLimit the job's heartbeat timeout
     * @param repeatsInterrupted whether the job repeats interrupted runs
     */
    Result runWork(String row, Step.Work slot, Duration silenceLimit, boolean repeatsInterrupted) {
        long began = NanoClock.nanos();
        Outcome outcome;
        Throwable thrown = null;
        try {
            outcome = call.invokeWork(row, slot, silenceLimit);
        } catch (InterruptedException e) {
            // The slot of interrupted work stays unfinished in the store, and the leader that finds it logs a warning.
            Thread.currentThread().interrupt();
            thrown = mode == Mode.EXACTLY_ONCE ? e : null;
            outcome = mode == Mode.EXACTLY_ONCE ? Outcome.FAILED : Outcome.UNFINISHED;
        } catch (Throwable e) {
            thrown = e;
            outcome = switch (mode) {
                case PLAIN -> repeatsInterrupted && isCausedByStaleToken(e) ? Outcome.FAILED : Outcome.ENDED;
                case IN_TRANSACTION -> Outcome.UNFINISHED;
                case EXACTLY_ONCE -> Outcome.FAILED;
            };
        }
        return new Result(outcome, Duration.ofNanos(NanoClock.nanos() - began), thrown);
    }

    private static boolean isCausedByStaleToken(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(StaleTokenException.class::isInstance);
    }
}
