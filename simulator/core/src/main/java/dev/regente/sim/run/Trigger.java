package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.World;
import dev.regente.sim.property.PropositionEvaluator;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import java.util.Objects;

/** Notices when the property of a {@code when} becomes true: a state when it was false before, and a moment each time. */
final class Trigger {
    private final Proposition what;
    private final PropositionEvaluator propositions;
    private boolean heldBefore;
    private NodeId previousNode;

    Trigger(Proposition what, PropositionEvaluator propositions) {
        this.what = what;
        this.propositions = propositions;
    }

    /** Must be called after every event, with the node on which it happened. */
    boolean becomesTrue(NodeId node, World world) {
        boolean holds = propositions.canEvaluate(what, world) && propositions.holds(what, world);
        // The start of a process is one event for each of its kernels.
        boolean isSameStart = what.type() == PropertyType.STARTED && Objects.equals(node, previousNode);
        boolean isNew = !heldBefore || (what.isMoment() && !what.negated() && !isSameStart);
        previousNode = node;
        heldBefore = holds;
        return holds && isNew;
    }
}
