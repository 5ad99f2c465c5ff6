package dev.regente.election.confirmation;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.LocalNode;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tells apart peer processes that use copies of the same disk (rule R13).
 *
 * <p>The copies of a disk share its {@linkplain dev.regente.election.confirmation identity}. A process is
 * <i>superseded</i> if another process has used the same identity with the same or a higher boot number. A superseded
 * process may not know the votes that the other process gave. So it is ignored until it raises its own boot number,
 * which it can only do by giving up its right to vote until it is admitted again.
 *
 * <p>This needs the {@linkplain Host host} to report the <i>session</i> of each connection: a random number of the
 * peer's process. Without sessions, {@link Peers} compares only boot numbers.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * <p>Each of the following details closes one way in which two processes could still vote as one node:
 *
 * <ul>
 *   <li>The original restarts, and reaches the same boot number as its clone, but lacks the clone's votes. Equal boot
 *       numbers in different sessions count as a clone.
 *   <li>A peer accepts the copy, restarts, and then accepts the original again, while the copy votes with the other
 *       peers. A voter writes the boot number of a copy to disk before it answers that copy.
 *   <li>The superseded process overtakes the newer one simply by restarting. A later copy must exceed the stored boot
 *       number by half a million.
 *   <li>A superseded process returns with answers that it collected earlier, and misses what the other process has
 *       voted since. It forgets those answers, and asks again.
 *   <li>The superseded process still has votes that wait for a disk write. They would be sent with its new boot number,
 *       and peers would count them. It drops these votes.
 *   <li>The superseded process has queued messages of other protocols. If its new boot number reached a peer first, the
 *       peer would accept these old messages. If it has such protocols, it closes its connections, which discards the
 *       queues.
 *   <li>A superseded process with an older list of members answers each refusal with a greeting, which is refused
 *       again, without end. A refusal is not answered with a greeting.
 * </ul>
 */
final class PeerProcesses {
    private record PeerProcess(long identity, int boot, long session) {
        Value.Rec addTo(Value.Rec rec) {
            return rec.with("identity", identity).with("boot", boot).with("session", session);
        }

        static PeerProcess of(Value.Rec rec) {
            return new PeerProcess(rec.num("identity"), rec.integer("boot"), rec.num("session"));
        }
    }

    private final LocalNode node;
    private final Voter voter;

    /** The session of the last connection with each peer. */
    private final TreeMap<NodeId, Long> sessions = new TreeMap<>();

    /** For each peer, its newest process: the one with the highest boot number, or the first to send that number. */
    private final TreeMap<NodeId, PeerProcess> newest = new TreeMap<>();

    /** For each peer, the process that was the newest before the one in {@code newest}. */
    private final TreeMap<NodeId, PeerProcess> previous = new TreeMap<>();

    /** For each peer, the last session in which this node has answered a request to vote again after a restore. */
    private final TreeMap<NodeId, Long> answered = new TreeMap<>();

    /** The peers whose last message on the present connection came from a superseded process. */
    private final TreeSet<NodeId> superseded = new TreeSet<>();

    PeerProcesses(LocalNode node, Voter voter) {
        this.node = node;
        this.voter = voter;
    }

    /**
     * Records the session of a new connection. The process counts as the newest only once it sends a message, because
     * the connection may be an old one that a proxy has delayed.
     */
    void onConnected(NodeId peer, long session) {
        sessions.put(peer, session);
        superseded.remove(peer);
        PeerProcess earlier = previous.get(peer);
        if (earlier != null && earlier.session() == session) {
            // Refuse a process that is known to be superseded at once. Otherwise it might first receive a heartbeat,
            // and report that it is ready.
            sendRefusal(peer, earlier.boot(), newest.get(peer).boot());
        }
    }

    /** Drops what is known of a former member, unless it is still connected. */
    void forget(NodeId peer) {
        if (!node.connectedPeers().contains(peer)) {
            Stream.of(sessions, newest, previous, answered).forEach(each -> each.remove(peer));
            superseded.remove(peer);
        }
    }

