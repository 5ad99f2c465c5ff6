package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.TreeSet;

/**
 * The Invitation algorithm: H. Garcia-Molina, <i>Elections in a Distributed Computing System</i>, IEEE Transactions on
 * Computers C-31(1), 1982, for systems with late messages and network partitions. Nodes form groups, each with a
 * coordinator; at first each node is the coordinator of its own group. A coordinator looks for other coordinators and
 * invites them and their members into a new group. The coordinator with the highest id invites first.
 *
 * <p>The algorithm guarantees one coordinator for each group, not one for all nodes: each side of a partition has its
 * own coordinator. A group is identified by the node that created it, together with a counter that this node stores on
 * disk. Every message about a group carries both values.
 *
 * <p>The nodes that start the election look for other coordinators once, at the start. If heartbeats are enabled, all
 * coordinators do so in every heartbeat period, and members ask whether their coordinator is still there.
 */
public final class Invitation extends AlgorithmKernel<Invitation.Message> {
    private static final String STORE = "counter";
    private static final String CHECK = "CHECK";
    private static final String ANSWERS = "ANSWERS";
    private static final String MERGE = "MERGE";
    private static final String ACCEPTS = "ACCEPTS";
    private static final String READIES = "READIES";
    private static final String LEFT_ALONE = "LEFT-ALONE";

    /** The kinds of messages. */
    public enum Kind {
        AREYOUCOORDINATOR(CountedMessage.Purpose.LIVENESS),
        COORDINATOR_YES(CountedMessage.Purpose.LIVENESS),
        AREYOUTHERE(CountedMessage.Purpose.LIVENESS),
        THERE_YES(CountedMessage.Purpose.LIVENESS),
        THERE_NO(CountedMessage.Purpose.LIVENESS),
        INVITATION(CountedMessage.Purpose.ELECTION),
        ACCEPT(CountedMessage.Purpose.ELECTION),
        READY(CountedMessage.Purpose.ANNOUNCE),
        READY_OK(CountedMessage.Purpose.ANNOUNCE);

        private final CountedMessage.Purpose purpose;

        Kind(CountedMessage.Purpose purpose) {
            this.purpose = purpose;
        }
    }

    /**
     * A message of the Invitation algorithm. Together, {@code node} and {@code counter} identify a group.
     *
     * @param node the node that created the group
     * @param counter that node's counter when it created the group; for AREYOUCOORDINATOR and its answer, the sequence
     *     number of the query
     */
    public record Message(Kind kind, NodeId node, long counter) implements CountedMessage {
        @Override
        public String type() {
            return kind.name().replace('_', '-');
        }

        @Override
        public Purpose purpose() {
            return kind.purpose;
        }
    }

    private enum Status {
        ELECTION,
        REORGANIZATION,
        NORMAL
    }

    private Status status = Status.ELECTION;
    private long counter;
    private NodeId groupNode;
    private long groupCounter;
    private NodeId coordinator;
    private boolean merging; // whether the new group is to include others
    private boolean looking; // whether this node looks for coordinators or waits to merge
    private boolean looked; // whether this node has ever looked for coordinators
    private long questions;
    private final TreeSet<NodeId> members = new TreeSet<>();
    private final TreeSet<NodeId> found = new TreeSet<>(); // other coordinators
    private final TreeSet<NodeId> invited = new TreeSet<>();
    private final TreeSet<NodeId> unready = new TreeSet<>(); // members that have not answered READY

    /** Creates the state machine of the node that {@code setting} describes. */
    public Invitation(Setting setting) {
        super(setting, "invitation");
    }

    @Override
    public void started(Restored restored, long identity, Host<Message> current) {
        counter = restored.last(STORE).map(value -> ((Value.Num) value).value()).orElse(0L);
        super.started(restored, identity, current);
    }

    @Override
    protected void begin() {
        if (setting.initialLeader() == null) {
            formOwnGroup();
        } else {
            joinInitialGroup(setting.initialLeader());
        }
        if (setting.heartbeatNanos() > 0) {
            host.startTimer(CHECK, 1, setting.heartbeatNanos());
        }
    }

