package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Bully as published: H. Garcia-Molina, <i>Elections in a Distributed Computing System</i>, IEEE Transactions on
 * Computers C-31(1), 1982. A node that finds no running node with a higher id halts all lower nodes (HALT), then
 * declares itself coordinator (NEWCOORDINATOR), then tells them to resume work (READY). So no node works under the old
 * coordinator while the new one is announced. A node that does get an answer from a higher node does nothing more.
 *
 * <p>The paper describes the algorithm with remote procedure calls. Here a call is one message, and its answer is a
 * second message. In each step of the algorithm, a node calls one procedure on several nodes at the same time. Only the
 * higher nodes are called one after the other, in ascending order.
 *
 * <p>The algorithm assumes FIFO links, no message loss and no pauses. It also assumes that a running node answers a
 * call within the timeout, so a silent node counts as crashed. The paper's procedures Check and Timeout, which detect
 * failures, run only if heartbeats are enabled; their messages do not count as election messages.
 */
public final class Bully1982 extends AlgorithmKernel<Bully1982.Message> {
    private static final String CALL = "CALL";
    private static final String WATCH = "WATCH";
    private static final String CHECK = "CHECK";

    /** The remote procedures. */
    public enum Procedure {
        AREYOUTHERE(CountedMessage.Purpose.ELECTION),
        HALT(CountedMessage.Purpose.ELECTION),
        NEWCOORDINATOR(CountedMessage.Purpose.ANNOUNCE),
        READY(CountedMessage.Purpose.ANNOUNCE),
        AREYOUNORMAL(CountedMessage.Purpose.LIVENESS),
        /** An AREYOUTHERE call that the paper's procedure Timeout sends to a coordinator that has been silent. */
        PROBE(CountedMessage.Purpose.LIVENESS);

        private final CountedMessage.Purpose purpose;

        Procedure(CountedMessage.Purpose purpose) {
            this.purpose = purpose;
        }
    }

    /**
     * A call or its answer.
     *
     * @param number the number of the step to which the call belongs; the answer repeats it
     * @param yes whether the answer is positive
     */
    public record Message(Procedure procedure, long number, boolean answer, boolean yes) implements CountedMessage {
        @Override
        public String type() {
            return answer ? procedure + "-REPLY" : procedure.name();
        }

        @Override
        public Purpose purpose() {
            return procedure.purpose;
        }
    }

    private enum Status {
        ELECTION,
        REORGANIZATION,
        NORMAL
    }

    private final List<NodeId> higher;
    private final List<NodeId> lower;
    private Status status = Status.NORMAL;
    private NodeId coordinator;
    private NodeId halter; // the last node that sent HALT to this node
    private final TreeSet<NodeId> up = new TreeSet<>(); // the nodes that answered HALT

    private Procedure step; // the procedure that this node is calling, or null
    private long number;
    private int cursor; // the index of the higher node to call
    private final TreeSet<NodeId> unanswered = new TreeSet<>();

    /** Creates the state machine of the node that {@code setting} describes. */
    public Bully1982(Setting setting) {
        super(setting, "bully-1982");
        coordinator = setting.initialLeader();
        higher = setting.higher();
        lower = new ArrayList<>(setting.lower());
        lower.sort(Comparator.reverseOrder());
    }

    @Override
    protected void begin() {
        if (setting.starts() || setting.restarted()) {
            startElection();
        } else if (self.equals(coordinator)) {
            scheduleCheckOfOtherNodes();
        }
        restartCoordinatorTimeout();
    }

    private void startElection() {
        cursor = 0;
        callNextHigherNode();
    }

    private void callNextHigherNode() {
        if (cursor < higher.size()) {
            callProcedure(Procedure.AREYOUTHERE, List.of(higher.get(cursor)));
        } else {
            status = Status.ELECTION;
            halter = self;
            follow(null);
            up.clear();
            callProcedure(Procedure.HALT, lower);
        }
    }

    private void callProcedure(Procedure procedure, Iterable<NodeId> nodes) {
        step = procedure;
        number++;
        unanswered.clear();
        for (NodeId node : nodes) {
            unanswered.add(node);
            host.send(node, new Message(procedure, number, false, false));
        }
        if (unanswered.isEmpty()) {
            onStepCompleted();
        } else {
            host.startTimer(CALL, setting.timeoutNanos(), setting.timeoutNanos());
        }
    }

    private void endStep() {
        step = null;
        unanswered.clear();
        host.stopTimer(CALL);
    }

