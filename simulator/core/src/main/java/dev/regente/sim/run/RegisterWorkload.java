package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.property.PropositionEvaluator;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates the workload {@code register}, which shows whether fencing stops writes from a leader that has been
 * replaced.
 *
 * <p>Clients write to a shared register (a single stored value) through a node that believes it is the leader. The node
 * checks that it leads, works for a moment, and then writes. If the node is paused between the check and the write, the
 * write is late; if it crashes, the write is lost. Clients can reach every node, even when the links between the nodes
 * are cut. If several nodes lead, each client picks one of them at random.
 *
 * <p>A write is stale if the register has already accepted a write from a leader that was elected later. With fencing,
 * the register refuses a write whose token is smaller than the largest token that it has seen. If the election
 * algorithm has no fencing tokens, the register accepts all writes.
 */
final class RegisterWorkload implements Checker {
    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;

    /**
     * The state of a node that currently leads.
     *
     * @param untilNanos the virtual time at which its leadership ends, unless an event extends or ends it before then
     * @param writable whether the node is not paused and the register would accept its writes
     */
    private record CurrentLeader(long untilNanos, boolean writable) {}

    /**
     * A write that a node has begun.
     *
     * @param token the node's fencing token
     * @param lead the serial number of the election that the node won; a leader that was elected later has a larger
     *     number
     */
    private record Write(long token, int lead) {}

    private final Simulation simulation;
    private final LeaderView view;
    private final PropositionEvaluator propositions;
    private final Scenario scenario;
    private final Map<NodeId, List<Runnable>> stalled = new TreeMap<>();
    private long largestToken;
    private int newestLead;
    private long asked;
    private long accepted;
    private long refused;
    private long staleAccepted;
    private long availableNanos;
    private long splitNanos;
    private long lastUpdateNanos;
    private final List<CurrentLeader> leads = new ArrayList<>();

    RegisterWorkload(Simulation simulation, LeaderView view, PropositionEvaluator propositions, Scenario scenario) {
        this.simulation = simulation;
        this.view = view;
        this.propositions = propositions;
        this.scenario = scenario;
        this.lastUpdateNanos = scenario.warmUpNanos();
    }

    void scheduleClients() {
        int clients = Math.max(1, scenario.workload().clients());
        long mean = clients * 1_000L * MILLI / Math.max(1, scenario.workload().perSecond());
        for (int i = 0; i < clients; i++) {
            scheduleRequest(simulation.choices().stream("workload/client/" + i), mean);
        }
    }

    private void scheduleRequest(Choices.Stream draw, long mean) {
        simulation.at(simulation.now() + draw.between(1, 2 * mean), s -> {
            asked += counterIncrement();
            List<NodeId> leaders = view.leaders(s);
            if (!leaders.isEmpty()) {
                NodeId node = leaders.get(draw.choose(leaders.size()));
                int incarnation = s.incarnation(node);
                long work = draw.between(100 * MICRO, MILLI);
                scheduleOnNode(
                        draw.between(100 * MICRO, 2 * MILLI),
                        node,
                        incarnation,
                        () -> writeIfLeader(node, incarnation, work));
            }
            scheduleRequest(draw, mean);
        });
    }

    /** Returns what one request adds to a counter: 0 during the warm-up, and 1 afterwards. */
    private int counterIncrement() {
        return simulation.now() < scenario.warmUpNanos() ? 0 : 1;
    }

    /** Schedules an action in a node's process. A pause of the process delays the action, and a crash cancels it. */
    private void scheduleOnNode(long nanos, NodeId node, int incarnation, Runnable action) {
        simulation.at(simulation.now() + nanos, s -> runOrDeferUntilResumed(node, incarnation, action));
    }

    private void runOrDeferUntilResumed(NodeId node, int incarnation, Runnable action) {
        if (!simulation.isUp(node) || simulation.incarnation(node) != incarnation) {
            return;
        }
        if (simulation.isPaused(node)) {
            stalled.computeIfAbsent(node, id -> new ArrayList<>())
                    .add(() -> runOrDeferUntilResumed(node, incarnation, action));
        } else {
            action.run();
        }
    }

    private void writeIfLeader(NodeId node, int incarnation, long work) {
        if (view.leads(node, simulation)) {
            Write write = new Write(view.token(node), view.leadNumber(node));
            scheduleOnNode(work, node, incarnation, () -> applyWriteToRegister(write));
        }
    }

    private void applyWriteToRegister(Write write) {
        propositions.evidence().add(Subject.WRITE);
        boolean stale = write.lead() < newestLead;
        boolean isAccepted = acceptsToken(write.token());
        if (isAccepted) {
            accepted += counterIncrement();
            largestToken = Math.max(largestToken, write.token());
            newestLead = Math.max(newestLead, write.lead());
            staleAccepted += stale ? counterIncrement() : 0;
        } else {
            refused += counterIncrement();
        }
        if (stale) {
            propositions.recordStaleWrite(isAccepted);
        }
    }

    @Override
    public void after(Occurrence o, World world) {
        updateTotals(world);
        if (o.kind() == Occurrence.Kind.RESUMED) {
            List<Runnable> late = stalled.remove(o.node());
            if (late != null) {
                simulation.at(world.now(), s -> late.forEach(Runnable::run));
            }
        } else if (o.kind() == Occurrence.Kind.CRASHED) {
            stalled.remove(o.node());
        }
    }

    /**
     * Updates two totals: for how long some leader was able to write (availability), and for how long two nodes led at
     * once (split brain). It accounts for the time since the previous event; time in the warm-up, the initial period
     * that is not measured, is left out. The leaders at the previous event are enough to compute this, because between
     * events a leadership can end only by the expiry of its lease.
     */
    private void updateTotals(World world) {
        long now = world.now();
        if (now > lastUpdateNanos) {
            long first = lastUpdateNanos;
            long second = lastUpdateNanos;
            long writable = lastUpdateNanos;
            for (CurrentLeader lead : leads) {
                long end = Math.max(lastUpdateNanos, Math.min(now, lead.untilNanos()));
                second = Math.max(second, Math.min(first, end));
                first = Math.max(first, end);
                writable = lead.writable() ? Math.max(writable, end) : writable;
            }
            availableNanos += writable - lastUpdateNanos;
            splitNanos += second - lastUpdateNanos;
            lastUpdateNanos = now;
        }
        leads.clear();
        for (NodeId node : view.leaders(world)) {
            long local = view.leadsUntilLocal(node);
            leads.add(new CurrentLeader(
                    local == Long.MAX_VALUE ? local : world.trueNanos(node, local),
                    !world.isPaused(node) && acceptsToken(view.token(node))));
        }
    }

    private boolean acceptsToken(long token) {
        return !scenario.workload().fencing() || token == 0 || token >= largestToken;
    }

    /** Returns the figures for the report. */
    Map<String, Object> buildReport(World world) {
        updateTotals(world);
        Map<String, Object> report = new TreeMap<>();
        long measured = world.now() - scenario.warmUpNanos();
        report.put("availability", measured <= 0 ? null : (double) availableNanos / measured);
        report.put("splitBrainMillis", splitNanos / 1e6);
        report.put("staleWritesAccepted", staleAccepted);
        Map<String, Object> writes = new TreeMap<>();
        writes.put("asked", asked);
        writes.put("accepted", accepted);
        writes.put("refused", refused);
        report.put("writes", writes);
        return report;
    }
}