    /** Puts this node into the group that exists at time 0, which contains all nodes and is led by {@code leader}. */
    private void joinInitialGroup(NodeId leader) {
        status = Status.NORMAL;
        groupNode = leader;
        groupCounter = 1;
        coordinator = leader;
        if (self.equals(leader)) {
            counter = 1;
            host.persist(STORE, Value.of(counter));
            members.addAll(setting.others());
        } else {
            restartCoordinatorTimeout();
        }
    }

    /**
     * Forms a group of this node alone (the procedure Recovery in the paper). The group gets a new counter value, so
     * that it cannot be confused with an earlier group.
     */
    private void formOwnGroup() {
        startNewGroup(false);
        follow(null);
        members.clear();
        invited.clear();
    }

    private void startNewGroup(boolean toMerge) {
        status = Status.ELECTION;
        merging = toMerge;
        looking = false;
        counter++;
        host.stopTimer(MERGE);
        host.stopTimer(ANSWERS);
        host.stopTimer(ACCEPTS);
        host.stopTimer(READIES);
        host.stopTimer(LEFT_ALONE);
        host.persist(STORE, Value.of(counter));
    }

    /**
     * Called when a write has reached the disk. Once the counter of a new group is stored, this node either leads that
     * group alone or, in a merge, sends the invitations.
     */
    @Override
    public void durable(long ticket, Host<Message> current) {
        if (status != Status.ELECTION || hasFormedGroup()) {
            return;
        }
        groupNode = self;
        groupCounter = counter;
        coordinator = self;
        if (!merging) {
            status = Status.NORMAL;
            lead();
            if (setting.starts() && !looked) {
                startCoordinatorSearch();
            }
            return;
        }
        follow(null);
        members.clear();
        invited.forEach(node -> host.send(node, new Message(Kind.INVITATION, self, counter)));
        host.startTimer(ACCEPTS, 2 * setting.timeoutNanos(), 2 * setting.timeoutNanos());
    }

    /**
     * Returns whether this node has already formed its newest group, in which case a completed write needs no action.
     */
    private boolean hasFormedGroup() {
        return self.equals(groupNode) && groupCounter == counter;
    }

    private boolean isActiveCoordinator() {
        return status == Status.NORMAL && self.equals(coordinator);
    }

    /** Asks all nodes whether they are coordinators. */
    private void startCoordinatorSearch() {
        looked = true;
        looking = true;
        questions++;
        found.clear();
        setting.others().forEach(node -> host.send(node, new Message(Kind.AREYOUCOORDINATOR, self, questions)));
        host.startTimer(ANSWERS, setting.timeoutNanos(), setting.timeoutNanos());
    }

    /**
     * Schedules a merge with the coordinators that were found. The lower this node's id is compared with the highest of
     * those coordinators, the longer it waits, so that the highest coordinator invites first.
     */
    private void scheduleMerge() {
        looking = false;
        if (!isActiveCoordinator() || found.isEmpty()) {
            return;
        }
        long above = 0;
        NodeId highest = found.last();
        for (NodeId node : setting.nodes()) {
            if (node.compareTo(self) > 0 && node.compareTo(highest) <= 0) {
                above++;
            }
        }
        looking = true;
        long wait = above * 4 * setting.timeoutNanos();
        host.startTimer(MERGE, wait, wait);
    }

    private void mergeGroups() {
        looking = false;
        if (!isActiveCoordinator()) {
            return;
        }
        TreeSet<NodeId> guests = new TreeSet<>(found);
        guests.addAll(members);
        startNewGroup(true);
        invited.clear();
        invited.addAll(guests);
    }

    private void sendReadyToMembers() {
        status = Status.REORGANIZATION;
        unready.clear();
        unready.addAll(members);
        members.forEach(node -> host.send(node, new Message(Kind.READY, groupNode, groupCounter)));
        if (unready.isEmpty()) {
            completeGroup();
        } else {
            host.startTimer(READIES, setting.timeoutNanos(), setting.timeoutNanos());
        }
    }

