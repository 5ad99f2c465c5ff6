package dev.regente.election.founding;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.Configuration.Member;
import java.util.List;

/**
 * The settings of one node that decide with which voters it runs.
 *
 * @param members the members in the settings, observers included
 * @param hasRingOrder whether the order of the voters must be equal on all nodes
 * @param hasLog whether kernels are attached, whose data must never mix with that of another cluster
 * @param joins whether a node without a vote asks a running cluster to add it
 * @param lookNanos how long a node goes on asking voters that do not answer, before it concludes that they do not run
 */
public record FoundingSettings(
        NodeId self,
        List<Member> members,
        boolean hasRingOrder,
        Changes changes,
        boolean hasLog,
        Disk disk,
        boolean joins,
        long lookNanos) {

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
    public boolean mayConnectWith(Voters planned) {
        return changes != Changes.SETTINGS_ONLY || hasVoters(planned);
    }

    boolean isRestored() {
        return disk == Disk.RESTORED;
    }
}
