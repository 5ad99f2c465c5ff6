package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognises a known defect of {@code docs/limits.md}: a voter is removed during a campaign, and the candidate's timer then fires
 * without a delay. Simulated events take no time, so the run would stop at its limit of events. This checker pauses the candidate
 * instead, and all other checks judge the run to its end. A campaign that stays busy beyond its deadline is another defect.
 */
final class BusyCampaigns implements Checker {
    static final String DEFECT = Excuses.KNOWN_DEFECT + "a campaign stays busy after the removal of a voter";
    private static final int FIRINGS = 100;
    private static final long PAUSE_NANOS = 50_000_000;

    private record Campaign(long term, Set<NodeId> asked) {}

    private final Map<NodeId, Campaign> campaigns = new HashMap<>();
    private int firingsInARow;
    private long pausesLeft;

    BusyCampaigns(Scenario.Cluster cluster) {
        // A campaign ends at the latest four timeouts after a barrier of one lease. The fifth allows for clock drift.
        pausesLeft = (cluster.leaseNanos() + 5 * cluster.timeoutNanos()) / PAUSE_NANOS + 1;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        for (Occurrence.Sent sent : occurrence.sent()) {
            if (sent.message() instanceof ElectionMessage message && message.body() instanceof Vote vote) {
                if (!campaigns.containsKey(node) || campaigns.get(node).term() != vote.term()) {
                    campaigns.put(node, new Campaign(vote.term(), new HashSet<>()));
                }
                campaigns.get(node).asked().add(sent.to());
            }
        }
        boolean isIdleFiring = occurrence.event() instanceof Event.TimerFired<?> fired
                && fired.timer().equals("VOTE-AGAIN")
                && occurrence.sent().isEmpty();
        firingsInARow = isIdleFiring ? firingsInARow + 1 : 0;
        if (firingsInARow == FIRINGS && pausesLeft > 0 && hasAskedRemovedVoter(node, world)) {
            pausesLeft--;
            world.finding("event-limit", node, DEFECT);
            ((Simulation) world).at(world.now(), simulation -> simulation.pause(node, PAUSE_NANOS));
        }
    }

    private boolean hasAskedRemovedVoter(NodeId node, World world) {
        return world.kernel(node, LeaderView.PART) instanceof ElectionKernel kernel
                && kernel.configuration() != null
                && campaigns.containsKey(node)
                && !kernel.configuration()
                        .voters()
                        .containsAll(campaigns.get(node).asked());
    }
}
