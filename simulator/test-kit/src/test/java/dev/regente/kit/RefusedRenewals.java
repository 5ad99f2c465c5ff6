package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognises a known defect of {@code docs/limits.md}: a node is elected without a stored member list, and its voters then learn the
 * first list from the old leader. A leader adopts no list, and they refuse every new term to a node with an older one. This checker
 * restarts that leader, as the manual advises, and all other checks judge the run to its end.
 */
final class RefusedRenewals implements Checker {
    static final String DEFECT = Excuses.KNOWN_DEFECT + "a leader without the first member list gets no new term";
    private static final int REFUSED_TERMS = 3;

    private final Map<Long, Set<Long>> refusedTermsByToken = new HashMap<>();

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (occurrence.event() instanceof Event.Received<?> received
                && received.message() instanceof ElectionMessage message
                && message.body() instanceof VoteRefused refusal
                && !message.configuration().equals(Configuration.Id.FIRST)
                && world.kernel(node, LeaderView.PART) instanceof ElectionKernel kernel
                && kernel.configuration() == null
                && kernel.isLeader(world.localNanos(node, world.now()))) {
            Set<Long> refused = refusedTermsByToken.computeIfAbsent(kernel.token(), token -> new HashSet<>());
            if (refused.add(refusal.term()) && refused.size() == REFUSED_TERMS) {
                world.finding("terms-bounded", node, DEFECT);
                ((Simulation) world).at(world.now(), simulation -> restart(node, simulation));
            }
        }
    }

    private static void restart(NodeId node, Simulation simulation) {
        if (simulation.isUp(node)) {
            simulation.crash(node, false);
            simulation.restart(node);
        }
    }
}
