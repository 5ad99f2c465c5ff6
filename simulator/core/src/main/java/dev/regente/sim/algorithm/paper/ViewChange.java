package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.TreeSet;

/**
 * The view change of B. Liskov and J. Cowling, <i>Viewstamped Replication Revisited</i>, MIT-CSAIL-TR-2012-021, without
 * the log. A view is a numbered period with a fixed leader, like a term. The n nodes lead the views in turn, in the
 * order in which they are configured, and the first node leads view 1.
 *
 * <p>A node that receives nothing from the leader changes to the next view and tells all others (STARTVIEWCHANGE). A
 * node that receives STARTVIEWCHANGE from f = floor((n-1)/2) others tells the leader of the new view (DOVIEWCHANGE).
 * When the new leader has f+1 DOVIEWCHANGE messages, including its own, it starts to lead (STARTVIEW). After a crash of
 * the leader, the view change takes (n-1)^2 + 2n-3 messages if all other nodes take part.
 *
 * <p>Unlike in the paper, which relies on a recovery protocol, a node writes a view number to disk before it sends that
 * number. A node that restarts changes to the next view, so that no node becomes the leader twice in one view.
 */
public final class ViewChange extends AlgorithmKernel<ViewChange.Message> {
    private static final String STORE = "view";
    private static final String SILENT = "SILENT";
    private static final String HEARTBEAT = "HEARTBEAT";

    /** The kinds of messages. */
    public enum Kind {
        STARTVIEWCHANGE,
        DOVIEWCHANGE,
        STARTVIEW,
        HEARTBEAT
    }

    /** A message of the protocol, with the number of the view that it belongs to. */
    public record Message(Kind kind, long view) implements CountedMessage {
        @Override
        public String type() {
            return kind.name();
        }

        @Override
        public Purpose purpose() {
            return switch (kind) {
                case STARTVIEW -> Purpose.ANNOUNCE;
                case HEARTBEAT -> Purpose.LIVENESS;
                default -> Purpose.ELECTION;
            };
        }
    }

    private final List<NodeId> others;
    private final int f;
    private long view = 1;
    private boolean normal = true;
    private boolean sentStartViewChange;
    private boolean sentDoViewChange;
    private long ticket;
    private final TreeSet<NodeId> changing = new TreeSet<>(); // senders of STARTVIEWCHANGE for this view
    private final TreeSet<NodeId> ready = new TreeSet<>(); // senders of DOVIEWCHANGE for this view

    /** Creates the state machine of the node that {@code setting} describes. */
    public ViewChange(Setting setting) {
        super(setting, "view-change");
        others = setting.others();
        f = (setting.size() - 1) / 2;
    }

    private NodeId findLeaderOfView(long number) {
        return setting.nodes().get((int) Math.floorMod(number - 1, (long) setting.size()));
    }

    /** Returns the number of the current view, because each view is one attempt to choose a leader. */
    @Override
    public long phases() {
        return view;
    }

    @Override
    public void started(Restored restored, long identity, Host<Message> current) {
        restored.last(STORE).ifPresent(value -> view = ((Value.Num) value).value());
        if (setting.initialLeader() != null) {
            view = initialTerm();
        }
        super.started(restored, identity, current);
    }

    @Override
    protected long initialTerm() {
        return 1L + setting.nodes().indexOf(setting.initialLeader());
    }

    @Override
    protected void begin() {
        if (setting.restarted() || setting.starts()) {
            startViewChange(view + 1);
        } else {
            enterView();
        }
    }

    /** Begins normal operation in the current view. */
    private void enterView() {
        normal = true;
        if (findLeaderOfView(view).equals(self)) {
            host.stopTimer(SILENT);
            lead(view);
            scheduleHeartbeat();
        } else {
            follow(findLeaderOfView(view));
            startSilenceTimer();
        }
    }

    private void scheduleHeartbeat() {
        if (setting.heartbeatNanos() > 0) {
            host.startTimer(HEARTBEAT, setting.heartbeatNanos(), setting.heartbeatNanos());
        }
    }

    private void startSilenceTimer() {
        if (setting.heartbeatNanos() > 0) {
            host.startTimer(SILENT, setting.timeoutNanos(), 2 * setting.timeoutNanos());
        }
    }

    private void startViewChange(long to) {
        view = to;
        normal = false;
        sentStartViewChange = false;
        sentDoViewChange = false;
        changing.clear();
        ready.clear();
        follow(null);
        host.stopTimer(HEARTBEAT);
        ticket = host.persist(STORE, Value.of(view));
        startSilenceTimer();
    }

    /** Broadcasts STARTVIEWCHANGE once the new view number has been written to disk. */
    @Override
    public void durable(long written, Host<Message> current) {
        if (written == ticket && !normal && !sentStartViewChange) {
            sentStartViewChange = true;
            broadcast(Kind.STARTVIEWCHANGE);
            advanceViewChange();
        }
    }

    private void broadcast(Kind kind) {
        others.forEach(node -> host.send(node, new Message(kind, view)));
    }

    private void advanceViewChange() {
        if (normal || !sentStartViewChange) {
            return;
        }
        if (!sentDoViewChange && changing.size() >= f) {
            sentDoViewChange = true;
            if (findLeaderOfView(view).equals(self)) {
                ready.add(self);
            } else {
                host.send(findLeaderOfView(view), new Message(Kind.DOVIEWCHANGE, view));
            }
        }
        if (ready.contains(self) && ready.size() > f) {
            enterView();
            broadcast(Kind.STARTVIEW);
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.view() < view) {
            ignored("message", message);
            return;
        }
        if (message.view() > view) {
            startViewChange(message.view());
        }
        switch (message.kind()) {
            case STARTVIEWCHANGE -> {
                changing.add(from);
                advanceViewChange();
            }
            case DOVIEWCHANGE -> {
                ready.add(from);
                advanceViewChange();
            }
            default -> {
                if (normal) {
                    startSilenceTimer();
                } else {
                    enterView();
                }
            }
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        if (timer.equals(SILENT)) {
            startViewChange(view + 1);
        } else {
            broadcast(Kind.HEARTBEAT);
            scheduleHeartbeat();
        }
    }

    @Override
    protected void fields(StateFields state) {
        view = state.number("view", view);
        normal = state.flag("normal", normal);
        sentStartViewChange = state.flag("spoken", sentStartViewChange);
        sentDoViewChange = state.flag("told", sentDoViewChange);
        ticket = state.number("ticket", ticket);
        state.nodes("changing", changing);
        state.nodes("ready", ready);
    }
}
