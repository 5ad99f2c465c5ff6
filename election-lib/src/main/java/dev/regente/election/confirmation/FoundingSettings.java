package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.MemberList.Member;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of one node that decide with which voters it runs.
 *
 * @param members the members in the settings, observers included
 * @param hasRingOrder whether the order of the voters must be equal on all nodes
 * @param hasLog whether kernels are attached, whose data must never mix with that of another cluster
 * @param joins whether a node without a vote asks a running cluster to add it
 * @param lookNanos how long a node waits at its start for voters that do not answer
 * @param leaseNanos how long a leader may rely on an acknowledgement of this node
 */
public record FoundingSettings(
        NodeId self,
        List<Member> members,
        boolean hasRingOrder,
        Changes changes,
        boolean hasLog,
        Disk disk,
        boolean joins,
        long lookNanos,
        long leaseNanos) {

    /** How far the voters of a node can differ from those in its settings. */
    public enum Changes {
        /** A leader can add and remove voters. */
        BY_LEADER,
        /** The voters change only at a full stop. Until then, the node can go on with its stored voters. */
        AT_FULL_STOP,
        /** The voters change only at a full stop, and an attached kernel knows no other voters than the settings'. */
        SETTINGS_ONLY
    }

    /** What the operator has declared about the data directory. */
    public enum Disk {
        ORDINARY,
        /** There is none, so each process is a new node. */
        NONE,
        /** It was filled from a backup, and belongs to a new cluster. */
        RESTORED,
        /** It takes the place of a lost directory. */
        REPLACEMENT
    }

    /** Copies the list. */
    public FoundingSettings {
        members = List.copyOf(members);
    }

    /** Returns the voters in the settings. */
    public Voters voters() {
        return new Voters(members);
    }

    /** Returns whether nodes with these voters and nodes with the settings' voters accept each other's connections. */
    public boolean hasVoters(Voters others) {
        return hasRingOrder
                ? voters().order().equals(others.order())
                : voters().ids().equals(others.ids());
    }

    /** Returns whether a node that plans to run with these voters may be connected to its peers. */
    boolean mayConnectWith(Voters planned) {
        return changes != Changes.SETTINGS_ONLY || hasVoters(planned);
    }

    /** Returns whether these stored members have this node at another address than the settings. */
    public boolean isMovedFrom(List<Member> stored) {
        return stored.stream()
                .anyMatch(each -> each.id().equals(self)
                        && !each.address().equals(listAddresses().get(self)));
    }

    /** Returns a new map of the members' addresses. */
    public Map<NodeId, String> listAddresses() {
        Map<NodeId, String> addresses = new TreeMap<>();
        members.forEach(each -> addresses.put(each.id(), each.address()));
        return addresses;
    }

    /** Returns these voters with what the settings say about them. */
    Voters complete(Voters others) {
        return hasVoters(others) ? voters() : others.withAddressesOf(members);
    }

    boolean isDiskless() {
        return disk == Disk.NONE;
    }

    boolean isRestored() {
        return disk == Disk.RESTORED;
    }
}
