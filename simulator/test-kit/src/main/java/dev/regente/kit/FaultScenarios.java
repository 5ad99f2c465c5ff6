package dev.regente.kit;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.ScenarioSetting;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.arbitraries.ArbitraryDecorator;

/**
 * Generates simulation scenarios for jqwik properties. A scenario consists of a cluster with its network, clocks and
 * disks, and of faults that are timed to hit the leader, elections, unfinished writes and expiring leases. Each
 * scenario ends with a fault-free period. Run a scenario with {@link SimulatedCluster#of(FaultScenario)} or
 * {@link FaultScenario#check()}.
 *
 * <p>Immutable: each setting returns a copy. jqwik does not shrink the scenarios, because the simulator shrinks a
 * failing run itself. This class needs jqwik on the class path.
 *
 * <p>The faults come in incidents, whose first fault mostly hits the leader. Each further one waits for a moment at
 * which bugs are likely: inside an election, between a write and its fsync, just after a node was elected, at the end
 * of a lease, or just after your code has begun a write or published a notice. Half of the crashes end within 60 ms,
 * and some scenarios end in a cut that lasts for seconds.
 */
public final class FaultScenarios extends ArbitraryDecorator<FaultScenario> {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofHours(1);
    private static final int MAX_NODES = 64;
    private static final int OPERATION_SIZE = 1_000;

    private final List<Integer> sizes;
    private final List<String> algorithms;
    private final List<String> levels;
    private final Set<FaultKind> kinds;
    private final Duration duration;
    private final List<ScenarioSetting> settings;
    private final Expect.Goals goals;
    private final boolean changesLease;
    private final ClientOperations.Generator operations;

    private FaultScenarios(
            List<Integer> sizes,
            List<String> algorithms,
            List<String> levels,
            Set<FaultKind> kinds,
            Duration duration,
            List<ScenarioSetting> settings,
            Expect.Goals goals,
            boolean changesLease,
            ClientOperations.Generator operations) {
        this.sizes = sizes;
        this.algorithms = algorithms;
        this.levels = levels;
        this.kinds = kinds;
        this.duration = duration;
        this.settings = settings;
        this.goals = goals;
        this.changesLease = changesLease;
        this.operations = operations;
    }

    /**
     * Returns a generator of scenarios whose number of nodes is one of the given counts. By default the nodes run Bully
     * at the safety level {@code leased}, and faults occur during the first ten seconds. The default kinds of fault are
     * those that {@link FaultKind} lists from {@code CRASH} to {@code LEADERSHIP_TRANSFER}.
     */
    public static FaultScenarios ofNodes(int count, int... otherCounts) {
        List<Integer> sizes = IntStream.concat(IntStream.of(count), IntStream.of(otherCounts))
                .boxed()
                .toList();
        if (sizes.stream().anyMatch(size -> size < 1 || size > MAX_NODES)) {
            throw new IllegalArgumentException("a cluster must have 1 to " + MAX_NODES + " nodes, not " + sizes);
        }
        Set<FaultKind> usual = EnumSet.range(FaultKind.CRASH, FaultKind.LEADERSHIP_TRANSFER);
        return new FaultScenarios(
                sizes,
                List.of("bully"),
                List.of("leased"),
                usual,
                Duration.ofSeconds(10),
                List.of(),
                Expect.Goals.NONE,
                false,
                ClientOperations.Generator.NONE);
    }

    /**
     * Makes each scenario use one of these algorithms, chosen at random. The names are those of scenario files: {@code
     * bully}, {@code ring}, {@code raft-like} and so on.
     */
    public FaultScenarios algorithm(String name, String... others) {
        return new FaultScenarios(
                sizes, listOf(name, others), levels, kinds, duration, settings, goals, changesLease, operations);
    }

    /**
     * Runs your own election algorithm, written as a {@link Kernel}. No guarantees are checked for such an algorithm by
     * default, so state what must hold with {@link #always} or {@link #eventually}.
     */
    public FaultScenarios kernel(Class<? extends Kernel<?>> type) {
        return algorithm("class:" + type.getName());
    }

    /**
     * Makes each scenario use one of these safety levels, chosen at random: {@code classic}, {@code tokens} or {@code
     * leased}.
     */
    public FaultScenarios safety(String level, String... others) {
        return new FaultScenarios(
                sizes, algorithms, listOf(level, others), kinds, duration, settings, goals, changesLease, operations);
    }

    /**
     * Restricts the faults to these kinds. Each scenario uses a random subset of them, because some bugs are masked
     * when all kinds occur together.
     */
    public FaultScenarios faults(FaultKind... only) {
        if (only.length == 0) {
            throw new IllegalArgumentException("faults(...) needs at least one FaultKind");
        }
        return new FaultScenarios(
                sizes,
                algorithms,
                levels,
                EnumSet.copyOf(List.of(only)),
                duration,
                settings,
                goals,
                changesLease,
                operations);
    }

