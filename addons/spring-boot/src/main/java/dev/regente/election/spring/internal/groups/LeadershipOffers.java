package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Moves the leadership of one election to an instance with a lower <em>load</em>, without connections between the
 * instances. Used by one thread.
 *
 * <p>The instances negotiate through one row in the slot store, which all read at the same interval. The leader
 * <em>offers</em> its leadership by writing its own load there. A candidate whose load is lower by two or more replaces
 * the offer with a <em>claim</em>. All other instances then withdraw their candidacy, and the leader steps down. The
 * guarantee of a single leader does not depend on any of this.
 */
public final class LeadershipOffers {
    /** A claim that is still unchanged after this many reads is ignored, because its instance may have died. */
    private static final int MAX_READS_OF_CLAIM = 4;

    private final Election election;
    private final SlotStore store;
    private final String rowName;
    private final Instance instance;

    private @Nullable OfferOrClaim seen;
    private int reads;
    private @Nullable OfferOrClaim ownClaim;
    private boolean isCandidate = true;

    /** This instance's part in the negotiation. */
    public interface Instance {
        /** Returns the load, which is 0 or more. */
        long computeLoad();

        /** Returns whether this instance makes a claim now. Asked only if its load is low enough. */
        boolean decideToClaim();

        /** Gives up the leadership. Returns false if it cannot do so now. */
        boolean tryStepDown(Lead lead);
    }

    /**
     * The content of the row: an offer or a claim. It is encoded in the columns of a slot, because the published table
     * format cannot change.
     *
     * @param load the load of the instance that wrote the row
     * @param claimant in a claim, a random number by which the claiming instance recognises its own claim
     */
    private record OfferOrClaim(long load, boolean isClaim, long claimant) {
        static OfferOrClaim offer(long load) {
            return new OfferOrClaim(load, false, 0);
        }

        static OfferOrClaim decode(Slot row) {
            return new OfferOrClaim(row.time().toEpochMilli(), !row.done(), row.token());
        }

        Slot encode() {
            return new Slot(Instant.ofEpochMilli(load), claimant, !isClaim);
        }
    }

    public LeadershipOffers(Election election, SlotStore store, String rowName, Instance instance) {
        this.election = election;
        this.store = store;
        this.rowName = rowName;
        this.instance = instance;
    }

    boolean hasOwnClaim() {
        return ownClaim != null;
    }

    /** Reads the row, and offers, claims or steps down. After a failure this instance is a candidate. */
    public void negotiate() throws IOException, SQLException {
        try {
            offerClaimOrStepDown();
        } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
            setCandidate(true);
            throw e;
        }
    }

    private void offerClaimOrStepDown() throws IOException, SQLException {
        OfferOrClaim row = store.read(rowName).map(OfferOrClaim::decode).orElse(null);
        reads = row != null && row.equals(seen) ? Math.min(reads, MAX_READS_OF_CLAIM) + 1 : 1;
        seen = row;
        boolean isClaimed = row != null && row.isClaim() && reads <= MAX_READS_OF_CLAIM;
        ownClaim = isClaimed && row.equals(ownClaim) ? ownClaim : null;
        boolean isForOther = isClaimed && ownClaim == null;
        setCandidate(!isForOther);
        Lead lead = election.lead().orElse(null);
        if (lead != null) {
            // The leader steps down only when it reads the claim for the second time. By then all other candidates
            // have seen the claim too, and have withdrawn.
            boolean moves = isForOther
                    && instance.computeLoad() >= row.load() + 2
                    && (reads == 1 || instance.tryStepDown(lead));
            OfferOrClaim offer = OfferOrClaim.offer(instance.computeLoad());
            boolean isStored = row == null ? offer.load() == 0 : offer.equals(row);
            if (!moves && !isStored && compareAndSetRow(row, offer)) {
                setCandidate(true);
            }
        } else if (row != null
                && !row.isClaim()
                && row.load() >= instance.computeLoad() + 2
                && instance.decideToClaim()) {
            OfferOrClaim claim = new OfferOrClaim(
                    instance.computeLoad(), true, ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
            ownClaim = compareAndSetRow(row, claim) ? claim : null;
        }
    }

    private boolean compareAndSetRow(@Nullable OfferOrClaim expected, OfferOrClaim next)
            throws IOException, SQLException {
        return store.replace(rowName, expected == null ? null : expected.encode(), next.encode());
    }

    private void setCandidate(boolean candidate) {
        if (candidate != isCandidate) {
            isCandidate = candidate;
            election.control()
                    .request(new ElectionRequest.Eligible(candidate, "another instance has claimed the leadership"));
        }
    }

    /** Withdraws this instance's claim, if it has one, so that others do not wait for it. */
    public void withdrawClaim() throws IOException, SQLException {
        if (ownClaim != null) {
            compareAndSetRow(ownClaim, OfferOrClaim.offer(0));
        }
    }
}