    /** Returns whether the host has reported a session for {@code peer}. */
    boolean hasSession(NodeId peer) {
        return sessions.containsKey(peer);
    }

    boolean isSuperseded(NodeId peer) {
        return superseded.contains(peer);
    }

    /**
     * Checks whether the sender is the newest process of its disk. If so, records that and returns true. Otherwise
     * tells the sender which boot number it must exceed, and returns false. Also returns true if the check does not
     * apply, because no session is known or the sender has another disk.
     */
    boolean checkAndAccept(NodeId from, ElectionMessage message) {
        Long session = sessions.get(from);
        KnownDisks known = voter.termRecord().disk().peers();
        if (session == null || (known.has(from) && known.findIdentity(from) != message.identity())) {
            return true;
        }
        PeerProcess sender = new PeerProcess(message.identity(), message.boot(), session);
        PeerProcess last = newest.get(from);
        int lastBoot = last != null && last.identity() == sender.identity() ? last.boot() : 0;
        int returnedBoot = known.findRestoredBoot(from);
        boolean returns = message.body() instanceof ReplaceRequest && sender.boot() > TermRecord.Disk.LEAP;
        int reservedBoot = returns && !session.equals(answered.get(from)) ? addRestartReserve(returnedBoot) : 0;
        if (sender.boot() <= reservedBoot
                || sender.boot() < returnedBoot
                || (sender.boot() <= lastBoot && !sender.equals(last))) {
            if (superseded.add(from)) {
                node.explain("ignored-superseded-process", "from", from, "boot", sender.boot());
            }
            // Never answer a refusal with a refusal: two superseded nodes would otherwise do so for ever.
            if (!(message.body() instanceof ReplaceRefused)) {
                sendRefusal(from, sender.boot(), lastBoot);
            }
            return false;
        }
        superseded.remove(from);
        newest.put(from, sender);
        if (lastBoot > 0 && last.session() != session) {
            previous.put(from, last);
        } else if (lastBoot == 0) {
            previous.remove(from);
        }
        if (returns && sender.boot() > returnedBoot) {
            // Store the boot number, because the answer lets the copy vote, and the original must stay superseded even
            // after this node restarts.
            voter.storeRestoredBoot(from, sender.identity(), sender.boot());
            answered.put(from, session);
        }
        return true;
    }

    /** Tells a superseded process which boot number it must exceed. */
    private void sendRefusal(NodeId peer, int boot, int newestBoot) {
        int returnedBoot = voter.termRecord().disk().peers().findRestoredBoot(peer);
        node.send(
                peer, ReplaceRefused.forSupersededProcess(boot, Math.max(newestBoot, addRestartReserve(returnedBoot))));
    }

    /**
     * Returns the highest boot number that is reserved for a copy that was restored with boot number {@code
     * returnedBoot}. The next restored copy must begin above this number, so that restarts of the earlier copy cannot
     * make it look like the newer of the two.
     */
    private static int addRestartReserve(int returnedBoot) {
        boolean hasRoom = returnedBoot > 0 && returnedBoot < Integer.MAX_VALUE - 2 * TermRecord.Disk.LEAP;
        return hasRoom ? returnedBoot + TermRecord.Disk.LEAP / 2 : returnedBoot;
    }

    /** Saves or restores the state of this object. */
    void saveOrRestoreFields(StateFields state) {
        if (state.optional("sessions", !sessions.isEmpty())) {
            state.byNode("sessions", "of", "number", sessions);
            state.byNode("newestProcesses", "of", newest, (rec, it) -> it.addTo(rec), PeerProcess::of);
            state.byNode("previousProcesses", "of", previous, (rec, it) -> it.addTo(rec), PeerProcess::of);
            state.byNode("answeredSessions", "of", "number", answered);
            state.nodes("superseded", superseded);
        } else {
            sessions.clear();
            newest.clear();
            previous.clear();
            answered.clear();
            superseded.clear();
        }
    }
}
