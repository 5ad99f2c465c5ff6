package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the list of a node's peers. The list starts with the configured peers, and can be replaced while the node runs.
 * Used on the event loop only.
 */
final class PeerList {
    /** The maximum number of peers in a list that changes at run time. Configured lists have the same limit. */
    private static final int MAX_PEERS = 64;

    /**
     * A peer with a higher id normally dials this node. If {@link #enableDiallingAllPeers} was called, this node dials
     * such a peer itself after this many ticks (about one a second) without a connection.
     */
    private static final int TICKS_BEFORE_DIAL = 2;

    private final Mesh mesh;
    private final Map<NodeId, Peer> byId = new TreeMap<>();
    private boolean isChanging;
    private boolean dialsAll;
    /** The list that was last passed to {@link #replace}; empty if the configured peers still apply. */
    private Map<NodeId, Address> list = Map.of();

    PeerList(Mesh mesh) {
        this.mesh = mesh;
        mesh.config.peers().forEach(this::add);
    }

    private Peer add(NodeId id, @Nullable Address address) {
        // The given address may be older than the configured address, for example when all machines have new addresses,
        // so try both. If the wrong node answers, its greeting or the identity of its data directory reveals that.
        List<Address> addresses = address == null
                ? List.of()
                : Stream.of(address, mesh.config.peers().getOrDefault(id, address))
                        .distinct()
                        .toList();
        Peer peer = new Peer(id, addresses);
        if (mesh.config.self().compareTo(id) > 0) {
            peer.redial = mesh.loop.createTimer(() -> mesh.dialler().dial(peer));
        } else {
            peer.problem = "it has not connected yet";
        }
        byId.put(id, peer);
        return peer;
    }

    /** Returns the peer with this id, or null if there is none. */
    @Nullable
    Peer find(@Nullable NodeId id) {
        return id == null ? null : byId.get(id);
    }

    Collection<Peer> all() {
        return byId.values();
    }

    /** Returns whether unlisted peers may connect, because they may have joined after this list was read. */
    boolean allowsUnlistedPeers() {
        return isChanging;
    }

    /**
     * Replaces the list. A peer that is no longer listed is kept for as long as it stays connected. The first call also
     * dials the new peers with higher ids once, because they do not know this node yet and so would not dial it.
     */
    void replace(Map<NodeId, Address> listed) {
        boolean isFirst = !isChanging;
        isChanging = true;
        list = Map.copyOf(listed);
        for (Peer peer : List.copyOf(byId.values())) {
            if (peer.link == null && !peer.hasPrimaryAddress(listed.get(peer.id))) {
                byId.remove(peer.id);
                forget(peer);
            }
        }
        listed.forEach((id, address) -> {
            if (!byId.containsKey(id) && !id.equals(mesh.config.self()) && byId.size() < MAX_PEERS) {
                Peer peer = add(id, address);
                if (peer.redial != null || isFirst) {
                    mesh.dialler().dial(peer);
                }
            }
        });
    }

    /** Starts again with other peers, as if they had been configured. No peer may be connected. */
    void reset(Map<NodeId, Address> listed) {
        List<Peer> before = List.copyOf(byId.values());
        byId.clear();
        before.forEach(this::forget);
        listed.forEach(this::add);
        byId.values().stream().filter(peer -> peer.redial != null).forEach(peer -> peer.redial.start(0));
    }

    /** Forgets the peers that have left the list and are no longer connected. */
    void removeUnlisted() {
        if (isChanging
                && byId.values().stream()
                        .anyMatch(peer -> peer.link == null && !peer.hasPrimaryAddress(list.get(peer.id)))) {
            replace(list);
        }
    }

    void enableDiallingAllPeers() {
        dialsAll = true;
    }

    /**
     * Counts how long each peer has been disconnected. If {@link #enableDiallingAllPeers} was called, also dials the
     * peers that should have dialled this node by now. Called about once a second.
     */
    void dialOverduePeers() {
        // An incoming connection that has not identified itself yet may be the missing peer on a slow link, so wait
        // longer.
        MeshConfig.Times times = mesh.config.times();
        long mostTicks = Math.max(TICKS_BEFORE_DIAL, times.greetingNanos() / times.tickNanos());
        long dueTicks = mesh.links().stream().anyMatch(Link::isHalfOpen) ? mostTicks : TICKS_BEFORE_DIAL;
        for (Peer peer : List.copyOf(byId.values())) {
            peer.missingTicks = peer.link == null ? Math.min(peer.missingTicks + 1, mostTicks) : 0;
            if (dialsAll && peer.redial == null && peer.missingTicks >= dueTicks) {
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

    /**
     * Returns whether this incoming connection is redundant, because this node has the higher id and opens the
     * connection itself.
     */
    boolean isRedundantIncomingConnection(Hello caller) {
        Peer peer = find(caller.from());
        if (peer == null || peer.redial == null) {
            return false;
        }
        if (dialsAll && !isChanging && !GreetingPolicy.hasChangedMembers(caller)) {
            // The peer dials only to find out whether the cluster's member list has changed.
            return true;
        }
        // Both nodes dialled at the same time, and this node's connection came first.
        boolean isConnected = peer.link != null && peer.link.hello().session() == caller.session();
        return (dialsAll && isConnected) || ((isChanging || dialsAll) && peer.attempt != null);
    }

    /**
     * Returns the peer with this id, for an incoming connection. An unknown peer is added if {@code mayBeUnknown} is
     * true and the list is not full; otherwise the result for an unknown peer is null.
     */
    @Nullable
    Peer findOrAdd(NodeId id, boolean mayBeUnknown) {
        Peer known = byId.get(id);
        return known == null && mayBeUnknown && byId.size() < MAX_PEERS ? add(id, null) : known;
    }
}
