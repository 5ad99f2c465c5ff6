package dev.regente.election.schedule.kernel;

import static dev.regente.election.schedule.kernel.Row.RowKey.gapEnd;
import static dev.regente.election.schedule.kernel.Row.RowKey.lastInGap;

import dev.regente.election.schedule.kernel.Row.GapEnd;
import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.Row.Run;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The gaps in the taken slots of a job. A leader whose clock is a day ahead takes a slot of tomorrow, and leaves a gap. The leaders
 * with the right time then run the slots in the gap.
 *
 * <p>A gap has two rows: the last slot that was taken in it or before it, and the slot that ends it. Only the {@value RowKey#GAPS} gaps that
 * end last are kept. The slots of a forgotten gap never run, and no slot runs twice: a gap is stored only after the take that leaves it,
 * and in three writes (empty its end, write its beginning, write its end), so that nobody pairs the rows of two gaps.
 */
final class SlotGaps {
    private final KnownRows rows;
    private final long writer;
    private final Set<JobRule> removed;
    /** The take whose gap is being stored, or null. */
    private Step.@Nullable Work take;

    private int place;
    private int writes;
    private boolean isPaused;

    SlotGaps(KnownRows rows, long writer, Set<JobRule> removed) {
        this.rows = rows;
        this.writer = writer;
        this.removed = removed;
    }

    private Instant endOf(int gap) {
        return rows.get(gapEnd(gap)) instanceof GapEnd end ? end.slot() : Instant.MIN;
    }

    /** Returns the next read that {@link #at} needs, or null. If a gap is replaced between its two reads, a take in it fails. */
    @Nullable
    Step read() {
        for (int gap = 0; gap < RowKey.GAPS; gap++) {
            if (rows.lacks(lastInGap(gap))) {
                return rows.read(lastInGap(gap));
            } else if (rows.get(lastInGap(gap)) != null && rows.lacks(gapEnd(gap))) {
                return rows.read(gapEnd(gap));
            }
        }
        return null;
    }

    /** Returns the row with the last slot of the gap at this moment, or null if all slots at this time were taken. */
    @Nullable
    RowKey at(Instant now) {
        for (int gap = 0; gap < RowKey.GAPS; gap++) {
            boolean isBeforeEnd = now.isBefore(endOf(gap)) || removed.contains(JobRule.GAP_ENDS);
            if (isBeforeEnd && rows.get(lastInGap(gap)) instanceof Run run && !now.isBefore(run.slot())) {
                return lastInGap(gap);
            }
        }
        return null;
    }

    /** Begins to store the gap that this take has left; null ends that. */
    void leftBy(Step.@Nullable Work newTake) {
        take = newTake;
        writes = 0;
        rows.forget();
    }

    /** Stops storing after a failure, or goes on from what the rows show. */
    void setPaused(boolean now) {
        isPaused = now;
        writes = Math.min(writes, 1);
        rows.forget();
    }

    /** Returns the next step that stores a gap, or null. */
    @Nullable
    Step store() {
        if (take == null || isPaused) {
            return null;
        }
        Step read = writes == 0 ? choosePlace(take.key()) : null;
        if (read != null) {
            return read;
        } else if (rows.lacks(lastInGap(place)) || rows.lacks(gapEnd(place))) {
            return rows.read(rows.lacks(lastInGap(place)) ? lastInGap(place) : gapEnd(place));
        }
        GapEnd emptied = new GapEnd(Instant.EPOCH, writer);
        if (writes > 0 && !emptied.equals(rows.get(gapEnd(place)))) {
            leftBy(null); // the last write has succeeded without an answer, or another leader uses the place
            return null;
        }
        RowKey key = writes == 1 ? lastInGap(place) : gapEnd(place);
        Row next =
                switch (writes) {
                    case 0 -> emptied;
                    case 1 -> new Run(take.before().slot(), take.run().token(), true);
                    default -> new GapEnd(take.run().slot(), writer);
                };
        return rows.replace(key, rows.get(key), next, isWritten -> {
            if (!isWritten || ++writes == 3) {
                leftBy(null);
            }
        });
    }

    /** Chooses the gap that ends first, apart from the one in use. Returns the next read for that, or null. */
    private @Nullable Step choosePlace(RowKey inUse) {
        place = inUse.equals(lastInGap(0)) ? 1 : 0;
        for (int gap = 0; gap < RowKey.GAPS; gap++) {
            if (rows.lacks(gapEnd(gap))) {
                return rows.read(gapEnd(gap));
            }
            place = !inUse.equals(lastInGap(gap)) && endOf(gap).isBefore(endOf(place)) ? gap : place;
        }
        return null;
    }
}
