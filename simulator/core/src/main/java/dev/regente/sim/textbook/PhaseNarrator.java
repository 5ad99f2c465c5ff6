package dev.regente.sim.textbook;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Franklin;
import dev.regente.sim.algorithm.paper.ItaiRodeh;
import dev.regente.sim.algorithm.paper.RingMessage;
import dev.regente.sim.algorithm.paper.SynchronousRing;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says which candidates drop out in each phase of a ring algorithm, and which stay. Labels and ids are the same here. */
final class PhaseNarrator implements Narrator {
    /** The phase, counted from 1, of each node that still competes. */
    private final Map<NodeId, Long> phases = new TreeMap<>();

    private final Set<NodeId> passive = new TreeSet<>();

    @Override
    public List<Step> explain(Occurrence event, World world, List<Step> steps) {
        NodeId node = event.node();
        if (!world.isUp(node) || !(world.kernel(node, LeaderView.PART) instanceof AlgorithmKernel<?> kernel)) {
            return steps;
        }
        List<Step> explained = new ArrayList<>(steps);
        if (event.message() instanceof RingMessage.Probe probe
                && probe.id() != node.number()
                && event.sent().isEmpty()) {
            explained.add(new Step(Action.DISCARDS, node.number(), "PROBE " + probe.id(), List.of())
                    .because(Reason.OWN_ID_HIGHER, probe.id()));
            if (passive.add(NodeId.of(probe.id()))) {
                explained.add(
                        new Step(Action.BECOMES_PASSIVE, probe.id(), Integer.toString(probe.phase() + 1), List.of()));
            }
        }
        Value.Rec state = (Value.Rec) kernel.save();
        // These two count the rounds that have begun; the others count the phases that have ended.
        long phase = kernel.phases() + (kernel instanceof ItaiRodeh || kernel instanceof SynchronousRing ? 0 : 1);
        boolean competes = isCompeting(state);
        Long before = competes ? phases.put(node, phase) : phases.remove(node);
        if (before == null || !event.notices().isEmpty()) {
            return explained; // the node did not compete, or the election is decided
        }
        Step step = new Step(Action.STAYS_ACTIVE, node.number(), before.toString(), List.of());
        if (!competes) {
            passive.add(node);
            explained.add(step.as(Action.BECOMES_PASSIVE)
                    .because(kernel instanceof Franklin ? Reason.NEIGHBOUR_HIGHER : null));
        } else if (phase > before) {
            explained.add(state.has("held") ? step.because(Reason.HOLDS_WINNING_ID, state.integer("held")) : step);
        }
        return explained;
    }

    private static boolean isCompeting(Value.Rec state) {
        return state.has("left")
                ? state.seq("left").get(0).equals(Value.of(1))
                : state.flag(state.has("active") ? "active" : "competes");
    }

    @Override
    public boolean isPassive(NodeId node) {
        return passive.contains(node);
    }
}
