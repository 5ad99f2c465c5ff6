package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.LeaderOnly;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Spreads {@linkplain JobGroup job groups} over the application's instances. The <em>load</em> of an instance is the
 * number of groups that it leads, counting the leadership of the application's own election as one group.
 *
 * <p>The instances negotiate through one row for each group in the slot store. The group's candidates read that row
 * once per lease duration. The leader <em>offers</em> the group by writing its own load there. A candidate whose load
 * is lower by two or more replaces the offer with a <em>claim</em>. All other instances then withdraw their candidacy,
 * and the leader steps down as soon as none of the group's jobs is running. Each such move makes the loads more equal,
 * so groups eventually stop moving. The guarantee of a single leader does not depend on balancing.
 */
final class GroupBalancer {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** A claim that is still unchanged after this many reads is ignored, because its instance may have died. */
    private static final int MAX_READS_OF_CLAIM = 4;

    /** The load of every witness. It is so high that a witness claims no group, and that all others claim its groups. */
    private static final long WITNESS_LOAD = 1_000_000;

    private final ElectionConfig config;
    private final @Nullable SlotStore store;
    private final JobGroup main;
    private final BooleanSupplier isEligible;
    private final BooleanSupplier isWitness;
    private final List<BalancedGroup> groups = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "regente-job-groups");
        daemon.setDaemon(true);
        return daemon;
    });

    /**
     * Creates and starts the balancer.
     *
     * @param store holds the offers and claims. No group moves if it is null, or a custom store that does not accept
     *     additional rows
     */
    GroupBalancer(
            ElectionConfig config,
            @Nullable SlotStore store,
            JobGroup main,
            BooleanSupplier isEligible,
            BooleanSupplier isWitness) {
        this.config = config;
        this.store = store;
        this.main = main;
        this.isEligible = isEligible;
        this.isWitness = isWitness;
        if (store != null && store.keepsRunsApart()) {
            long lease = config.lease().toNanos();
            var unused = thread.scheduleWithFixedDelay(
                    () -> groups.forEach(BalancedGroup::balance), lease, lease, TimeUnit.NANOSECONDS);
        }
    }

    void add(Election election, JobGroup group) {
        groups.add(new BalancedGroup(election, group));
    }

    /**
     * Stops balancing, and withdraws this instance's claims so that others do not wait for it. Blocks for at most a
     * lease.
     */
    void stop() {
        if (thread.isShutdown()) {
            return;
        }
        thread.execute(() -> groups.forEach(BalancedGroup::withdrawClaim));
        thread.shutdown();
        try {
            var unused = thread.awaitTermination(config.lease().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long computeLoad() {
        if (isWitness.getAsBoolean()) {
            return WITNESS_LOAD;
        }
        return groups.stream().filter(BalancedGroup::countsTowardsLoad).count()
                + (main.isUsed() && main.isLeader() ? 1 : 0);
    }

    /**
     * The content of a group's row: an offer or a claim. It is encoded in the columns of a slot, because the published
     * table format cannot change.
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

    /** This instance's part in the balancing of one group. Only the balancer's thread uses it. */
    private final class BalancedGroup {
        private final Election election;
        private final JobGroup group;
        private final String name;
        private @Nullable OfferOrClaim seen;
        private int reads;
        private @Nullable OfferOrClaim ownClaim;
        private boolean isCandidate = true;
        private boolean hasFailed;

        BalancedGroup(Election election, JobGroup group) {
            this.election = election;
            this.group = group;
            this.name = config.cluster() + "." + election.name();
        }

        boolean countsTowardsLoad() {
            return election.isLeader() ? !group.runningWork().isPaused() : ownClaim != null;
        }

        void balance() {
            try {
                offerClaimOrStepDown();
                hasFailed = false;
            } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
                setCandidate(true);
                if (!hasFailed) {
                    LOG.warn(
                            "the job group {} cannot be rebalanced between instances for now, and stays where it is:"
                                    + " {}",
                            election.name(),
                            e.toString());
                }
                hasFailed = true;
            }
        }

        private void offerClaimOrStepDown() throws IOException, SQLException {
            OfferOrClaim row = store.read(name).map(OfferOrClaim::decode).orElse(null);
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
                boolean moves = isForOther && computeLoad() >= row.load() + 2 && (reads == 1 || tryStepDown(lead));
                OfferOrClaim offer = OfferOrClaim.offer(computeLoad());
                if (!moves && !offer.equals(row) && compareAndSetRow(row, offer)) {
                    setCandidate(true);
                }
            } else if (row != null && !row.isClaim() && row.load() >= computeLoad() + 2 && isEligible.getAsBoolean()) {
                OfferOrClaim claim = new OfferOrClaim(
                        computeLoad(), true, ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
                ownClaim = compareAndSetRow(row, claim) ? claim : null;
            }
        }

        private boolean compareAndSetRow(@Nullable OfferOrClaim expected, OfferOrClaim next)
                throws IOException, SQLException {
            return store.replace(name, expected == null ? null : expected.encode(), next.encode());
        }

        private void setCandidate(boolean candidate) {
            if (candidate != isCandidate) {
                isCandidate = candidate;
                election.control()
                        .request(new ElectionRequest.Eligible(candidate, "another instance has claimed the group"));
            }
        }

        /**
         * Steps down once the group's running jobs have ended. Gives up and returns false after one lease, because the
         * group's other jobs are paused meanwhile.
         */
        private boolean tryStepDown(Lead lead) {
            RunningWork work = group.runningWork();
            work.beginTransfer();
            try {
                work.awaitEnd(config.lease(), Thread.currentThread(), lead::isValid);
                if (!work.runningWorkNames().isEmpty() || !lead.isValid()) {
                    return false;
                }
                LOG.info(
                        "the job group {} moves to an instance that leads fewer groups or is no witness",
                        election.name());
                work.pauseForRestOf(lead);
                election.stepDown(Duration.ZERO);
                return true;
            } finally {
                work.endTransfer();
            }
        }

        void withdrawClaim() {
            try {
                if (ownClaim != null) {
                    compareAndSetRow(ownClaim, OfferOrClaim.offer(0));
                }
            } catch (IOException | SQLException e) {
                LOG.debug(
                        "could not withdraw this instance's claim on the job group {}; it will expire",
                        election.name(),
                        e);
            }
        }
    }
}
