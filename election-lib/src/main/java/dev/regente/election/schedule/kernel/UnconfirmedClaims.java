package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import dev.regente.election.schedule.kernel.Step.Work;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's {@linkplain dev.regente.election.schedule.kernel claims} that got no reply from the store. Without
 * a reply, the node does not know whether the write took effect, and has not started the work. If it later finds its
 * claim in the row, it can safely run that slot.
 *
 * <p>There are at most two unconfirmed claims: an earlier claim that was found in the row, and the latest claim, which
 * tried to replace the earlier one.
 *
 * <p>The <em>run lock</em> keeps runs of the job on two nodes from overlapping.
 */
final class UnconfirmedClaims {
    private final List<Work> claims = new ArrayList<>();

    /**
     * Adds a claim that is about to replace the row {@code stored}. Discards all earlier claims except the claim that
     * equals {@code stored}.
     */
    void add(Work claim, Run stored) {
        Work inRow = find(claim.key(), stored);
        claims.removeIf(other -> !other.equals(inRow) || other.equals(claim));
        claims.add(claim);
    }

    /**
     * Returns the unconfirmed claim that equals the stored row, or null.
     *
     * <p>A match does not prove that this node wrote the row: another node with the same fencing token could have
     * written the same value while it held the run lock. So the caller must read the row first and acquire the lock
     * afterwards, because acquiring the lock shows whether another node has held it.
     */
    @Nullable
    Work find(RowKey key, Run stored) {
        return claims.stream()
                .filter(claim -> claim.key().equals(key) && claim.run().equals(stored))
                .findFirst()
                .orElse(null);
    }

    /** Discards each claim that differs from the cached content of its row. Claims whose row is not cached are kept. */
    void discardClaimsNotInStore(JobRowCache rows) {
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
