package dev.regente.sim.leasestore;

import static dev.regente.sim.election.ElectionProgram.PART;
import static dev.regente.sim.leasestore.Deployment.MILLI;
import static dev.regente.sim.leasestore.Deployment.NEVER;
import static dev.regente.sim.leasestore.Deployment.SECOND;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.election.SimulatedLeaseStore;
import dev.regente.sim.leasestore.Deployment.Connections;
import dev.regente.sim.leasestore.Deployment.Ending;
import dev.regente.sim.leasestore.Deployment.Instance;
import java.util.List;

/** One run of a {@link Deployment}, in four phases: faults, the wait for a leader, the end of that leader, and rest. */
final class StoreRun implements Program {
    /** After this multiple of a bound, the run counts as one that never recovers. */
    static final int PATIENCE = 10;

    private final Verdict verdict = new Verdict();
    private final Draw draw;
    private final Deployment deployment;
    private final Simulation simulation;
    private final StoreFaults faults;
    private final ViewChecker views;

    private StoreRun(long seed) {
        draw = new Draw(seed);
        deployment = new Deployment(draw);
        Conditions conditions = Conditions.calm(deployment.store.number())
                .with(new Conditions.Network(new Latency.Uniform(MILLI / 10, MILLI), 0, 0, 0, SECOND, false))
                .with(new Conditions.Storage(Latency.fixed(MILLI / 10), true))
                .with(new Conditions.Clocks(draw.oneIn(4) ? 9_000_000 : 0, SECOND));
        simulation = new Simulation(conditions, this, Choices.unrecorded(seed)).withoutFingerprint();
        faults = new StoreFaults(deployment, simulation, draw);
        views = new ViewChecker(deployment, simulation, verdict);
        simulation.watch(views);
    }

    static Verdict judge(long seed) {
        return new StoreRun(seed).judge();
    }

    /** Plants a defect that the bounds do not know of: no request reaches the store for this multiple of the bound of L1. */
    static Verdict judgeWithDeafStore(long seed, int bounds) {
        StoreRun run = new StoreRun(seed);
        long deafNanos = bounds * run.boundOfL1(List.of());
        run.simulation.intercept((from, to, type, message) ->
                to.equals(run.deployment.store) && run.simulation.now() < run.faults.endNanos + deafNanos
                        ? Interceptor.Verdict.delay(run.faults.endNanos + deafNanos - run.simulation.now())
                        : Interceptor.Verdict.PASS);
        return run.judge();
    }

    private Verdict judge() {
        verdict.traits.addAll(deployment.traits());
        runPhases();
        if (views.hasUnawareInstance()) {
            runFor(PATIENCE * boundOfL1(deployment.instances));
            verdict.demand(!views.hasUnawareInstance(), "an instance never names the leader");
        }
        views.endTiming();
        simulation.violations().forEach(each -> verdict.failures.add("violation: " + each));
        return verdict;
    }

    /** Allows for clocks that are off by 1 %. */
    static long withDrift(long nanos) {
        return nanos * 103 / 100;
    }

    @Override
    public List<Part<?>> parts(NodeId node) {
        if (node.equals(deployment.store)) {
            return List.of(new Part<>(PART, new SimulatedLeaseStore(node)));
        }
        Instance instance = deployment.instance(node);
        instance.process = new QueuedCandidate(deployment, instance, simulation, draw);
        return List.of(new Part<>(PART, instance.process));
    }

    @Override
    public List<NodeId> connections(NodeId node, List<NodeId> all) {
        return node.equals(deployment.store) ? List.of() : deployment.instance(node).peers;
    }

    @Override
    public boolean keepsOnlyLast(String part, String store) {
        return true;
    }

    private void runPhases() {
        faults.schedule(() -> views.leader);
        faults.drawn.stream().distinct().forEach(kind -> verdict.traits.add("fault " + kind));
        runFor(faults.endNanos);
        views.beginTiming();
        if (!awaitLeaderAbove(0, listCandidates())) {
            return;
        }
        runFor(draw.between(0, draw.pick(1, 1, 3) * deployment.longestLease));
        Instance old = views.leader;
        if (old != null && views.isWell(old) && deployment.ending != Ending.NOTHING) {
            List<Instance> successors =
                    listCandidates().stream().filter(each -> !each.equals(old)).toList();
            if (!successors.isEmpty()) {
                judgeFailover(old, successors);
            } else if (deployment.ending == Ending.KILL) {
                judgeKillWithoutHeir(old);
                return;
            }
        }
        runFor(countBlockedNanos() + 2 * deployment.longestLease + 4 * deployment.timeout);
        judgeRest();
    }

