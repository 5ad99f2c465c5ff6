package dev.regente.election.spring;

import static dev.regente.election.spring.LeaderOnlyComponent.isOver;

import dev.regente.election.Election;
import dev.regente.election.Eligibility;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Safety;
import dev.regente.election.observe.QueuedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the components while this node leads. A thread of its own watches the leadership, because the election's callbacks must not block,
 * and may be held up by the application. From their start to the end of their stop the components are {@link RunningWork}, for which a
 * graceful transfer waits.
 */
final class LeaderOnlyComponents implements SmartLifecycle, DisposableBean {
    static final String BEAN_NAME = "regenteComponents";

    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** Not every election announces its changes: a fake one in a test does not. */
    private static final Duration POLL = Duration.ofMillis(100);

    /** Long enough for an election among nodes that are connected. */
    private static final Duration STEP_DOWN = Duration.ofSeconds(2);

    private final ComponentFinder finder;
    private final ObjectProvider<LeaderElection> elections;
    private final JobGroup group;
    private final Duration timeout;
    private final Semaphore changes = new Semaphore(0);

    private volatile boolean running;
    private volatile @Nullable Thread thread;
    /** Names the components whose stop is overdue. */
    private volatile @Nullable String stuck;
    /** The leadership in which all components that can start have started, or null. */
    private volatile @Nullable Lead startedIn;

    /** Whether this node has stepped down for a failed start, and no leadership has started all components since. */
    private boolean hasSteppedDown;

    LeaderOnlyComponents(
            ComponentFinder finder, ObjectProvider<LeaderElection> elections, JobGroup group, Duration timeout) {
        this.finder = finder;
        this.elections = elections;
        this.group = group;
        this.timeout = timeout;
    }

    List<String> names() {
        return finder.components().stream().map(LeaderOnlyComponent::name).toList();
    }

    /** Lets the thread look at the leadership now. Does not block. */
    void wake() {
        changes.release();
    }

    /** Returns why this process should be restarted: a component does not stop. */
    Optional<String> whyStuck() {
        return Optional.ofNullable(stuck);
    }

    Optional<String> whyNotRunning() {
        return whyStuck().or(() -> finder.components().stream()
                .flatMap(each -> each.failure().stream())
                .reduce((first, second) -> first + "; " + second));
    }

    /** Returns the components that have finished or were stopped by others, although this node leads. */
    List<String> ended() {
        return finder.components().stream()
                .filter(LeaderOnlyComponent::hasEnded)
                .map(LeaderOnlyComponent::name)
                .toList();
    }

    /** A leader whose component does not stop keeps its leadership, so that no other node starts the same; but it gets no new one. */
    Eligibility eligibility() {
        Lead lead = startedIn;
        return whyStuck()
                .map(why ->
                        lead != null && lead.isValid() ? Eligibility.notEligible(why) : Eligibility.mustNotLead(why))
                .orElse(Eligibility.eligible());
    }

    @Override
    public void start() {
        running = true;
        if (!names().isEmpty()) {
            if (elections.getIfAvailable() == null) {
                throw SettingException.noElection("the components " + names());
            }
            LeaderElection election = elections.getObject();
            group.markUsed();
            Thread watcher = new Thread(() -> watch(election), "regente-components");
            // keeps a follower's JVM alive, as the threads of its listeners would
            watcher.setDaemon(false);
            thread = watcher;
            watcher.start();
        }
    }

    private void watch(LeaderElection election) {
        try {
            while (running) {
                try {
                    step(election);
                } catch (RuntimeException | Error e) {
                    LOG.error("the components {} cannot be started or stopped now", names(), e);
                }
                awaitChange(null);
            }
        } catch (InterruptedException e) {
            // the application stops, and waits no longer
            finder.components().forEach(this::stopAtOnce);
        }
    }

    private void step(LeaderElection election) throws InterruptedException {
        finder.components().forEach(each -> each.stopIfStartedByOthers(this::wake));
        stopAll(null);
        Lead lead = election.lead().orElse(null);
        if (lead == null || !group.work().begin(String.join(", ", names()))) {
            return;
        }
        boolean mayStepDown = !hasSteppedDown
                && election instanceof Election real
                && real.config().safety() != Safety.CLASSIC;
        boolean stepsDown;
        try {
            stepsDown = !runAll(lead, mayStepDown);
            stopAll(lead);
        } finally {
            group.work().end();
        }
        if (stepsDown && lead.isValid()) {
            stepDown((Election) election, lead);
        }
    }

