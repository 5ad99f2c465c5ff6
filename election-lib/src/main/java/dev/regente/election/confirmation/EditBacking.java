package dev.regente.election.confirmation;

import dev.regente.election.confirmation.FoundingSettings.Changes;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the additions and removals of voters that this node backs, and those that a majority backs (rule F4). A node
 * stops backing a change once it is made, so its list undoes no later command of an operator.
 */
final class EditBacking {
    private record Backer(Set<NodeId> list, Set<NodeId> backed) {}

    private final FoundingSettings settings;
    private final OwnState own;
    private final PeerReports peers;
    private final TreeSet<NodeId> backed = new TreeSet<>();
    /** The voters that this node's list lacked before it had a vote. It backs their removal once a peer with its list does. */
    private final TreeSet<NodeId> unlisted = new TreeSet<>();

    EditBacking(FoundingSettings settings, OwnState own, PeerReports peers) {
        this.settings = settings;
        this.own = own;
        this.peers = peers;
    }

    /** Backs the ids that have changed in the settings since the start that wrote this record. */
    void start(Value.Rec record) {
        unlisted.addAll(NodeIds.decode(record.has("unlisted") ? record.text("unlisted") : ""));
        if (record.has("listed")) {
            backed.addAll(NodeIds.decode(record.text("backed")));
            backed.addAll(findDiffering(NodeIds.decode(record.text("listed"))));
        } else if (own.stored.voters().ids().equals(own.changed.ids())) {
            // Release 0.7 has stored the list only while it agreed with the members.
            backed.addAll(findDiffering(own.changed.ids()));
        }
    }

    Value.Rec addTo(Value.Rec record) {
        Value.Rec edit =
                record.with("listed", NodeIds.encode(settings.voters().ids())).with("backed", NodeIds.encode(backed));
        return unlisted.isEmpty() ? edit : edit.with("unlisted", NodeIds.encode(unlisted));
    }

    void update() {
        Set<NodeId> differing = findDiffering(own.voters().ids());
        if (!own.stored.isFormerMember() || !own.voters().contains(settings.self())) {
            // Without this, the first node to join a sole voter would take the majority from the rest of the edit.
            backed.addAll(findBackedWithSameList());
            if (settings.changes() == Changes.BY_LEADER) {
                unlisted.addAll(own.voters().without(settings.voters()));
            }
        } else if (!own.hasChangedMembers()) {
            backed.addAll(differing);
        } else if (!unlisted.isEmpty()) {
            // The node may have joined before the other voters had the edit.
            findBackedWithSameList().stream().filter(unlisted::contains).forEach(backed::add);
        }
        backed.retainAll(differing);
        unlisted.retainAll(differing);
    }

    private Set<NodeId> findBackedWithSameList() {
        Set<NodeId> list = settings.voters().ids();
        Set<NodeId> ids = new TreeSet<>();
        peers.findAnswers(peer -> peer.wanted().equals(list) && isVoterOfOwnCluster(peer))
                .forEach(peer -> ids.addAll(peer.edit().backed()));
        return ids;
    }

    /** Returns the nodes that are either among these voters or among those of the settings, but not both. */
    private Set<NodeId> findDiffering(Set<NodeId> voters) {
        Set<NodeId> list = settings.voters().ids();
        Set<NodeId> differing = new TreeSet<>(list);
        differing.addAll(voters);
        differing.removeIf(id -> voters.isEmpty() || (list.contains(id) && voters.contains(id)));
        return differing;
    }

    private boolean isVoterOfOwnCluster(NodeReport peer) {
        return peer.isRunning()
                && peer.voters().contains(peer.node())
                && !peer.lineage().differsFrom(own.stored.lineage());
    }

    Set<NodeId> listBacked() {
        return new TreeSet<>(backed);
    }

    /** Returns whether this node or a peer backs a change, so that the peers' answers matter. */
    boolean isUnderWay() {
        return !backed.isEmpty() || peers.anyMatch(peer -> !peer.edit().backed().isEmpty());
    }

    /** Returns the nodes whose addition or removal a connected majority of the voters backs with the same list. */
    Set<NodeId> findAgreed() {
        Set<NodeId> agreed = new TreeSet<>();
        if (settings.changes() != Changes.BY_LEADER || !own.isSettled || own.stored.isStopped() || !isUnderWay()) {
            return agreed;
        }
        Voters voters = own.voters();
        List<Backer> backers = new ArrayList<>();
        if (voters.contains(settings.self())) {
            backers.add(new Backer(settings.voters().ids(), backed));
        }
        peers.findAnswers(peer -> voters.contains(peer.node()) && peers.isConnected(peer.node()))
                .forEach(peer ->
                        backers.add(new Backer(peer.wanted(), peer.edit().backed())));
        for (Backer one : backers) {
            for (NodeId id : one.backed()) {
                long count = backers.stream()
                        .filter(other -> other.list().equals(one.list())
                                && other.backed().contains(id))
                        .count();
                if (count >= voters.quorum() && one.list().contains(id) != voters.contains(id)) {
                    agreed.add(id);
                }
            }
        }
        return agreed;
    }

    /** Returns whether a majority of the voters backs the addition of this node. */
    boolean isInvited() {
        NodeId self = settings.self();
        return peers.findAnswers(this::isVoterOfOwnCluster).stream()
                .anyMatch(peer ->
                        peer.edit().agreed().contains(self) && !peer.voters().contains(self));
    }

    /** Returns the voters that this node must remove now: it leads, a majority backs that, and they do not run. */
    Set<NodeId> findVotersToRemove() {
        Set<NodeId> gone = settings.self().equals(own.leader) ? findAgreed() : new TreeSet<>();
        gone.removeIf(id -> !own.voters().contains(id) || !peers.isAbsent(id));
        return gone;
    }

    void saveOrRestoreFields(StateFields state) {
        state.nodes("backed", backed);
        if (state.optional("unlisted", !unlisted.isEmpty())) {
            state.nodes("unlisted", unlisted);
        } else {
            unlisted.clear();
        }
    }
}