    private void completeGroup() {
        host.stopTimer(READIES);
        status = Status.NORMAL;
        lead();
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        boolean sameGroup = message.node().equals(groupNode) && message.counter() == groupCounter;
        switch (message.kind()) {
            case AREYOUCOORDINATOR -> {
                if (isActiveCoordinator()) {
                    host.send(from, new Message(Kind.COORDINATOR_YES, self, message.counter()));
                }
            }
            case COORDINATOR_YES -> {
                if (looking && message.counter() == questions) {
                    found.add(from);
                }
            }
            case INVITATION -> onInvitationReceived(message);
            case ACCEPT -> {
                if (sameGroup && status == Status.ELECTION) {
                    members.add(from);
                }
            }
            case READY -> {
                if (sameGroup && !self.equals(coordinator)) {
                    if (status == Status.REORGANIZATION) {
                        status = Status.NORMAL;
                        follow(coordinator);
                        restartCoordinatorTimeout();
                    }
                    host.send(from, new Message(Kind.READY_OK, groupNode, groupCounter));
                }
            }
            case READY_OK -> {
                if (sameGroup && unready.contains(from)) {
                    unready.remove(from);
                    if (unready.isEmpty() && status == Status.REORGANIZATION) {
                        completeGroup();
                    }
                }
            }
            case AREYOUTHERE -> {
                boolean mine = sameGroup && self.equals(coordinator) && members.contains(from);
                host.send(from, new Message(mine ? Kind.THERE_YES : Kind.THERE_NO, message.node(), message.counter()));
            }
            case THERE_YES -> {
                if (sameGroup && from.equals(coordinator)) {
                    restartCoordinatorTimeout();
                }
            }
            case THERE_NO -> {
                if (sameGroup && from.equals(coordinator) && status == Status.NORMAL) {
                    formOwnGroup();
                }
            }
        }
    }

    private void onInvitationReceived(Message invitation) {
        // A coordinator forwards a late invitation to its members, and its sender may have become one of them.
        if (status != Status.NORMAL || self.equals(invitation.node())) {
            ignored("message", invitation);
            return;
        }
        if (self.equals(coordinator)) {
            members.forEach(node -> host.send(node, invitation));
        }
        host.stopTimer(MERGE);
        looking = false;
        coordinator = invitation.node();
        groupNode = invitation.node();
        groupCounter = invitation.counter();
        members.clear();
        status = Status.REORGANIZATION;
        follow(null);
        host.send(coordinator, new Message(Kind.ACCEPT, groupNode, groupCounter));
        host.startTimer(LEFT_ALONE, 4 * setting.timeoutNanos(), 4 * setting.timeoutNanos());
    }

    /**
     * Restarts the timeout after which a member that has heard nothing from its coordinator forms a group of its own.
     * The timeout runs only if heartbeats are enabled.
     */
    private void restartCoordinatorTimeout() {
        host.stopTimer(LEFT_ALONE);
        if (setting.heartbeatNanos() > 0) {
            host.startTimer(LEFT_ALONE, setting.timeoutNanos(), setting.timeoutNanos());
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        switch (timer) {
            case CHECK -> {
                host.startTimer(CHECK, setting.heartbeatNanos(), setting.heartbeatNanos());
                if (isActiveCoordinator() && !looking) {
                    startCoordinatorSearch();
                } else if (status == Status.NORMAL && !self.equals(coordinator)) {
                    host.send(coordinator, new Message(Kind.AREYOUTHERE, groupNode, groupCounter));
                }
            }
            case ANSWERS -> scheduleMerge();
            case MERGE -> mergeGroups();
            case ACCEPTS -> sendReadyToMembers();
            case READIES, LEFT_ALONE -> formOwnGroup();
            default -> ignored("timer", timer);
        }
    }

    @Override
    protected void fields(StateFields state) {
        status = state.constant("status", status);
        counter = state.number("counter", counter);
        groupNode = state.node("groupNode", groupNode);
        groupCounter = state.number("groupCounter", groupCounter);
        coordinator = state.node("coordinator", coordinator);
        merging = state.flag("merging", merging);
        looking = state.flag("looking", looking);
        looked = state.flag("looked", looked);
        questions = state.number("questions", questions);
        state.nodes("members", members);
        state.nodes("found", found);
        state.nodes("invited", invited);
        state.nodes("unready", unready);
    }
}
