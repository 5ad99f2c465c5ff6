package dev.regente.election.tcp;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.wire.Hello;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The peers of a node: configured ones, or a list that changes while the node runs. Used on the event loop only. */
final class PeerList {
    /** The most peers on a list that changes. Configured lists are as short. */
    private static final int MOST = 64;

    /** A peer with a higher id has this many ticks to call before it is called. */
    private static final int TICKS_BEFORE_CALL = 2;

    private final Mesh mesh;
    private final Map<NodeId, Peer> byId = new TreeMap<>();
    private boolean isChanging;
    private boolean callsAll;
    /** The last list; empty if the peers are those of the configuration. */
    private Map<NodeId, Address> list = Map.of();

    PeerList(Mesh mesh) {
        this.mesh = mesh;
        mesh.config.peers().forEach(this::add);
    }

    private Peer add(NodeId id, @Nullable Address address) {
        // The stored members may be older than the settings, as when all machines have got new addresses. The settings
        // only say where
        // else to look: the greeting and the rules for disks decide whether the member is there
        List<Address> addresses = address == null
                ? List.of()
                : Stream.of(address, mesh.config.peers().getOrDefault(id, address))
                        .distinct()
                        .toList();
        Peer peer = new Peer(id, addresses);
        if (mesh.config.self().compareTo(id) > 0) {
            peer.redial = mesh.loop.timer(() -> mesh.dialler().dial(peer));
        } else {
            peer.problem = "it has not connected yet";
        }
        byId.put(id, peer);
        return peer;
    }

    /** Returns a peer, or null. */
    @Nullable
    Peer find(@Nullable NodeId id) {
        return id == null ? null : byId.get(id);
    }

    Collection<Peer> all() {
        return byId.values();
    }

    /** Whether callers may be unknown, since the list may be older than they. */
    boolean isChanging() {
        return isChanging;
    }

    /**
     * Replaces the list. A peer that is connected stays until it is neither connected nor listed. The first call also dials the peers
     * with higher ids, once: they do not know this node yet.
     */
    void replace(Map<NodeId, Address> listed) {
        boolean isFirst = !isChanging;
        isChanging = true;
        list = Map.copyOf(listed);
        for (Peer peer : List.copyOf(byId.values())) {
            if (peer.link == null && !peer.isAt(listed.get(peer.id))) {
                byId.remove(peer.id);
                forget(peer);
            }
        }
        listed.forEach((id, address) -> {
            if (!byId.containsKey(id) && !id.equals(mesh.config.self()) && byId.size() < MOST) {
                Peer peer = add(id, address);
                if (peer.redial != null || isFirst) {
                    mesh.dialler().dial(peer);
                }
            }
        });
    }

    /** Forgets the peers that have left the list and are connected no more. */
    void tidy() {
        if (isChanging && byId.values().stream().anyMatch(peer -> peer.link == null && !peer.isAt(list.get(peer.id)))) {
            replace(list);
        }
    }

    void callAll() {
        callsAll = true;
    }

    /** Calls the missing peers that should call this node. Called with each tick. */
    void callMissing() {
        // a caller that has not greeted yet may be the missing peer, on a slow link
        MeshConfig.Times times = mesh.config.times();
        long mostTicks = Math.max(TICKS_BEFORE_CALL, times.greetingNanos() / times.tickNanos());
        long dueTicks = mesh.links().stream().anyMatch(Link::isHalfOpen) ? mostTicks : TICKS_BEFORE_CALL;
        for (Peer peer : List.copyOf(byId.values())) {
            peer.missingTicks = peer.link == null ? Math.min(peer.missingTicks + 1, mostTicks) : 0;
            if (callsAll && peer.redial == null && peer.missingTicks >= dueTicks) {
                peer.keepsProblem = !isChanging;
                mesh.dialler().dial(peer);
            }
        }
    }

    private void forget(Peer peer) {
        peer.isForgotten = true;
        if (peer.redial != null) {
            peer.redial.stop();
        }
        if (peer.attempt != null) {
            mesh.closeLink(peer.attempt, "it is not a peer any more");
        }
    }

    /** Whether the call of this peer is not needed, because this node has the higher id and makes the connection. */
    boolean isCalledByThisNode(Hello caller) {
        Peer peer = find(caller.from());
        if (peer == null || peer.redial == null) {
            return false;
        }
        if (callsAll && !isChanging && !Greeting.hasChangedMembers(caller)) {
            // it only looks whether the members were changed
            return true;
        }
        // both have called at once, and the call of this node was the quicker one
        boolean isConnected = peer.link != null && peer.link.hello().session() == caller.session();
        return (callsAll && isConnected) || ((isChanging || callsAll) && peer.attempt != null);
    }

    /** Returns the peer that has called. One that has proven the shared key may be missing on the list. */
    @Nullable
    Peer caller(NodeId id, boolean mayBeUnknown) {
        Peer known = byId.get(id);
        return known == null && mayBeUnknown && byId.size() < MOST ? add(id, null) : known;
    }
}
