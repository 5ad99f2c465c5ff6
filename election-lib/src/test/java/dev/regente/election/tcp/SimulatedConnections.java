package dev.regente.election.tcp;

import dev.regente.election.founding.DecisionApplier;
import dev.regente.election.founding.FoundingSettings;
import dev.regente.election.founding.Lineage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.wire.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Stands for a {@link Mesh} in a simulation without sockets. The real {@link GreetingPolicy} decides who connects. */
public final class SimulatedConnections implements DecisionApplier.Connections {
    private final NodeId self;
    private final GreetingPolicy greeting;
    private final Runnable disconnectAll;
    private Map<NodeId, String> peers;

    public SimulatedConnections(FoundingSettings settings, Runnable disconnectAll) {
        this.disconnectAll = disconnectAll;
        self = settings.self();
        peers = settings.listAddresses();
        peers.remove(self);
        greeting = new GreetingPolicy(new MeshConfig(
                "orders",
                self,
                new Address("127.0.0.1", 0),
                Address.parseAll(peers),
                1,
                1,
                Map.of(
                        "voters",
                        format(settings.voters().order()),
                        "algorithm",
                        settings.hasRingOrder() ? "ring" : "bully"),
                "",
                List.of(),
                true,
                Optional.empty(),
                MeshConfig.Times.DEFAULT));
    }

    private static String format(List<NodeId> voters) {
        return voters.stream().map(id -> String.valueOf(id.number())).collect(Collectors.joining(", "));
    }

    /** Returns the addresses that this node dials. */
    public Map<NodeId, String> peers() {
        return greeting.hasLeft ? Map.of() : peers;
    }

    /** Returns whether both sides accept the other's greeting, if this node dials. */
    public boolean canConnectTo(SimulatedConnections other) {
        Hello own = greeting.createGreeting(other.self);
        Hello theirs = other.greeting.createGreeting(self);
        boolean isChanged = GreetingPolicy.hasChangedMembers(own) || GreetingPolicy.hasChangedMembers(theirs);
        return other.greeting.findRefusalReason(own, null, isChanged) == null
                && greeting.findRefusalReason(theirs, other.self, isChanged) == null;
    }

    public void changeMembers(Map<NodeId, String> addresses) {
        greeting.markMembersChanged();
        peers = addresses;
    }

    @Override
    public void setLineage(Lineage lineage, boolean isUndecided) {
        greeting.requiresLineage = lineage.isForced();
        if (greeting.replaceLineage(lineage.id())) {
            disconnectAll.run();
        }
    }

    @Override
    public void changeVoters(Roster members, Map<NodeId, String> addresses) {
        greeting.setVoters(format(members.voters()), addresses.keySet());
        peers = addresses;
        disconnectAll.run();
    }

    @Override
    public void leaveCluster() {
        greeting.hasLeft = true;
        disconnectAll.run();
    }
}
