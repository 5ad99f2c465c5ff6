package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.Rule;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tracks the identity of each peer's {@linkplain dev.regente.election.confirmation disk} and its boot number, and
 * decides whose messages and votes count (rule R13).
 *
 * <p>A peer whose disk was restored from a copy requests <i>readmission</i>: the right to vote again. The numbered
 * rules are in {@code docs/internals/protocol/confirmation.md}.
 */
final class Peers {
    private final LocalNode node;
    private final Voter voter;
    private final Outbox outbox;

    final PeerProcesses processes;

    private final TreeMap<NodeId, Integer> boots = new TreeMap<>();
    /** When the last message of each peer arrived. */
    private final TreeMap<NodeId, Long> lastHeardNanos = new TreeMap<>();
    /**
     * For each peer, the ticket of the write that stores its identity. The peer's votes and acknowledgements count only
     * once that write is durable.
     */
    private final TreeMap<NodeId, Long> identityWriteTickets = new TreeMap<>();

    /**
     * The peers that have forgotten a vote. Their votes and acknowledgements do not count until they request
     * readmission, or get another disk.
     */
    private final TreeSet<NodeId> forgetful = new TreeSet<>();
    /** The boot number with which each peer last requested readmission, after its disk was restored from a copy. */
    private final TreeMap<NodeId, Integer> returnedBoots = new TreeMap<>();

    Peers(LocalNode node, Voter voter, Outbox outbox) {
        this.node = node;
        this.voter = voter;
        this.outbox = outbox;
        this.processes = new PeerProcesses(node, voter);
    }

    /** Returns the newest boot number that was received from {@code peer}, 0 if none was. */
    int newestBootNumber(NodeId peer) {
        return boots.getOrDefault(peer, 0);
    }

    /**
     * Accepts messages with this boot number again, as this node would after its own restart. A disk that is restored a
     * second time can be below the boot number of its first copy, and raises its own only once it is admitted.
     */
    void lowerNewestBootNumber(NodeId peer, int boot) {
        boots.computeIfPresent(peer, (same, newest) -> Math.min(newest, boot));
    }

    /** Returns the identity of the known disk of {@code peer}, or null. */
    Long findIdentity(NodeId peer) {
        KnownDisks known = voter.termRecord().disk().peers();
        return known.has(peer) ? known.findIdentity(peer) : null;
    }

    /** Returns whether the known disk of {@code peer} is the one that it joined with, and may have replaced since. */
    boolean isKnownAsAdded(NodeId peer) {
        MemberList members = voter.termRecord().memberList();
        Long known = findIdentity(peer);
        return members != null
                && known != null
                && members.member(peer).filter(each -> each.identity() == known).isPresent();
    }

    /** Returns false if {@code peer} is known to have another disk than {@code identity}. */
    boolean mayHaveDisk(NodeId peer, long identity) {
        return !knowsOtherDisk(peer, identity) || isKnownAsAdded(peer);
    }

    boolean knowsOtherDisk(NodeId peer, long identity) {
        Long known = findIdentity(peer);
        return known != null && known != identity;
    }

    /**
     * Checks that the sender has the disk that is known under its id, and that the message is not from an earlier boot
     * (rule R13). If so, records the boot number and returns true; otherwise publishes an explanation and returns
     * false. The first disk that is seen of a node is stored as its known disk.
     */
    boolean acceptSender(NodeId from, ElectionMessage message) {
        Long known = findIdentity(from);
        if (known == null || known != message.identity()) {
            // If this node is an observer, it accepts any disk: it counts no votes, and is not asked when the disk of a
            // voter is replaced.
            if (known != null && node.hasVote() && node.enforces(Rule.KNOWN_IDENTITY)) {
                node.explain("ignored-stranger", "from", from, "reason", "another-disk");
                return false;
            }
            replaceDisk(from, message.identity());
        }
        if (message.boot() < newestBootNumber(from)) {
            node.explain("ignored-earlier-life", "from", from, "boot", message.boot());
            return false;
        }
        boots.put(from, message.boot());
        lastHeardNanos.put(from, node.now());
        return true;
    }

    /** Returns whether a message from the known disk of node {@code id} has arrived within the timeout. */
    boolean hasRecentMessage(NodeId id) {
        Long heard = lastHeardNanos.get(id);
        return heard != null && node.now() - heard < node.settings().timeoutNanos();
    }

    /** Drops what is known of a former member whose disk was forgotten. */
    void forget(NodeId id) {
        Stream.of(boots, lastHeardNanos, identityWriteTickets, returnedBoots).forEach(each -> each.remove(id));
        forgetful.remove(id);
        processes.forget(id);
    }

    /** Accepts the disk {@code identity} in place of the known disk of node {@code id}. */
    void replaceDisk(NodeId id, long identity) {
        boots.remove(id);
        lastHeardNanos.remove(id);
        forgetful.remove(id);
        identityWriteTickets.put(id, voter.storeIdentity(id, identity));
    }

    /**
     * Returns whether {@code message} is from the known disk but an earlier boot. Then either the message was delayed,
     * or the disk was restored.
     */
    boolean isOfEarlierBoot(NodeId from, ElectionMessage message) {
        Long known = findIdentity(from);
        return known != null && known == message.identity() && message.boot() < newestBootNumber(from);
    }

    /**
     * Stops counting the votes and acknowledgements of a peer that has forgotten a vote, until it requests readmission.
     */
    void markVoteForgotten(NodeId id) {
        forgetful.add(id);
    }

    /** Counts all peers again. Called when this node loses its vote, because no peer asks it for readmission then. */
    void clearForgottenVotes() {
        forgetful.clear();
    }

    /** Records that a peer with a restored disk requests readmission. Returns false if the request is a repetition. */
    boolean recordReadmissionRequest(NodeId id, int boot) {
        forgetful.remove(id);
        return !Integer.valueOf(boot).equals(returnedBoots.put(id, boot));
    }

    /**
     * Returns whether votes and acknowledgements of node {@code id} may be counted: it is a voter, and its identity is
     * on disk (R13).
     */
    boolean isCountable(NodeId id) {
        return id.equals(node.self())
                || (node.roster().votes(id)
                        && voter.termRecord().disk().peers().has(id)
                        && !forgetful.contains(id)
                        && outbox.isDurable(identityWriteTickets.getOrDefault(id, 0L)));
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        state.nodes("links", node.connectedPeers());
        state.byNode("boots", "of", boots, (rec, boot) -> rec.with("number", boot), rec -> rec.integer("number"));
        state.byNode("heardNanos", "of", "number", lastHeardNanos);
        state.byNode("meetings", "of", "number", identityWriteTickets);
        if (state.optional("forgetful", !forgetful.isEmpty())) {
            state.nodes("forgetful", forgetful);
        } else {
            forgetful.clear();
        }
        if (state.optional("returned", !returnedBoots.isEmpty())) {
            state.byNode(
                    "returned",
                    "of",
                    returnedBoots,
                    (rec, boot) -> rec.with("number", boot),
                    rec -> rec.integer("number"));
        } else {
            returnedBoots.clear();
        }
        processes.saveOrRestoreFields(state);
    }
}