    private boolean isWanted(Lead lead) {
        return running && lead.isValid() && !group.work().isPaused();
    }

    /**
     * Starts one component after the other, and blocks for as long as they are wanted. A component that cannot start holds up only those
     * that depend on it.
     *
     * @return false if it has ended early, because {@code mayStepDown} is set and a component cannot start
     */
    private boolean runAll(Lead lead, boolean mayStepDown) throws InterruptedException {
        List<LeaderOnlyComponent> all = finder.components();
        while (isWanted(lead)) {
            all.forEach(each -> each.interruptStartAfter(timeout));
            List<LeaderOnlyComponent> missing =
                    all.stream().filter(each -> !each.hasStarted()).toList();
            if (missing.isEmpty()) {
                hasSteppedDown = false;
            }
            long trying = missing.stream().filter(LeaderOnlyComponent::isWanted).count();
            long failed =
                    missing.stream().filter(each -> each.failure().isPresent()).count();
            if (failed > 0 && mayStepDown) {
                return false;
            }
            if (trying == failed) {
                missing.stream()
                        .filter(each ->
                                !each.isWanted() && missing.stream().noneMatch(other -> each.uses(other.name())))
                        .findFirst()
                        .ifPresentOrElse(next -> next.start(this::wake), () -> startedIn = lead);
            }
            awaitChange(lead);
        }
        return true;
    }

    /** Stops the components in reverse order while the leadership lasts, and all at once after it. Returns when all have stopped. */
    private void stopAll(@Nullable Lead lead) throws InterruptedException {
        long began = System.nanoTime();
        List<LeaderOnlyComponent> left = new ArrayList<>(finder.components());
        Collections.reverse(left);
        left.removeIf(LeaderOnlyComponent::hasStopped);
        if (!left.isEmpty() && lead != null && !lead.isValid()) {
            LOG.warn(
                    "the leadership has ended while {} run: the next leader may start them before they have stopped",
                    names());
        }
        while (!left.isEmpty()) {
            if (stuck == null && isOver(timeout, began)) {
                stuck = left.stream().map(LeaderOnlyComponent::name).toList()
                        + " did not stop within regente.stop-timeout, " + timeout.toMillis() + " ms";
                LOG.error("{}; this node is not elected until they have", stuck);
            }
            if (lead == null || !lead.isValid() || stuck != null) {
                left.forEach(this::stopAtOnce);
            } else {
                left.get(0).stop();
            }
            awaitChange(lead);
            left.removeIf(LeaderOnlyComponent::hasStopped);
        }
        stuck = null;
    }

    private void stopAtOnce(LeaderOnlyComponent component) {
        component.stop();
        component.interruptStart();
    }

    /** Lets another node try after a failed start. Doing so again and again would stop the jobs of a node that has no successor. */
    private void stepDown(Election election, Lead lead) {
        LOG.warn(
                "a component cannot start, so this node steps down once. If it is elected again, it keeps the leadership");
        hasSteppedDown = true;
        group.endWith(lead);
        // followers without a connection to this node read the lease store three or four times in a lease
        Duration unnoticed = election.port() == 0 ? election.config().lease().dividedBy(2) : Duration.ZERO;
        election.stepDown(Collections.max(List.of(STEP_DOWN, unnoticed)));
    }

    /** Waits for {@link #wake}, the end of the lease, or the next poll. */
    private void awaitChange(@Nullable Lead lead) throws InterruptedException {
        long left = lead == null ? 0 : lead.remaining().toNanos();
        if (changes.tryAcquire(left > 0 ? Math.min(left, POLL.toNanos()) : POLL.toNanos(), TimeUnit.NANOSECONDS)) {
            changes.drainPermits();
        }
    }

    /** Blocks until the components have stopped. This is the first phase of a shutdown, so the beans that they use still work. */
    @Override
    public void stop() {
        running = false;
        Thread watcher = thread;
        if (watcher == null) {
            return;
        }
        thread = null;
        wake();
        try {
            TimeUnit.NANOSECONDS.timedJoin(watcher, TimeUnit.NANOSECONDS.convert(timeout));
            if (watcher.isAlive()) {
                LOG.error(
                        "{} have not all stopped after {} s, and another node may start the same. regente.stop-timeout sets a"
                                + " longer time",
                        names(),
                        timeout.toSeconds());
                watcher.interrupt();
                watcher.join(1000);
            }
        } catch (InterruptedException e) {
            watcher.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    /** Spring does not stop a context whose start has failed. */
    @Override
    public void destroy() {
        stop();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
