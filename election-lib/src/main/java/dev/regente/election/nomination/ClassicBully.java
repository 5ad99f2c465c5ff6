package dev.regente.election.nomination;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ClassicKernel;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionSettings;
import java.util.List;

/**
 * The Bully algorithm as courses teach it (after H. Garcia-Molina, 1982). It implements the safety level {@code
 * classic}, which exists for comparison with the safe levels. The algorithm calls the leader the <i>coordinator</i>.
 *
 * <p>A node holds an election when it starts, when the coordinator seems to have failed, or when it hears from a
 * coordinator of lower rank. If no node of higher rank answers, it becomes the coordinator at once.
 */
public final class ClassicBully extends ClassicKernel {
    private static final String ANSWER = "ANSWER";
    private static final String COORDINATOR = "COORDINATOR";

    /** When a node holds its first election. */
    public enum FirstElectionTiming {
        /** After a wait in which connections open, if no coordinator has announced itself. */
        WHEN_CONNECTED,
        /** When its process starts. */
        AT_ONCE,
        /** After a wait in which other nodes can finish an election, if no coordinator has announced itself. */
        AFTER_OTHERS
    }

    private final long heartbeatNanos;
    private final long timeoutNanos;
    private final NodeId initial;
    private final FirstElectionTiming first;
    private Roster roster;
    private List<NodeId> higher;

    private boolean electing;
    /** Whether this node has ever held an election. */
    private boolean hasHeldElection;

    private long round;

    /** Creates a node. The safety level, the lease and the preemption policy in the settings are ignored. */
    public ClassicBully(ElectionSettings settings) {
        this(settings, null, FirstElectionTiming.WHEN_CONNECTED);
    }

    /** Creates a node that starts with {@code initial} as the coordinator; null for none. */
    public ClassicBully(ElectionSettings settings, NodeId initial, FirstElectionTiming first) {
        super("classic-bully", settings.self());
        this.heartbeatNanos = settings.heartbeatNanos();
        this.timeoutNanos = settings.timeoutNanos();
        this.initial = initial;
        this.first = first;
        setRoster(settings.roster());
    }

    private void setRoster(Roster members) {
        roster = members;
        higher = roster.voters().stream()
                .filter(node -> roster.member(node).role() == Roster.Role.VOTER && roster.outranks(node, self))
                .toList();
    }

    // ------------------------------------------------------------------ the algorithm

    private boolean mayLead() {
        return roster.member(self).role() == Roster.Role.VOTER;
    }

    private void holdElection() {
        if (electing || !mayLead()) {
            return;
        }
        electing = true;
        hasHeldElection = true;
        round++;
        if (higher.isEmpty()) {
            becomeCoordinator();
            return;
        }
        higher.forEach(node -> send(node, new Election(round)));
        startTimer(ANSWER, timeoutNanos / 2);
    }

    /** Becomes the coordinator, because no higher node is alive. */
    private void becomeCoordinator() {
        electing = false;
        host().stopTimer(ANSWER);
        host().stopTimer(COORDINATOR);
        host().stopTimer(LEADER_SILENT);
        becomeLeader("nobody-higher-answered");
        for (NodeId node : roster.ids()) {
            if (roster.outranks(self, node)) {
                // Textbooks call this message COORDINATOR.
                send(node, new Heartbeat(0, host().now(), false, null));
            }
        }
        startTimer(HEARTBEAT, heartbeatNanos);
    }

    private void acceptCoordinator(NodeId coordinator) {
        stopLeading(Reason.SUPERSEDED);
        electing = false;
        host().stopTimer(ANSWER);
        host().stopTimer(COORDINATOR);
        startTimer(LEADER_SILENT, timeoutNanos);
        follow(coordinator, "coordinator");
    }

    private void suspectLeaderAndHoldElection(String reason) {
        suspectLeader(reason);
        holdElection();
    }

    private void startTimer(String timer, long nanos) {
        host().startTimer(timer, nanos, nanos);
    }

    // ------------------------------------------------------------------ events

    @Override
    public void started(Restored restored, long diskIdentity, Host<ElectionMessage> host) {
        setIdentity(diskIdentity);
        if (self.equals(initial)) {
            becomeLeader("initial");
            startTimer(HEARTBEAT, heartbeatNanos);
            return;
        } else if (initial != null) {
            acceptCoordinator(initial);
        }
        if (first == FirstElectionTiming.AT_ONCE) {
            holdElection();
        } else if (initial == null) {
            long atLeast = first == FirstElectionTiming.AFTER_OTHERS ? timeoutNanos : timeoutNanos / 2;
            host.startTimer(LEADER_SILENT, atLeast, timeoutNanos);
        }
    }

    @Override
    public void received(NodeId from, ElectionMessage message, Host<ElectionMessage> host) {
        Body body = message.body();
        if (body instanceof Heartbeat) {
            if (roster.outranks(self, from) && mayLead()) {
                holdElection();
            } else {
                acceptCoordinator(from);
            }
        } else if (body instanceof Election election) {
            send(from, new Alive(message.boot(), election.round(), 2 * timeoutNanos));
            if (isLeader()) {
                sendHeartbeat(from);
            } else if (!hasHeldElection) {
                // Another node's request starts an election here only if this node has never held one. After that, this
                // node detects a failed coordinator by itself.
                holdElection();
            }
        } else if (body instanceof Alive) {
            if (electing) {
                host.stopTimer(ANSWER);
                startTimer(COORDINATOR, 2 * timeoutNanos);
            }
        } else {
            explain("ignored-message", "type", body.type(), "from", from);
        }
    }

    @Override
    public void timerFired(String timer, Host<ElectionMessage> host) {
        switch (timer) {
            case LEADER_SILENT -> suspectLeaderAndHoldElection("silent");
            case ANSWER -> becomeCoordinator();
            case COORDINATOR -> {
                electing = false;
                holdElection();
            }
            case HEARTBEAT -> {
                roster.ids().stream().filter(node -> !node.equals(self)).forEach(this::sendHeartbeat);
                startTimer(HEARTBEAT, heartbeatNanos);
            }
            default -> explain("ignored-timer", "timer", timer);
        }
    }

    @Override
    public void linkUp(NodeId peer, Host<ElectionMessage> host) {
        if (isLeader()) {
            sendHeartbeat(peer);
        }
    }

    @Override
    public void linkDown(NodeId peer, Host<ElectionMessage> host) {
        if (peer.equals(leader())) {
            suspectLeaderAndHoldElection("connection-closed");
        }
    }

    @Override
    public void asked(Ask ask, Host<ElectionMessage> host) {
        if (ask instanceof ElectionAsk.Learn news && roster.contains(news.peer().id())) {
            setRoster(roster.with(news.peer()));
        } else {
            super.asked(ask, host);
        }
    }

    @Override
    protected void saveOrRestoreFields(StateFields state) {
        Roster members = state.value("roster", roster, Roster::toValue, Roster::fromValue);
        if (!state.saving()) {
            setRoster(members);
        }
        electing = state.flag("electing", electing);
        hasHeldElection = state.flag("tookPart", hasHeldElection);
        round = state.number("round", round);
    }
}
