package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.PropertyType;
import java.util.List;
import java.util.Set;

/**
 * Checks that no two nodes are the leader at the same time. This is the safety property {@code one-leader-at-a-time}
 * (guarantee S2 in {@code docs/concepts/guarantees.md}). Each split brain is reported only once, when it begins.
 */
final class OneLeaderCheck implements Checker {
    static final String PROPERTY = PropertyType.ONE_LEADER_AT_A_TIME.key();

    private final LeaderView view;
    private boolean violated;

    OneLeaderCheck(LeaderView view) {
        this.view = view;
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PROPERTY);
    }

    @Override
    public void after(Occurrence o, World world) {
        if (view.electedNodes().size() < 2) {
            violated = false;
            return;
        }
        List<NodeId> leaders = view.leaders(world);
        if (leaders.size() > 1 && !violated) {
            world.violation(PROPERTY, o.node(), leaders + " all lead");
        }
        violated = leaders.size() > 1;
    }
}
