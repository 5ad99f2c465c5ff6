package dev.regente.election.net;

import dev.regente.election.confirmation.DecisionApplier;
import dev.regente.election.confirmation.FoundingSettings;
import dev.regente.election.confirmation.Lineage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Stands for a {@link Mesh} in a simulation without sockets. The real {@link GreetingPolicy} decides who connects. */
public final class SimulatedConnections implements DecisionApplier.Connections {
    private final NodeId self;
    private final GreetingPolicy greeting;
    private final Consumer<NodeId> disconnect;
    /** The greeting of each peer's latest connection. */
    private final Map<NodeId, Hello> accepted = new TreeMap<>();

    private Map<NodeId, String> peers;

    /** The function ends the connection with a peer, if there is one. */
    public SimulatedConnections(FoundingSettings settings, Consumer<NodeId> disconnect) {
        this.disconnect = disconnect;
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

    /** Dials the other node, and returns whether both sides accept the other's greeting. */
    public boolean connectTo(SimulatedConnections other) {
        Hello own = greeting.createGreeting(other.self);
        Hello theirs = other.greeting.createGreeting(self);
        boolean isChanged = GreetingPolicy.hasChangedMembers(own) || GreetingPolicy.hasChangedMembers(theirs);
        if (other.greeting.findRefusalReason(own, null, isChanged) != null
                || greeting.findRefusalReason(theirs, other.self, isChanged) != null) {
            return false;
        }
        accepted.put(other.self, theirs);
        other.accepted.put(self, own);
        return true;
    }

    private void disconnectAll() {
        List.copyOf(accepted.keySet()).forEach(disconnect);
    }

    public void changeMembers(Map<NodeId, String> addresses) {
        greeting.markMembersChanged();
        peers = addresses;
    }

    @Override
    public void setLineage(Lineage lineage, boolean isUndecided) {
        greeting.requiresLineage = lineage.isForced();
        if (greeting.replaceLineage(lineage.id())) {
            disconnectAll();
        }
        List.copyOf(accepted.values()).stream()
                .filter(greeting::refusesLineageOf)
                .forEach(hello -> disconnect.accept(hello.from()));
    }

    @Override
    public void changeVoters(Roster members, Map<NodeId, String> addresses) {
        greeting.setVoters(format(members.voters()), addresses.keySet());
        peers = addresses;
        disconnectAll();
    }

    @Override
    public void leaveCluster() {
        greeting.hasLeft = true;
        disconnectAll();
    }
}
