package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionStartException;
import dev.regente.election.schedule.SlotStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The job groups of this instance. It is a candidate in the election of each group of which it schedules a job. Thread-safe. */
final class JobGroups {
    /** Valid in the name of a Lease, and distinct in a database that ignores case. */
    private static final String NAME = "(?=.{1,30}$)[a-z0-9]+(-[a-z0-9]+)*";

    private final JobGroup main;
    private final Supplier<@Nullable GroupNodeFactory> factories;
    private final Supplier<@Nullable SlotStore> stores;
    private final Duration stopTimeout;
    private final Map<String, JobGroup> groups = new ConcurrentHashMap<>();
    private final Map<String, Election> elections = new ConcurrentSkipListMap<>();

    private boolean running;
    private boolean hasNoStore;
    private @Nullable ElectionNode node;
    /** Null unless the node has started. */
    private @Nullable GroupBalancer balancer;

    JobGroups(
            JobGroup main,
            Supplier<@Nullable GroupNodeFactory> factories,
            Supplier<@Nullable SlotStore> stores,
            Duration stopTimeout) {
        this.main = main;
        this.factories = factories;
        this.stores = stores;
        this.stopTimeout = stopTimeout;
    }

    /** Returns the work of the application's election. */
    JobGroup main() {
        return main;
    }

    /** Returns the elections in which this instance is a candidate, by group. */
    Map<String, Election> elections() {
        return elections;
    }

    /**
     * Returns a group; the main one for an empty name, and where groups have no elections, as with a fake one.
     *
     * @param isScheduled whether this instance schedules the job that asks
     */
    synchronized JobGroup find(String name, boolean isScheduled) {
        if (!name.isEmpty() && !name.matches(NAME)) {
            throw new SettingException(
                    "a job has the group '" + name + "'", "name it with at most 30 of a-z, 0-9 and inner hyphens");
        }
        JobGroup group = name.isEmpty() || node() == null
                ? main
                : groups.computeIfAbsent(name, any -> new JobGroup(() -> elections.get(name), stopTimeout));
        if (isScheduled) {
            group.markUsed();
        }
        if (running) {
            // a bean that is created when it is first used
            groups.forEach(this::join);
        }
        return group;
    }

    private @Nullable ElectionNode node() {
        if (node == null && !hasNoStore) {
            GroupNodeFactory factory = factories.get();
            node = factory == null ? null : factory.build();
            hasNoStore = node == null;
        }
        return node;
    }

    synchronized void start() {
        running = true;
        groups.forEach(this::join);
    }

    private void join(String name, JobGroup group) {
        if (!group.isUsed() || elections.containsKey(name)) {
            return;
        }
        if (balancer == null) {
            try {
                node().start();
            } catch (ElectionStartException e) {
                throw new IllegalStateException("the elections of job groups do not start: " + e.getMessage(), e);
            }
            balancer = new GroupBalancer(node.config(), stores.get(), main, factories.get()::wasEligible);
        }
        group.work().start();
        Election election = node.election(name).open();
        elections.put(name, election);
        balancer.add(election, group);
    }

    /** Lets no job of a group begin, and gives up the groups in which none runs. */
    synchronized void beginStop() {
        running = false;
        groups.values().forEach(group -> group.work().stop());
        if (balancer != null) {
            balancer.stop();
        }
        elections.forEach((name, election) -> {
            if (groups.get(name).work().names().isEmpty()) {
                elections.remove(name);
                election.close();
            }
        });
    }

    /** Gives up each other group when its jobs have ended, or the time is over. */
    void endStop(long beganNanos) {
        elections.forEach((name, election) -> {
            groups.get(name).awaitEndOrWarn(stopTimeout.minusNanos(System.nanoTime() - beganNanos));
            elections.remove(name);
            election.close();
        });
        close();
    }

    synchronized void close() {
        if (balancer != null) {
            balancer.stop();
            node.close();
        }
        elections.clear();
        balancer = null;
        node = null;
    }
}
