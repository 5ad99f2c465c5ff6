package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import java.util.HashMap;
import java.util.Map;

/** An operator who runs {@code node replace} whenever a node starts with another disk than its first one. */
final class DiskReplacer implements Checker {
    private final Map<NodeId, Long> firstDisks = new HashMap<>();

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() == Occurrence.Kind.STARTED
                && world.kernel(o.node(), LeaderView.PART) instanceof ElectionKernel kernel) {
            NodeId node = o.node();
            long disk = world.disk(node).identity();
            if (firstDisks.computeIfAbsent(node, first -> disk) != disk && !kernel.isAdmitted()) {
                ((Simulation) world)
                        .at(world.now(), it -> it.ask(node, LeaderView.PART, new ElectionAsk.Replace(false)));
            }
        }
    }
}
