package dev.regente.election.runtime;

import dev.regente.election.confirmation.HolderIdentity;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.protocol.ElectionMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs one election of a node that takes part in many named elections. Such an election can be opened and closed while
 * the node runs.
 *
 * <p>Each election is a {@linkplain Kernel kernel}. All of them send their messages over the {@link SharedChannel},
 * which is a single stream of messages to each peer.
 */
public final class NamedElectionHost extends KernelHost<ElectionMessage> {
    /** The state of the link to a peer that is connected, but has not opened this election. */
    public static final String NOT_OPEN = "connected, but the election is not open there";

    private final SharedChannel channel;
    private final String profile;
    private int number;
    /**
     * This election's periodic timers, by name. They fire together with the timers of the other elections, so that
     * their messages can be sent together.
     */
    private final TreeMap<String, AlignedTimers.Timer> aligned = new TreeMap<>();
    /** The connected peers that have opened this election too. */
    private final Set<NodeId> linked = new TreeSet<>();

    private final List<Ask> queuedRequests = new ArrayList<>();
    private boolean started;

    /**
     * Creates the host of an election that is not open yet.
     *
     * @param profile the role and priority of this node in the election, which are sent to the peers
     */
    NamedElectionHost(RunningNode node, KernelSetup<ElectionMessage> setup, String profile) {
        super(node, setup, 0, "election");
        this.channel = node.shared;
        this.profile = profile;
    }

    String profile() {
        return profile;
    }

    /** Returns the number that identifies this election on the shared channel. */
    int number() {
        return number;
    }

    void setNumber(int free) {
        number = free;
    }

    boolean isStarted() {
        return started;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // NONE is a marker
    void start(long identity) {
        started = true;
        super.start(node.store == LeaseStoreLink.NONE ? identity : drawHolderIdentity(identity));
        queuedRequests.forEach(super::requestNow);
        queuedRequests.clear();
    }

    /**
     * Returns a new {@link HolderIdentity} with the lease of this process. A reopened election has forgotten its earlier
     * writes and releases, like a restarted process, so the other candidates must not mistake it for its predecessor.
     */
    private static long drawHolderIdentity(long ofProcess) {
        return LeaseRecord.newIdentity(Duration.ofNanos(HolderIdentity.decodeLeaseNanos(ofProcess)));
    }

    /**
     * Passes a request to the election's state machine. Before the start the request is queued, because the start must
     * be the first event that the state machine sees. Does nothing once the election is closed.
     */
    @Override
    public void requestNow(Ask ask) {
        if (!channel.isOpen(this)) {
            return;
        }
        if (started) {
            super.requestNow(ask);
        } else {
            queuedRequests.add(ask);
        }
    }

    @Override
    public Map<NodeId, String> describeLinks() {
        Map<NodeId, String> states = new TreeMap<>(super.describeLinks());
        states.replaceAll(
                (peer, state) -> node.mesh.isConnected(peer) && channel.isOpen(this) && !channel.isOpenOn(peer, name())
                        ? NOT_OPEN
                        : state);
        return states;
    }

    /** Returns whether the peer is connected and has opened this election too. */
    boolean isLinked(NodeId peer) {
        return linked.contains(peer);
    }

    /** Called when a connected peer has opened this election too. */
    void onLinkUp(NodeId peer, String peerProfile) {
        linked.add(peer);
        setup().listener().onPeerConnected(peer, peerProfile);
        onLinkUp(peer);
    }

    @Override
    void onLinkDown(NodeId peer) {
        if (linked.remove(peer)) {
            super.onLinkDown(peer);
        }
    }

    @Override
    void sendToPeer(NodeId to, ElectionMessage message) {
        channel.send(this, to, message);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        stopTimer(timer);
        if (atLeastNanos == atMostNanos && atLeastNanos == channel.timers().periodNanos()) {
            aligned.computeIfAbsent(
                            timer,
                            name -> channel.timers().createTimer(() -> deliverEvent(new Event.TimerFired<>(name))))
                    .start();
        } else {
            super.startTimer(timer, atLeastNanos, atMostNanos);
        }
    }

    @Override
    public void stopTimer(String timer) {
        AlignedTimers.Timer running = aligned.get(timer);
        if (running != null) {
            running.stop();
        }
        super.stopTimer(timer);
    }

    @Override
    void stopTimers() {
        aligned.values().forEach(AlignedTimers.Timer::stop);
        super.stopTimers();
    }
}
