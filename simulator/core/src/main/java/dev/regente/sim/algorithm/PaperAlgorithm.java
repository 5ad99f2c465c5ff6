package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.algorithm.paper.TextbookBully;
import dev.regente.sim.core.Graph;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.World;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An algorithm whose kernels get their place among the nodes from a {@link Setting}.
 *
 * @param closed whether nodes that are down from the start are left out, as in a ring that was repaired
 * @param claims the properties that its paper claims, with the assumptions that they need
 * @param startsUnasked whether all nodes start an election at time 0 if the scenario names no starters and no leader
 */
public record PaperAlgorithm(
        String name,
        String description,
        Map<String, Set<Assumption>> claims,
        boolean closed,
        boolean startsUnasked,
        Function<Setting, ? extends Kernel<?>> kernel)
        implements SimulatedAlgorithm {

    /** Makes a defensive copy of the claims. */
    public PaperAlgorithm {
        claims = Map.copyOf(claims);
    }

    /** Bully and your own kernels learn by {@code LinkDown} and {@code LinkUp} which nodes are down. */
    @Override
    public boolean takesDetector() {
        return name.equals("bully")
                || name.startsWith(Algorithms.CLASS_PREFIX)
                || name.startsWith(Algorithms.PROCESS_PREFIX);
    }

    @Override
    public boolean isBullyOrRing() {
        return name.equals("bully");
    }

    @Override
    public Program program(Scenario scenario) {
        return new PaperProgram(scenario);
    }

    private final class PaperProgram implements Program {
        private final Scenario.Cluster cluster;
        private final List<NodeId> nodes;
        private final Map<NodeId, Integer> indexes = new TreeMap<>();
        private final boolean[] started;
        private final Graph graph;
        private final NodeId initialLeader;

        PaperProgram(Scenario scenario) {
            cluster = scenario.cluster();
            nodes = closed
                    ? cluster.ids().stream()
                            .filter(id -> !cluster.down().contains(id))
                            .toList()
                    : cluster.ids();
            for (NodeId node : nodes) {
                indexes.put(node, indexes.size());
            }
            started = new boolean[nodes.size()];
            if (isBullyOrRing() && cluster.hasTextbookRules()) {
                cluster.down().forEach(node -> started[indexes.get(node)] = true);
            }
            initialLeader = initialLeader();
            graph = scenario.graph();
            if (!cluster.settings().isEmpty()) {
                // let the kernel reject bad settings now: an exception during the run would count as its defect
                Objects.requireNonNull(kernel.apply(setting(cluster.ids().get(0), cluster.ids(), 0, false)));
            }
        }

        /** Coulouris's Bully needs to know who has failed: if no leader is named, it is the highest node, if that is down. */
        private NodeId initialLeader() {
            if (cluster.initialLeader() != null
                    || !isBullyOrRing()
                    || !TextbookBully.COULOURIS.equals(cluster.settings().get(TextbookBully.FORM))) {
                return cluster.initialLeader();
            }
            NodeId highest = Collections.max(cluster.ids());
            return cluster.down().contains(highest) ? highest : null;
        }

        @Override
        public boolean hasTextbookTiming() {
            return cluster.hasTextbookRules();
        }

        @Override
        public List<Part<?>> parts(NodeId node) {
            Integer place = indexes.get(node);
            Setting setting;
            if (place == null) { // down from the start: not part of the ring, and no node sends to it
                setting = setting(node, cluster.ids(), cluster.ids().indexOf(node), true);
            } else {
                setting = setting(node, nodes, place, started[place]);
                started[place] = true;
            }
            return List.of(new Part<>(PART, kernel.apply(setting)));
        }

        private Setting setting(NodeId node, List<NodeId> all, int place, boolean restarted) {
            boolean unasked = startsUnasked && cluster.initialLeader() == null;
            return new Setting(
                    node,
                    all,
                    place,
                    cluster.starters().starts(node, unasked),
                    restarted,
                    restarted ? null : initialLeader,
                    cluster.timeoutNanos(),
                    cluster.heartbeatNanos(),
                    cluster.settings(),
                    graph == null ? null : neighbours(node, all, place));
        }

        private List<NodeId> neighbours(NodeId node, List<NodeId> all, int place) {
            boolean complete = all.size() == cluster.ids().size();
            return Arrays.stream(
                            graph.neighbours(complete ? place : cluster.ids().indexOf(node)))
                    .mapToObj(cluster.ids()::get)
                    .filter(id -> complete || indexes.containsKey(id))
                    .toList();
        }

        /** No connections without an oracle: the papers have none, and for a million nodes they take long. */
        @Override
        public List<NodeId> connections(NodeId node, List<NodeId> all) {
            return cluster.detector().oracle() ? Program.super.connections(node, all) : List.of();
        }

        @Override
        public String messageType(String part, Object message) {
            return message instanceof CountedMessage counted
                    ? counted.type()
                    : message.getClass().getSimpleName();
        }
    }

    @Override
    public SystemRun.Purpose purpose(Object message) {
        return message instanceof CountedMessage counted
                ? SystemRun.Purpose.valueOf(counted.purpose().name())
                : SystemRun.Purpose.ELECTION;
    }

    @Override
    public int ids(Object message) {
        return message instanceof CountedMessage counted ? counted.ids() : 0;
    }

    /** Reports the highest number of phases of any running node. */
    @Override
    public Map<String, Object> report(World world) {
        long phases = -1;
        for (NodeId node : world.nodes()) {
            if (world.isUp(node) && world.kernel(node, PART) instanceof AlgorithmKernel<?> running) {
                phases = Math.max(phases, running.phases());
            }
        }
        Map<String, Object> report = new TreeMap<>();
        report.put("phases", phases < 0 ? null : phases);
        return report;
    }
}
