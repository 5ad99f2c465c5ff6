package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each single node does its part for an election. A node that waits for ever is seldom missed, because
 * another one takes the initiative, so these checks fail long before the cluster stays without a leader.
 *
 * <ul>
 *   <li>{@code no-endless-wait}: a node that may lead always waits for a timer or a write.
 *   <li>{@code new-lap-goes-on}: a node of a ring forwards the first lap that a restarted node begins, or says why not.
 * </ul>
 */
final class ProgressChecks implements Checker {

    private record Route(NodeId initiator, NodeId receiver) {}

    private final Map<Route, Integer> boots = new HashMap<>();
    private final Map<NodeId, Long> unfinishedWrites = new HashMap<>();
    private final boolean checksLaps;

    ProgressChecks(Scenario scenario) {
        this.checksLaps = scenario.cluster().algorithm().equals("ring") && !scenario.changesMembers();
    }

    @Override
    public Set<String> checkedProperties() {
        return checksLaps
                ? Set.of(PropertyType.NO_ENDLESS_WAIT.key(), PropertyType.NEW_LAP_GOES_ON.key())
                : Set.of(PropertyType.NO_ENDLESS_WAIT.key());
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.event() == null
                || !ElectionProgram.PART.equals(o.part())
                || !(world.kernel(o.node(), ElectionProgram.PART) instanceof ElectionKernel kernel)) {
            return;
        }
        if (o.event() instanceof Event.Durable<?> done) {
            unfinishedWrites.remove(o.node(), done.ticket());
        }
        o.written().forEach(write -> unfinishedWrites.put(o.node(), write.ticket()));
        if (!((Simulation) world).hasRunningTimer(o.node(), ElectionProgram.PART)
                && !unfinishedWrites.containsKey(o.node())
                && kernel.whyIneligible() == null) {
            world.violation(
                    PropertyType.NO_ENDLESS_WAIT.key(),
                    o.node(),
                    "no timer runs, so only a message can make this node act");
        }
        if (checksLaps && o.message() instanceof ElectionMessage message && message.body() instanceof Lap lap) {
            checkLap(o, lap, world);
        }
    }

    private void checkLap(Occurrence o, Lap lap, World world) {
        Route route = new Route(lap.id().initiator(), o.node());
        boolean isFirstAfterRestart = lap.id().boot() > boots.getOrDefault(route, Integer.MAX_VALUE);
        boots.merge(route, lap.id().boot(), Math::max);
        // A superseded sender is refused each time, but the explanation is given only once.
        boolean isForwardedOrRefused = o.sent().stream()
                .map(sent -> ((ElectionMessage) sent.message()).body())
                .anyMatch(body -> body instanceof Nominate || body instanceof ReplaceRefused);
        if (lap instanceof Nominate
                && isFirstAfterRestart
                && !route.initiator().equals(o.node())
                && !isForwardedOrRefused
                && o.explanations().isEmpty()) {
            world.violation(
                    PropertyType.NEW_LAP_GOES_ON.key(),
                    o.node(),
                    "drops the first lap of the restarted node " + route.initiator() + " without a reason");
        }
    }
}
