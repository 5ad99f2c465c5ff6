package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.internal.NodeRoles;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;
import java.util.Set;

/** Checks the property {@code role-is-respected}: no witness and no observer is elected. */
record RoleCheck(DisturbanceTracker disturbances) implements Checker {
    /** Throws if a scenario needs a leader among nodes that may not lead. */
    static void refuseImpossibleRoles(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        if (!cluster.settings().containsKey(LibrarySettings.ROLES)) {
            return;
        }
        requireCandidate(cluster, scenario.firstVoters(), "one of the first members");
        for (Fault fault : scenario.faults()) {
            if (fault instanceof Fault.Members change) {
                requireCandidate(cluster, change.voters(), "one of the members " + change.voters());
            }
        }
        NodeId leader = cluster.initialLeader();
        if (leader != null) {
            requireCandidate(
                    cluster,
                    scenario.firstVoters().stream().filter(leader::equals).toList(),
                    "cluster.initial-leader");
        }
    }

    private static void requireCandidate(Scenario.Cluster cluster, List<NodeId> voters, String who) {
        if (voters.stream().allMatch(new NodeRoles(cluster::member)::isWitness)) {
            throw new ScenarioException(
                    "cluster.settings.roles is " + cluster.settings().get(LibrarySettings.ROLES) + ", but " + who
                            + " must be a voter, because witnesses and observers never lead");
        }
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.ROLE_IS_RESPECTED.key());
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (occurrence.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance)
                && (disturbances.roles.isWitness(node)
                        || !disturbances.votersKnownTo(node, world).contains(node))) {
            world.violation(
                    PropertyType.ROLE_IS_RESPECTED.key(),
                    node,
                    "the node is elected although it is a witness or an observer");
        }
    }
}
