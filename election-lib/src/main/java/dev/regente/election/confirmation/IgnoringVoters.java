package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.LocalNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Tracks the voters that ignore this node's admitted disk, because they know another one (rule R13). Usually they were
 * absent during a forced replacement. Nothing is stored, because every peer greets a new process.
 */
final class IgnoringVoters {
    /** The timer for asking again. A voter that learns of this disk from a new list of members does not say so. */
    static final String RECHECK = "IGNORED";

    private final LocalNode node;
    private final Consumer<NodeId> requestGreeting;
    private final TreeSet<NodeId> peers = new TreeSet<>();
    /** Those whose connections have closed. A voter that has not noticed the break does not greet again. */
    private final TreeSet<NodeId> disconnected = new TreeSet<>();

    IgnoringVoters(LocalNode node, Consumer<NodeId> requestGreeting) {
        this.node = node;
        this.requestGreeting = requestGreeting;
    }

    List<NodeId> list() {
        return peers.isEmpty() || !node.hasVote()
                ? List.of()
                : peers.stream().filter(node.otherVoters()::contains).toList();
    }

    /** Returns whether the voters that do not ignore this node are a majority. */
    boolean leavesMajority() {
        return node.otherVoters().size() + 1 - list().size() >= node.quorum();
    }

    /**
     * Records whether a greeting shows that its sender ignores this disk.
     *
     * @param counts false if this disk is not admitted, or if the sender's may be no voter's any more
     */
    void onGreeting(NodeId from, Greeting greeting, boolean counts) {
        boolean namesOtherDisk = greeting.knownIdentity() != 0 && greeting.knownIdentity() != node.identity();
        boolean isReported = node.hasVote() && node.otherVoters().contains(from);
        if (namesOtherDisk && counts && isReported) {
            add(from);
        } else {
            remove(from);
        }
    }

    private void add(NodeId voter) {
        if (peers.add(voter)) {
            node.startTimer(RECHECK, node.settings().timeoutNanos());
        }
    }

    private void remove(NodeId peer) {
        peers.remove(peer);
        disconnected.remove(peer);
    }

    void onLinkDown(NodeId peer) {
        if (peers.remove(peer)) {
            disconnected.add(peer);
        }
    }

    void onLinkUp(NodeId peer) {
        if (disconnected.remove(peer)) {
            add(peer);
        }
    }

    void clear() {
        peers.clear();
        disconnected.clear();
    }

    void askAgain() {
        peers.retainAll(list());
        if (!peers.isEmpty()) {
            if (node.isStarted()) {
                peers.forEach(requestGreeting);
            }
            node.startTimer(RECHECK, node.settings().timeoutNanos());
        }
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        saveOrRestoreNodes(state, "ignoredBy", peers);
        saveOrRestoreNodes(state, "wasIgnoredBy", disconnected);
    }

    private static void saveOrRestoreNodes(StateFields state, String name, Set<NodeId> nodes) {
        if (state.optional(name, !nodes.isEmpty())) {
            state.nodes(name, nodes);
        } else {
            nodes.clear();
        }
    }
}
