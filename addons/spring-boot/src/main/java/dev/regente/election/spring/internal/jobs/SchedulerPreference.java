package dev.regente.election.spring.internal.jobs;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Safety;
import dev.regente.election.kernel.Roster;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.groups.LeadershipOffers;
import dev.regente.election.spring.internal.node.ApplicationEligibility;
import dev.regente.election.spring.internal.node.ElectionLifecycle;
import dev.regente.election.spring.internal.node.StepDowns;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Moves the application's leadership from an instance on which jobs are switched off to one that schedules more of them,
 * through {@link LeadershipOffers}. Without such an instance the leader stays, because it may have other work. Each
 * move raises the number of jobs that run, so the moves end.
 */
public final class SchedulerPreference implements SmartLifecycle {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(3);
    private static final Duration MAX_CLAIM_PAUSE = Duration.ofMinutes(10);
    /** The load of an instance that schedules no job. Each job lowers it by two, which is enough for a claim. */
    private static final long IDLE_LOAD = 1_000_000;

    private final LeaderElection election;
    private final @Nullable LeaderOnlyJobs jobs;
    private final ApplicationEligibility eligibility;
    private final NodeSettings settings;

    /** Null until the first start, and if no other instance could take over. */
    private @Nullable Negotiation negotiation;

    private volatile @Nullable ScheduledExecutorService thread;

    public SchedulerPreference(
            LeaderElection election,
            @Nullable LeaderOnlyJobs jobs,
            ApplicationEligibility eligibility,
            NodeSettings settings) {
        this.election = election;
        this.jobs = jobs;
        this.eligibility = eligibility;
        this.settings = settings;
    }

    @Override
    public void start() {
        // config() returns null if the election is a mock.
        if (jobs == null
                || !(election instanceof Election real)
                || real.config() == null
                || real.config().safety() == Safety.CLASSIC
                || !JobFactory.mayHaveOtherInstances(real.config())) {
            return;
        }
        negotiation = negotiation == null ? new Negotiation(real) : negotiation;
        thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread daemon = new Thread(task, "regente-scheduler-preference");
            daemon.setDaemon(true);
            return daemon;
        });
        long interval = negotiation.interval.toNanos();
        var unused = thread.scheduleWithFixedDelay(negotiation::negotiate, interval, interval, TimeUnit.NANOSECONDS);
    }

    /** Does not wait for the store: a claim that is not withdrawn expires. */
    @Override
    public void stop() {
        ScheduledExecutorService running = thread;
        thread = null;
        if (running != null) {
            running.execute(negotiation::withdrawClaim);
            running.shutdown();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    @Override
    public int getPhase() {
        return ElectionLifecycle.PHASE + 2;
    }

    private final class Negotiation implements LeadershipOffers.Instance {
        private final Election real;
        private final Duration interval;

        private @Nullable LeadershipOffers offers;
        /** Doubles with each claim, because an instance that claims and then cannot lead interrupts the leader's work. */
        private Duration claimPause = Duration.ZERO;

        private long claimedNanos = System.nanoTime();

        Negotiation(Election real) {
            this.real = real;
            this.interval = Collections.max(List.of(real.config().lease(), MIN_INTERVAL));
        }

        synchronized void negotiate() {
            try {
                if (offers == null && !jobs.mainGroupMethods().isEmpty()) {
                    offers = createOffers();
                }
                if (offers != null) {
                    offers.negotiate();
                }
            } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
                // A leader with jobs that it does not schedule has warned of them already.
                LOG.debug("could not compare the scheduled jobs with those of other instances", e);
            }
        }

        private @Nullable LeadershipOffers createOffers() {
            SlotStore store = jobs.findStore();
            String application = settings.distinctName(real.config().cluster());
            String row = "regente-leadership-" + Integer.toHexString(application.hashCode());
            return store != null && store.keepsRunsApart() ? new LeadershipOffers(real, store, row, this) : null;
        }

        synchronized void withdrawClaim() {
            try {
                if (offers != null) {
                    offers.withdrawClaim();
                }
            } catch (IOException | SQLException e) {
                LOG.debug("could not withdraw this instance's claim on the leadership; it will expire", e);
            }
        }

        @Override
        public long computeLoad() {
            List<LeaderOnlyMethod> all = jobs.mainGroupMethods();
            long scheduled = all.stream().filter(LeaderOnlyMethod::isScheduled).count();
            // A leader that schedules all its jobs stays, also when a new release brings one more.
            return scheduled == all.size() && real.isLeader() ? 0 : IDLE_LOAD - 2 * scheduled;
        }

        @Override
        public boolean decideToClaim() {
            ElectionConfig config = real.config();
            if (!eligibility.wasEligible()
                    || config.roster().member(config.self()).role() != Roster.Role.VOTER
                    || real.whyMute().isPresent()
                    || System.nanoTime() - claimedNanos < claimPause.toNanos()) {
                return false;
            }
            claimedNanos = System.nanoTime();
            claimPause = Collections.min(List.of(claimPause.multipliedBy(2).plus(interval), MAX_CLAIM_PAUSE));
            return true;
        }

        @Override
        public boolean tryStepDown(Lead lead) {
            LOG.info("this instance gives the leadership to one that schedules more of the jobs");
            StepDowns.makeWay(real);
            return true;
        }
    }
}
