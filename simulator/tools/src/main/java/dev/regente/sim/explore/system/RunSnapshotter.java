package dev.regente.sim.explore.system;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Waiting;
import dev.regente.sim.core.World;
import dev.regente.sim.determinism.UserKernelChecks;
import dev.regente.sim.explore.kernel.ClusterSnapshot;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replays a recorded run up to a given time and takes a snapshot of the cluster, from which the model checker can
 * start.
 */
final class RunSnapshotter implements Checker {
    private final StateChecks checks;
    private final Map<NodeId, List<NodeState.Write>> pending = new TreeMap<>();
    private final Map<NodeId, Long> tickets = new TreeMap<>();
    private Object memory;

    private RunSnapshotter(StateChecks checks) {
        this.checks = checks;
        this.memory = checks.initialMemory();
    }

    /** Replays the run up to the virtual time {@code atNanos} and returns a snapshot of the cluster. */
    static ClusterSnapshot takeSnapshot(RunFile file, long atNanos, ScenarioCluster cluster) {
        RunSnapshotter moment = new RunSnapshotter(cluster.propertyChecks());
        Simulation simulation = new ScenarioRun(file.scenario()).prepare(Choices.replay(file.choices()));
        simulation.watch(moment);
        while (simulation.step(atNanos)) {
            // Each call of step() executes one event, until no event is left before the requested time.
        }
        for (NodeId node : simulation.nodes()) {
            if (simulation.isUp(node) && !cluster.isSaveKnownComplete()) {
                UserKernelChecks.requireFullySavedState(
                        simulation.kernel(node, cluster.kernelName()),
                        cluster.createKernel(node, simulation.incarnation(node) > 1),
                        () -> "on " + node + " at this moment");
            }
        }
        return moment.createSnapshot(simulation, cluster.kernelName());
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (node == null) {
            return;
        }
        Step.Kind kind = Step.Kind.DELIVER;
        switch (occurrence.kind()) {
            case STARTED, CRASHED -> {
                pending.remove(node);
                tickets.remove(node);
                kind = occurrence.kind() == Occurrence.Kind.CRASHED ? Step.Kind.CRASH : Step.Kind.RESTART;
            }
            case DURABLE -> {
                List<NodeState.Write> writes = pending.getOrDefault(node, new ArrayList<>());
                if (!writes.isEmpty()) {
                    writes.remove(0);
                }
            }
            default -> {}
        }
        for (Occurrence.Written each : occurrence.written()) {
            pending.computeIfAbsent(node, any -> new ArrayList<>())
                    .add(new NodeState.Write(each.store(), each.ticket(), each.record()));
            tickets.put(node, each.ticket());
        }
        int life = world.incarnation(node);
        NodeState state = new NodeState(true, life, 0, 0, world.now(), null, List.of(), Map.of(), List.of(), 0, 0);
        Step step = new Step(
                kind, node, null, state, state, List.of(), List.of(), occurrence.notices(), List.of(), "", null);
        if (checks.affectsMemory(step)) {
            memory = checks.updateMemory(memory, step, broken -> {});
        }
    }

    private ClusterSnapshot createSnapshot(Simulation simulation, String part) {
        List<NodeId> nodes = simulation.nodes();
        List<ClusterSnapshot.Sent> messages = new ArrayList<>();
        Map<NodeId, List<String>> timers = new TreeMap<>();
        // Include the events that a paused node or a blocked link is holding back, because they can still happen after
        // the snapshot.
        List<Waiting> waiting = new ArrayList<>(simulation.stalledList());
        waiting.addAll(simulation.waitingList());
        for (Waiting each : waiting) {
            switch (each.kind()) {
                case "timer" ->
                    timers.computeIfAbsent(each.node(), any -> new ArrayList<>())
                            .add(each.what());
                case "message" ->
                    messages.add(new ClusterSnapshot.Sent(
                            nodes.indexOf(each.from()),
                            nodes.indexOf(each.node()),
                            simulation.waitingContent(each.id())));
                case "ask" ->
                    throw new ScenarioException("an application request to " + each.node()
                            + " is in flight at this moment; choose a slightly later time");
                default -> {}
            }
        }
        List<NodeState> states = new ArrayList<>();
        for (NodeId node : nodes) {
            states.add(createNodeState(simulation, part, node, timers.getOrDefault(node, List.of())));
        }
        return new ClusterSnapshot(states, messages, memory);
    }

    private NodeState createNodeState(Simulation simulation, String part, NodeId node, List<String> timers) {
        int life = simulation.incarnation(node);
        long clock = simulation.localNanos(node, simulation.now());
        Map<String, List<Value>> durable =
                new TreeMap<>(simulation.disk(node).restored(part).stores());
        if (!simulation.isUp(node)) {
            return new NodeState(false, life, 0, 0, clock, null, List.of(), durable, List.of(), 0, 0);
        }
        long links = 0;
        for (int peer = 0; peer < simulation.nodes().size(); peer++) {
            NodeId other = simulation.nodes().get(peer);
            links |= simulation.isUp(other) && !other.equals(node) ? 1L << peer : 0;
        }
        return new NodeState(
                true,
                life,
                0,
                0,
                clock,
                simulation.kernel(node, part).save(),
                timers.stream().sorted().toList(),
                durable,
                pending.getOrDefault(node, List.of()),
                tickets.getOrDefault(node, 0L),
                links);
    }
}
