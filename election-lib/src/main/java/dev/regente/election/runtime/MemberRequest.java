package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Address;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to show or change the cluster's member list. The client repeats a change request until the
 * change is done.
 */
public sealed interface MemberRequest {
    /** Asks for the member list that the node knows. */
    record Show() implements MemberRequest {}

    /**
     * Asks the leader to transfer the leadership.
     *
     * @param command a random number that all requests of one command share
     * @param target null to let the leader choose
     */
    record Transfer(long command, @Nullable NodeId target, String election) implements MemberRequest {}

    /** A change that concerns one node. */
    sealed interface Change extends MemberRequest {
        /** Returns the node that is added, removed or moved. */
        NodeId id();
    }

    /**
     * Adds a node, or turns an observer into a voter.
     *
     * @param force whether to add the node even if the cluster would lose its majority, or knows a different data
     *     directory under this node's number
     * @param unlessRemoved whether to refuse a node that was removed before, because it asks without an operator
     */
    record Add(NodeId id, String address, Roster.Role role, boolean force, boolean unlessRemoved) implements Change {
        /** Refuses an address that others cannot connect to. */
        public Add {
            checkAddress(address);
        }

        /** Creates an operator's request. */
        public Add(NodeId id, String address, Roster.Role role, boolean force) {
            this(id, address, role, force, false);
        }
    }

    /**
     * Removes a node.
     *
     * @param force whether to remove the node even if the cluster would lose its majority
     */
    record Remove(NodeId id, boolean force) implements Change {}

    /** Gives a node another address. */
    record Move(NodeId id, String address) implements Change {
        /** Refuses an address that others cannot connect to. */
        public Move {
            checkAddress(address);
        }
    }

    private static void checkAddress(String address) {
        if (Address.parse(address).port() == 0) {
            throw new IllegalArgumentException("the port of " + address + " is 0: give the port on which it listens");
        }
    }
}
