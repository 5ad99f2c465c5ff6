package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.Lead;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.LeaderOnly;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Spreads {@linkplain JobGroup job groups} over the application's instances. The <em>load</em> of an instance is the
 * number of groups that it leads, counting the leadership of the application's own election as one group.
 *
 * <p>The instances negotiate through {@link LeadershipOffers}, once per lease duration. A leader steps down as soon as
 * none of the group's jobs is running. Each such move makes the loads more equal, so groups eventually stop moving.
 */
final class GroupBalancer {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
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

    private long countLedGroups() {
        if (isWitness.getAsBoolean()) {
            return WITNESS_LOAD;
        }
        return groups.stream().filter(BalancedGroup::countsTowardsLoad).count()
                + (main.isUsed() && main.isLeader() ? 1 : 0);
    }

    /** This instance's part in the balancing of one group. Only the balancer's thread uses it. */
    private final class BalancedGroup implements LeadershipOffers.Instance {
        private final Election election;
        private final JobGroup group;
        private final LeadershipOffers offers;

        private boolean hasFailed;

        BalancedGroup(Election election, JobGroup group) {
            this.election = election;
            this.group = group;
            this.offers = new LeadershipOffers(election, store, config.cluster() + "." + election.name(), this);
        }

        boolean countsTowardsLoad() {
            return election.isLeader() ? !group.runningWork().isPaused() : offers.hasOwnClaim();
        }

        void balance() {
            try {
                offers.negotiate();
                hasFailed = false;
            } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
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

        @Override
        public long computeLoad() {
            return countLedGroups();
        }

        @Override
        public boolean decideToClaim() {
            return isEligible.getAsBoolean();
        }

        /**
         * Steps down once the group's running jobs have ended. Gives up and returns false after one lease, because the
         * group's other jobs are paused meanwhile.
         */
        @Override
        public boolean tryStepDown(Lead lead) {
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
                offers.withdrawClaim();
            } catch (IOException | SQLException e) {
                LOG.debug(
                        "could not withdraw this instance's claim on the job group {}; it will expire",
                        election.name(),
                        e);
            }
        }
    }
}
