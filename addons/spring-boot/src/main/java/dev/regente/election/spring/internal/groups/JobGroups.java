package dev.regente.election.spring.internal.groups;

import dev.regente.election.Election;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionStartException;
import dev.regente.election.LeaderElection;
import dev.regente.election.NamedElectionBuilder;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.config.SettingException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages the {@linkplain JobGroup job groups} of this instance. The instance is a candidate for every group in which
 * it schedules a job. Thread-safe.
 */
public final class JobGroups {
    /**
     * The pattern of group names. They must be valid in the name of a Kubernetes Lease, and stay distinct in a database
     * that ignores case.
     */
    private static final String NAME = "(?=.{1,30}$)[a-z0-9]+(-[a-z0-9]+)*";

    private final JobGroup main;
    private final Supplier<@Nullable GroupNodeFactory> factories;
    private final Supplier<@Nullable SlotStore> stores;
    private final Duration stopTimeout;
    private final Map<String, JobGroup> groups = new ConcurrentHashMap<>();
    private final Map<String, Election> elections = new ConcurrentSkipListMap<>();

    private boolean running;
    private Consumer<JobGroup> onElected = group -> {};
    private boolean hasNoStore;
    private @Nullable ElectionNode node;
    /** The balancer, or null until the groups' election node has started. */
    private @Nullable GroupBalancer balancer;

    public JobGroups(
            JobGroup main,
            Supplier<@Nullable GroupNodeFactory> factories,
            Supplier<@Nullable SlotStore> stores,
            Duration stopTimeout) {
        this.main = main;
        this.factories = factories;
        this.stores = stores;
        this.stopTimeout = stopTimeout;
    }

    /**
     * Returns the main group. It follows the application's own election, and contains all leader-only work that is not
     * in a named group.
     */
    public JobGroup mainGroup() {
        return main;
    }

    /** Returns the elections in which this instance is a candidate, by group. */
    public Map<String, Election> elections() {
        return elections;
    }

    /**
     * Returns the elections to which a token on this thread may belong: those of the groups whose work the thread is
     * doing, or all if it does none.
     */
    public Stream<LeaderElection> findElectionsOfCurrentThread() {
        List<JobGroup> all =
                Stream.concat(Stream.of(main), groups.values().stream()).toList();
        List<JobGroup> current = all.stream()
                .filter(group -> group.runningWork().hasWorkOnCurrentThread())
                .toList();
        return (current.isEmpty() ? all : current)
                .stream().map(JobGroup::election).filter(Objects::nonNull);
    }

    /**
     * Returns the named group, and creates it if necessary. Returns the {@linkplain #mainGroup main group} if the name
     * is empty, or if groups cannot have elections of their own, for example because a test uses a fake election.
     *
     * @param isScheduled whether this instance schedules the job for which the group is requested; if so, the instance
     *     becomes a candidate for the group
     */
    public synchronized JobGroup getOrCreate(String name, boolean isScheduled) {
        if (!name.isEmpty() && !name.matches(NAME)) {
            throw new SettingException(
                    "the job group name '" + name + "' is invalid",
                    "use at most 30 characters: a-z, 0-9 and inner hyphens");
        }
        JobGroup group = name.isEmpty() || getOrBuildNode() == null
                ? main
                : groups.computeIfAbsent(name, any -> new JobGroup(() -> elections.get(name), stopTimeout));
        if (isScheduled) {
            group.markUsed();
        }
        if (running) {
            // The job belongs to a lazy bean, which was created after the start.
            groups.forEach(this::joinElection);
        }
        return group;
    }

    private @Nullable ElectionNode getOrBuildNode() {
        if (node == null && !hasNoStore) {
            GroupNodeFactory factory = factories.get();
            node = factory == null ? null : factory.build();
            hasNoStore = node == null;
        }
        return node;
    }

    /** Joins the elections of the groups. {@code onElected} is called whenever this instance wins one of them. */
    public synchronized void start(Consumer<JobGroup> onElected) {
        this.onElected = onElected;
        running = true;
        groups.forEach(this::joinElection);
    }

    private void joinElection(String name, JobGroup group) {
        if (!group.isUsed() || elections.containsKey(name)) {
            return;
        }
        GroupNodeFactory factory = factories.get();
        if (balancer == null) {
            try {
                getOrBuildNode().start();
            } catch (ElectionStartException e) {
                throw new IllegalStateException("the elections of job groups could not start: " + e.getMessage(), e);
            }
            balancer = new GroupBalancer(node.config(), stores.get(), main, factory::wasEligible, factory::isWitness);
        }
        group.runningWork().resume();
        NamedElectionBuilder builder = node.election(name).onElected(lead -> onElected.accept(group));
        if (factory.hasRoles()) {
            WitnessStandby standby =
                    new WitnessStandby(name, node.config().lease(), factory::isWitness, System::nanoTime);
            builder.eligibleWhen(standby::check).onLeaderChanged(standby::onLeaderChanged);
        }
        Election election = builder.open();
        election.control().waitFor(group);
        elections.put(name, election);
        balancer.add(election, group);
    }

    /**
     * Begins a shutdown: stops new jobs from starting, and leaves the elections of the groups that have no running job.
     * Call {@link #endStop} afterwards.
     */
    public synchronized void beginStop() {
        running = false;
        groups.values().forEach(group -> group.runningWork().pause());
        if (balancer != null) {
            balancer.stop();
        }
        elections.forEach((name, election) -> {
            if (groups.get(name).runningWork().runningWorkNames().isEmpty()) {
                elections.remove(name);
                election.close();
            }
        });
    }

    /**
     * Completes a shutdown: leaves each remaining election once the jobs of its group have ended, or the stop timeout
     * has passed.
     *
     * @param beganNanos the {@link System#nanoTime} at which the shutdown began, from which the stop timeout counts
     */
    public void endStop(long beganNanos) {
        elections.forEach((name, election) -> {
            groups.get(name).awaitBeforeShutdown(stopTimeout.minusNanos(System.nanoTime() - beganNanos));
            elections.remove(name);
            election.close();
        });
        close();
    }

    public synchronized void close() {
        if (balancer != null) {
            balancer.stop();
            node.close();
        }
        elections.clear();
        balancer = null;
        node = null;
    }
}