    /**
     * Sets the length of the period in which faults are injected. The period is measured in virtual time from the start
     * of the run, and must be from one second to one hour.
     */
    public FaultScenarios lasting(Duration time) {
        if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "the duration given to lasting(...) must be from one second to one hour, not " + time);
        }
        return new FaultScenarios(sizes, algorithms, levels, kinds, time, settings, goals, changesLease, operations);
    }

    /**
     * Sets the heartbeat interval, the timeout and the lease. By default the timeout is chosen at random from 200 to
     * 500 ms, and the lease from 500 ms to 2.5 s. Leases allow for a clock drift of 1 %, unless you {@link #set} {@code
     * cluster.max-clock-drift}.
     */
    public FaultScenarios times(Duration heartbeat, Duration timeout, Duration lease) {
        return set(
                "cluster.heartbeat=" + heartbeat.toNanos() + "ns",
                "cluster.timeout=" + timeout.toNanos() + "ns",
                "cluster.lease=" + lease.toNanos() + "ns");
    }

    /**
     * Tells each node which process of a peer it talks to, as the TCP transport does. The library needs these sessions
     * to tell a restored disk from the original. They are off by default.
     */
    public FaultScenarios sessions() {
        return set("cluster.settings." + LibrarySettings.SESSIONS + "=true");
    }

    /**
     * Makes half of the scenarios at the level {@code leased} a rolling deployment: from its first restart on, each node
     * has a shorter or a longer lease. This is no {@link FaultKind}, so {@code faults(FaultKind.values())} does
     * not include it.
     */
    public FaultScenarios leaseChanges() {
        return new FaultScenarios(sizes, algorithms, levels, kinds, duration, settings, goals, true, operations);
    }

    /**
     * Requires that the given conditions hold after every simulated event. A condition is written as in scenario files.
     * For example, {@code not two-self-styled-leaders} means that two nodes never consider themselves the leader at the
     * same time. Each call adds to the conditions of earlier calls and of {@link #set}.
     */
    public FaultScenarios always(String property, String... others) {
        return expect(listOf(property, others).stream().map(Proposition::parse).toList(), List.of());
    }

    /**
     * Requires that the given condition holds within the given time after the last fault. A condition is written as in
     * scenario files. For example, {@code agreed-leader} means that the nodes agree on who leads. Each call adds
     * to the conditions of earlier calls and of {@link #set}.
     */
    public FaultScenarios eventually(String property, Duration within) {
        return expect(List.of(), List.of(new Expect.Eventually(Proposition.parse(property), within.toNanos())));
    }

    private FaultScenarios expect(List<Proposition> always, List<Expect.Eventually> eventually) {
        Expect.Goals more = new Expect.Goals(always, eventually, List.of(), List.of(), List.of(), List.of());
        return new FaultScenarios(
                sizes, algorithms, levels, kinds, duration, settings, goals.and(more), changesLease, operations);
    }

    /**
     * Overrides settings of the scenario, as {@code sim run --set} does, for example with {@code network.latency=20ms}.
     * The last value of a key wins.
     */
    public FaultScenarios set(String... keysAndValues) {
        List<ScenarioSetting> all = Stream.concat(
                        settings.stream(), Stream.of(keysAndValues).map(ScenarioSetting::parse))
                .toList();
        return new FaultScenarios(sizes, algorithms, levels, kinds, duration, all, goals, changesLease, operations);
    }

    /**
     * Sets the operations that clients send to the servers of a {@link SimulatedCluster} until the run ends. Half of the
     * operations go to the leader, and the others to a random node. When a run fails, the simulator shrinks the run by
     * removing the operations that are not needed to reproduce the failure.
     *
     * @param operation the generator of the operations; an {@code Ask} is a request to your server's kernel
     * @param interval the mean time between two operations, at least a millisecond
     */
    public FaultScenarios operations(Arbitrary<? extends Ask> operation, Duration interval) {
        if (interval.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the interval between operations must be at least one millisecond, not " + interval);
        }
        ClientOperations.Generator source = new ClientOperations.Generator(
                interval.toNanos(),
                random -> operation.generator(OPERATION_SIZE).next(random).value());
        return new FaultScenarios(sizes, algorithms, levels, kinds, duration, settings, goals, changesLease, source);
    }

    /**
     * Generates calls for a {@link SimulatedApplication}, like {@link #operations}, from values of any type. Each value
     * goes to the handler that {@link SimulatedNode#onCall} has added for its type, and must not be changed there.
     */
    public FaultScenarios calls(Arbitrary<?> value, Duration interval) {
        return operations(value.map(ClientOperations.Call::new), interval);
    }

    /**
     * Generates the scenario for the given seed. The same settings, seed and version of Regente give the same scenario.
     *
     * @throws IllegalArgumentException if none of the chosen kinds of fault applies to any of the chosen clusters
     */
    public FaultScenario draw(long seed) {
        ScenarioGenerator draw = new ScenarioGenerator(seed, kinds, duration.toNanos(), changesLease);
        FaultScenario scenario = draw.generate(
                draw.pickOne(sizes), draw.pickOne(algorithms), draw.pickOne(levels), settings, goals, operations);
        if (!draw.hasFaults()) {
            String problem = "none of the faults " + kinds + " applies to "
                    + scenario.nodes().size() + " nodes with "
                    + scenario.cluster().algorithm() + " at "
                    + scenario.cluster().safety();
            if (!canAnyClusterMeetFault(seed)) {
                throw new IllegalArgumentException(
                        problem + ", so the property would meet no fault; add another FaultKind to faults(...)");
            }
            FailedRunReporter.warnOnce(problem, problem + ", so the tries with this cluster meet no fault");
        }
        return scenario;
    }

    private boolean canAnyClusterMeetFault(long seed) {
        return algorithms.stream()
                .anyMatch(algorithm -> levels.stream().anyMatch(level -> {
                    ScenarioGenerator draw = new ScenarioGenerator(seed, kinds, duration.toNanos(), changesLease);
                    draw.generate(Collections.max(sizes), algorithm, level, settings, goals, operations);
                    return draw.hasFaults();
                }));
    }

    @Override
    protected Arbitrary<FaultScenario> arbitrary() {
        return Arbitraries.randomValue(random -> draw(random.nextInt(Integer.MAX_VALUE)));
    }

    private static List<String> listOf(String first, String... others) {
        return Stream.concat(Stream.of(first), Stream.of(others)).toList();
    }
}
