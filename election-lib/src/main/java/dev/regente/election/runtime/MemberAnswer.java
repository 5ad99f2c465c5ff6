package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Mesh;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.LogPhrases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a node to an operator's request to show or change the cluster's member list ({@link MemberRequest}).
 */
public sealed interface MemberAnswer {
    /** A majority has stored the change. */
    record Done() implements MemberAnswer {}

    /**
     * The leadership has been transferred.
     *
     * @param name the instance name of the leader; empty if it is unknown
     * @param preferred a preferred leader that will take over again; null if none will
     */
    record Transferred(NodeId leader, String name, @Nullable NodeId preferred) implements MemberAnswer {}

    /** The change is not complete yet; the client must repeat its request. */
    record Wait(String reason) implements MemberAnswer {
        /** The answer of a node that knows no leader. */
        static final Wait NO_LEADER = new Wait("there is no leader; a majority of the voters must run");
    }

    /** The request will not be carried out. */
    record Refused(String reason) implements MemberAnswer {
        /** The prefix of the reason if the leader cannot be removed, because no follower has won after a transfer. */
        static final String NO_SUCCESSOR = "no follower can take over: ";
    }

    /** Another node is the leader; the client must send its request to that node. */
    record Redirect(NodeId leader, String address) implements MemberAnswer {}

    /**
     * The answering node is not a member of the cluster. The answer contains the addresses of the members that the node
     * knows.
     */
    record Outside(Map<NodeId, String> addresses) implements MemberAnswer {}

    /**
     * The list of members that the answering node knows.
     *
     * @param behind the voters that have yet to store this list before the next change can begin; empty unless the
     *     answer comes from the leader
     */
    record Listing(List<ListedMember> members, List<NodeId> behind) implements MemberAnswer {
        Optional<ListedMember> find(NodeId id) {
            return members.stream().filter(each -> each.id().equals(id)).findFirst();
        }

        /** Returns the leader that the node knows. */
        Optional<NodeId> findLeader() {
            return members.stream()
                    .filter(each -> each.state().startsWith(ListedMember.LEADS))
                    .map(ListedMember::id)
                    .findFirst();
        }
    }

    /**
     * One member in a {@link Listing}.
     *
     * @param state a few words for the operator that say whether the member leads and whether it is connected
     * @param name its instance name; empty if it is unknown
     */
    record ListedMember(NodeId id, Roster.Role role, String address, String state, String name) {
        /** The prefix of the leader's state. */
        static final String LEADS = "leads, ";
        /**
         * The state of a node that still answers requests, but has left the election because its data directory is
         * outdated.
         */
        static final String STALE = "answers, but its disk is stale";
        /** The beginning of the state of a node that needs an operator before it can vote. Its reason follows. */
        static final String NO_PART = "answers, but takes no part: ";
        /** The beginning of the state of a node whose data directory other voters ignore. */
        static final String IGNORED = "answers, but is ignored by ";

        String describe() {
            return LogPhrases.formatNode(id) + InstanceNames.formatSuffix(name);
        }

        /** Returns whether the answering node is connected to this member. */
        boolean isConnected() {
            return state.startsWith(Mesh.CONNECTED) || state.startsWith(LEADS + Mesh.CONNECTED);
        }
    }
}