    private void runFor(long nanos) {
        long end = simulation.now() + nanos;
        simulation.at(end, world -> {});
        while (simulation.step(end)) {
            // The checker sees each step.
        }
    }

    /** Returns for how long a request whose answer was lost may still block the instance. */
    private long countBlockedNanos(Instance instance) {
        return Math.max(0, deployment.blockedUntil(instance) - simulation.now());
    }

    private long countBlockedNanos() {
        return deployment.instances.stream()
                .mapToLong(this::countBlockedNanos)
                .max()
                .orElseThrow();
    }

    /** Returns whether a request may still hang or wait to be repeated, or the leader may not know of a deletion. */
    private boolean isFaultFelt() {
        long now = simulation.now();
        return countBlockedNanos() > 0
                || now < faults.deletionEndNanos
                || deployment.instances.stream().anyMatch(each -> now < each.outageEnd + deployment.timeout);
    }

    private List<Instance> listCandidates() {
        return deployment.instances.stream()
                .filter(each -> views.isWell(each) && each.process.kernel.whyIneligible() == null)
                .toList();
    }

    /** L1 counts from the end of the faults. A lost answer lasts until one candidate has given up its request. */
    private long boundOfL1(List<Instance> candidates) {
        long blocked =
                candidates.stream().mapToLong(this::countBlockedNanos).min().orElse(0);
        return blocked + 16 * deployment.timeout + 2 * deployment.longestLease;
    }

    private boolean awaitLeaderAbove(long token, List<Instance> candidates) {
        long began = simulation.now();
        long bound = boundOfL1(candidates);
        boolean isElected = stepUntilLeaderAbove(token, began + PATIENCE * bound);
        verdict.demand(isElected, "L1: no leader");
        verdict.demandInTime(!isElected || simulation.now() - began <= bound, "L1: a late leader");
        return isElected;
    }

    private boolean stepUntilLeaderAbove(long token, long deadline) {
        while (views.leader == null || !views.isWell(views.leader) || views.leader.process.kernel.token() <= token) {
            if (!simulation.step(deadline)) {
                return false;
            }
        }
        return true;
    }

    private boolean isConnected() {
        return deployment.connections == Connections.ALL && !faults.hasLastingCut;
    }

    private boolean endsInCrash() {
        return deployment.ending == Ending.KILL || deployment.ending == Ending.POWER_CUT;
    }

    private void judgeFailover(Instance old, List<Instance> successors) {
        Instance successor = successors.get(draw.below(successors.size()));
        boolean isTransfer = deployment.ending == Ending.TRANSFER;
        if (isTransfer && !isConnected()) {
            return;
        }
        long began = simulation.now();
        long token = views.highestToken;
        boolean isFaultFelt = isFaultFelt();
        long usual = computeFailoverBound(old, isConnected());
        long withLimits = addLimits(usual, old, successors);
        boolean mayBeSlow = 4 * deployment.slowestAnswer > deployment.timeout || isFaultFelt;
        endLeader(old, successor);
        if (isTransfer) {
            runFor(2 * MILLI);
            if (old.process.kernel.token() == token) {
                // The transfer was refused, because the successor's connection is not yet back.
                return;
            }
        }
        if (!awaitLeaderAbove(token, successors)) {
            return;
        }
        verdict.traits.add(isFaultFelt ? "failover beside a fault" : "failover after " + deployment.ending);
        if (!isFaultFelt) {
            verdict.demandTight(simulation.now() - began, usual, withLimits, "another instance leads");
        }
        if (isTransfer && !successor.equals(views.leader)) {
            verdict.hasUsedLimit = true;
            verdict.demandTight(mayBeSlow, "another instance than the successor leads");
        }
    }

    /** Adds the waits that the manual names for a cluster in this state, before its leader ends. */
    private long addLimits(long usual, Instance old, List<Instance> successors) {
        long bound = usual;
        if (endsInCrash() && isConnected()) {
            if (deployment.isLeased && successors.stream().anyMatch(each -> each.process.awaitsAnswer())) {
                verdict.traits.add("limit: an open read may miss the last renewal");
                bound = computeFailoverBound(old, false);
            } else if (!deployment.isLeased && !successors.stream().allMatch(views::getsHeartbeats)) {
                verdict.traits.add("limit: an instance without heartbeats waits for the lease");
                bound += withDrift(old.lease);
            }
        }
        if (deployment.algorithm == NominationAlgorithm.RING && deployment.connections != Connections.NONE) {
            verdict.traits.add("limit: a lap may be lost");
            bound += withDrift(2 * deployment.timeout);
        }
        return bound;
    }

