package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives from each {@link Decision} the members with which a node's elections run, and the peers that it may connect to. */
public final class DecisionApplier {
    /** The connections of a node. */
    public interface Connections {
        /** Sets the lineage that greetings compare, and whether this node expects to be refused over its voters. */
        void setLineage(Lineage lineage, boolean isUndecided);

        /** Replaces the voters that greetings compare and the addresses to dial, and connects anew. */
        void changeVoters(Roster members, Map<NodeId, String> peers);

        /** Closes all connections for good. */
        void leaveCluster();
    }

    private final FoundingSettings settings;
    private final boolean isCopy;
    private final Connections connections;
    private List<Member> members;

    /**
     * Begins with the members in the settings.
     *
     * @param isCopy whether the data directory was ever found to be a copy
     */
    public DecisionApplier(FoundingSettings settings, boolean isCopy, Connections connections) {
        this.settings = settings;
        this.isCopy = isCopy;
        this.connections = connections;
        this.members = settings.members();
    }

    /** Returns the members with which the elections run, until a leader changes them. */
    public List<Member> members() {
        return members;
    }

    /** Makes the members and the connections follow a decision. */
    public void apply(Decision next) {
        Plan plan = next.plan();
        connections.setLineage(next.greetedLineage(), next.isHeld() || plan.basis() != Plan.Basis.OWN);
        List<Member> planned = listMembers(plan.voters());
        if (!next.hasChangedMembers() && !planned.equals(members)) {
            members = planned;
            connections.changeVoters(
                    new MemberList(0, 0, planned).toRoster(settings.self()),
                    settings.mayConnectWith(plan.voters()) ? collectPeers(planned, next.isMovedCopy()) : Map.of());
        }
        if (plan.isStoppedForGood()) {
            // Otherwise a new node could adopt this node's outdated members.
            connections.leaveCluster();
        }
    }

    /** Returns these voters, followed by this node and the settings' observers as far as they are not among them. */
    private List<Member> listMembers(Voters voters) {
        if (settings.hasVoters(voters)) {
            return settings.members();
        }
        List<Member> all = new ArrayList<>(voters.members());
        for (Member each : settings.members()) {
            if (!voters.contains(each.id()) && (!each.votes() || each.id().equals(settings.self()))) {
                all.add(new Member(each.id(), Roster.Role.OBSERVER, each.priority(), each.address(), 0));
            }
        }
        return all;
    }

    /** Returns the addresses at which this node may dial the members that a leader has set. */
    public Map<NodeId, String> selectPeers(List<Member> changed) {
        return collectPeers(changed, isCopy && settings.isMovedFrom(changed));
    }

    private Map<NodeId, String> collectPeers(List<Member> all, boolean isMovedCopy) {
        Map<NodeId, String> peers = new TreeMap<>();
        for (Member each : all) {
            String address = isMovedCopy ? settings.listAddresses().get(each.id()) : each.address();
            if (address != null) {
                peers.put(each.id(), address);
            }
        }
        peers.remove(settings.self());
        return peers;
    }
}
