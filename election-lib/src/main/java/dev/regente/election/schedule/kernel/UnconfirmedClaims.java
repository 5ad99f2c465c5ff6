package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.Row.Run;
import dev.regente.election.schedule.kernel.Step.Work;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's attempts to claim a scheduled run (<em>slot</em>) that got no reply from the store, and whose work
 * has therefore not started. If the stored row equals one of them, the node may still run that slot without running it
 * twice.
 *
 * <p>There are at most two: an earlier claim that was found in the row, and the latest one, which tried to replace it.
 *
 * <p>A <em>claim</em> is the write with which a leader reserves a slot in the job's row. The <em>run lock</em> keeps
 * runs of the job on two nodes from overlapping.
 */
final class UnconfirmedClaims {
    private final List<Work> claims = new ArrayList<>();

    /** Adds a claim that is about to replace the stored row. Of the earlier claims, keeps only the one in that row. */
    void add(Work claim, Run stored) {
        Work inRow = find(claim.key(), stored);
        claims.removeIf(other -> !other.equals(inRow) || other.equals(claim));
        claims.add(claim);
    }

    /**
     * Returns the claim that equals the stored row, or null. Another node with the same token could have written the
     * same value, but only while it held the run lock. So the caller must read the row first and acquire the lock
     * afterwards, which shows whether another node has held it.
     */
    @Nullable
    Work find(RowKey key, Run stored) {
        return claims.stream()
                .filter(claim -> claim.key().equals(key) && claim.run().equals(stored))
                .findFirst()
                .orElse(null);
    }

    /** Discards each claim whose row is known to hold something else. */
    void discardDisproved(JobRowCache rows) {
        claims.removeIf(claim -> !rows.needsRead(claim.key()) && !claim.run().equals(rows.get(claim.key())));
    }

    /** Returns the oldest claim, or null if there is none. */
    @Nullable
    Work oldest() {
        return claims.isEmpty() ? null : claims.get(0);
    }

    void clear() {
        claims.clear();
    }
}