    private void endLeader(Instance old, Instance successor) {
        if (endsInCrash()) {
            views.expectKill();
        }
        switch (deployment.ending) {
            case KILL, POWER_CUT -> simulation.crash(old.id, deployment.ending == Ending.POWER_CUT);
            case STOP -> simulation.ask(old.id, PART, new ElectionAsk.Close());
            case STEP_DOWN -> simulation.ask(old.id, PART, new ElectionAsk.StepDown(NEVER / 4, "asked"));
            default -> simulation.ask(old.id, PART, new ElectionAsk.HandOff(successor.id));
        }
    }

    /** Returns the manual's time for a failover, plus its requests and turns. */
    private long computeFailoverBound(Instance old, boolean readsAtOnce) {
        long silence = deployment.connections == Connections.NONE ? 0 : deployment.timeout;
        // A node whose own leadership has just ended polls after one timeout.
        long poll = readsAtOnce ? 0 : Math.max(deployment.longestLease / 3, deployment.timeout) + silence;
        long lease = isConnected() && !deployment.isLeased ? 0 : old.lease;
        // A poll counts from the answer to the read before it, which may have just missed the last renewal.
        long openRead = endsInCrash() && !readsAtOnce ? deployment.slowestAnswer : 0;
        long wait = switch (deployment.ending) {
            case KILL -> lease;
            case POWER_CUT -> lease + silence;
            // A release behind an open renewal takes two more requests.
            default -> 3 * deployment.slowestAnswer;
        };
        return withDrift(openRead + poll + wait + 3 * deployment.slowestAnswer + deployment.timeout / 4 + 20 * MILLI);
    }

    /** Nobody may lead, so the survivors must come to name nobody, and keep to that. */
    private void judgeKillWithoutHeir(Instance old) {
        endLeader(old, null);
        runFor(countBlockedNanos() + 3 * deployment.longestLease + 4 * deployment.timeout);
        if (views.leader != null) {
            // A pause had put off the end of a step-down.
            return;
        }
        long changes = views.changes;
        runFor(3 * deployment.longestLease);
        verdict.demand(views.changes == changes, "a view changes although nobody may lead");
        for (Instance each : deployment.instances) {
            if (views.isWell(each)) {
                verdict.traits.add("survivor that may not lead");
                verdict.demand(each.process.kernel.leader() == null, each.id + " names a dead leader for good");
            }
        }
    }

    private void judgeRest() {
        List<Instance> well =
                deployment.instances.stream().filter(views::isWell).toList();
        long[] requests = well.stream().mapToLong(each -> each.process.requests).toArray();
        long changes = views.changes;
        long window = 3 * deployment.longestLease;
        runFor(window);
        views.observe();
        if (views.leader == null || views.changes > changes) {
            verdict.demandInTime(false, "the leader or a view changes at rest");
            runFor(PATIENCE * window);
            long later = views.changes;
            runFor(PATIENCE * window);
            views.observe();
            verdict.demand(views.leader != null && views.changes == later, "the cluster never comes to rest");
            return;
        }
        verdict.traits.add("rest");
        for (int i = 0; i < well.size(); i++) {
            long sent = well.get(i).process.requests - requests[i];
            long most = computeMostRequests(well.get(i), window);
            verdict.hasUsedLimit |= sent > most;
            if (most > 0 && !well.get(i).equals(views.leader)) {
                most += countNominations(well.get(i), window);
            }
            verdict.demandTight(
                    sent <= most, well.get(i).id + " sends " + sent + " requests at rest instead of " + most);
        }
    }

    /** The leader renews, a follower that hears it sends nothing, and any other polls by the shorter lease. */
    private long computeMostRequests(Instance instance, long window) {
        Instance leader = views.leader;
        if (instance.peers.contains(leader.id) && views.hearsLeader(instance)) {
            return 0;
        }
        long interval = instance.equals(leader)
                ? deployment.renewalInterval(leader)
                : Math.min(instance.lease, leader.lease) / 3;
        return 1 + window * 104 / 100 / interval;
    }

    /**
     * An instance that is cut off from the store and from the leader knows no leader, and nominates its peers again after each
     * lease. A nominee that does not hear the leader then reads the row.
     */
    private long countNominations(Instance nominee, long window) {
        return deployment.instances.stream()
                .filter(each -> each.outageEnd == NEVER
                        && !each.peers.isEmpty()
                        && !nominee.peers.isEmpty()
                        && !views.hasRecentHeartbeat(each))
                .mapToLong(each -> 1 + window / each.lease)
                .sum();
    }
}