    /** Called when every call of the current step was answered or has timed out. */
    private void onStepCompleted() {
        Procedure done = step;
        endStep();
        switch (done) {
            case HALT -> {
                coordinator = self;
                status = Status.REORGANIZATION;
                callProcedure(Procedure.NEWCOORDINATOR, List.copyOf(up));
            }
            case NEWCOORDINATOR -> callProcedure(Procedure.READY, List.copyOf(up));
            case READY -> {
                status = Status.NORMAL;
                lead();
                scheduleCheckOfOtherNodes();
            }
            default -> restartCoordinatorTimeout(); // a higher node or the coordinator is alive
        }
    }

    private void onCallTimedOut() {
        switch (step) {
            case AREYOUTHERE -> {
                cursor++;
                callNextHigherNode();
            }
            case HALT, AREYOUNORMAL -> onStepCompleted();
            default -> startElection(); // a member of the group or the coordinator did not answer, so it has crashed
        }
    }

    private void onAnswerReceived(NodeId from, Message answer) {
        if (answer.procedure() != step || answer.number() != number || !unanswered.contains(from)) {
            ignored("message", answer);
            return;
        }
        unanswered.remove(from);
        if (step == Procedure.HALT) {
            up.add(from);
        }
        if (step == Procedure.AREYOUNORMAL && !answer.yes()) {
            endStep();
            startElection();
        } else if (unanswered.isEmpty()) {
            onStepCompleted();
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.answer()) {
            onAnswerReceived(from, message);
            return;
        }
        boolean yes = true;
        switch (message.procedure()) {
            case HALT -> {
                endStep();
                status = Status.ELECTION;
                halter = from;
                follow(null);
                restartCoordinatorTimeout();
            }
            case NEWCOORDINATOR -> {
                if (from.equals(halter) && status == Status.ELECTION) {
                    coordinator = from;
                    status = Status.REORGANIZATION;
                }
            }
            case READY -> {
                if (from.equals(coordinator) && status == Status.REORGANIZATION) {
                    status = Status.NORMAL;
                    follow(from);
                    restartCoordinatorTimeout();
                }
            }
            case AREYOUNORMAL -> {
                yes = status == Status.NORMAL;
                if (from.equals(coordinator)) {
                    restartCoordinatorTimeout();
                }
            }
            default -> {
                // the answer itself shows that this node is alive
            }
        }
        host.send(from, new Message(message.procedure(), message.number(), true, yes));
    }

    private void restartCoordinatorTimeout() {
        if (setting.heartbeatNanos() > 0 && !self.equals(leader())) {
            // Wait longer during an election, because the node that runs it may first have to wait for its calls to
            // crashed nodes to time out.
            long wait = status == Status.NORMAL && coordinator != null ? 1 : 3;
            host.startTimer(WATCH, wait * setting.timeoutNanos(), wait * setting.timeoutNanos());
        }
    }

    private void scheduleCheckOfOtherNodes() {
        if (setting.heartbeatNanos() > 0) {
            host.stopTimer(WATCH);
            host.startTimer(CHECK, setting.heartbeatNanos(), setting.heartbeatNanos());
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        switch (timer) {
            case CALL -> onCallTimedOut();
            case WATCH -> {
                boolean electing = step != null && step != Procedure.PROBE;
                if (electing) {
                    restartCoordinatorTimeout();
                } else if (status == Status.ELECTION || coordinator == null || coordinator.equals(self)) {
                    startElection();
                } else {
                    callProcedure(Procedure.PROBE, List.of(coordinator));
                }
            }
            case CHECK -> {
                if (self.equals(leader())) {
                    scheduleCheckOfOtherNodes();
                    if (step == null) {
                        List<NodeId> others = new ArrayList<>(lower);
                        others.addAll(higher);
                        callProcedure(Procedure.AREYOUNORMAL, others);
                    }
                }
            }
            default -> ignored("timer", timer);
        }
    }

    @Override
    protected void fields(StateFields state) {
        status = state.constant("status", status);
        coordinator = state.node("coordinator", coordinator);
        halter = state.node("halter", halter);
        state.nodes("up", up);
        String called = state.text("step", step == null ? "" : step.name());
        step = called.isEmpty() ? null : Procedure.valueOf(called);
        number = state.number("number", number);
        cursor = state.integer("cursor", cursor);
        state.nodes("unanswered", unanswered);
    }
}
