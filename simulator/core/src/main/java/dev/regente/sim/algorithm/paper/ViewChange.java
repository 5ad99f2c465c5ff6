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
 * the log. Each view has a fixed leader: nodes take turns in the order of configuration, and the first leads view 1. A
 * node that receives nothing from the leader changes to the next view and tells all others (STARTVIEWCHANGE). A node
 * that receives this from f = floor((n-1)/2) others tells the leader of the new view (DOVIEWCHANGE). With f+1 of these,
 * including its own, that node leads (STARTVIEW).
 *
 * <p>The number of the view is durable before it is sent, whereas the paper relies on its recovery protocol instead. A
 * node that restarts changes to the next view, so that no node becomes the leader twice in one view. Messages after a
 * crash of the leader, if all others take part: (n-1)^2 + 2n-3.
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

    /** A message of a view. */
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
    private boolean spoken; // whether STARTVIEWCHANGE was sent for this view
    private boolean told; // whether DOVIEWCHANGE was sent to the leader of this view
    private long ticket;
    private final TreeSet<NodeId> changing = new TreeSet<>(); // senders of STARTVIEWCHANGE for this view
    private final TreeSet<NodeId> ready = new TreeSet<>(); // senders of DOVIEWCHANGE for this view

    /** Creates the kernel of a node with this setting. */
    public ViewChange(Setting setting) {
        super(setting, "view-change");
        others = setting.others();
        f = (setting.size() - 1) / 2;
    }

    private NodeId leaderOf(long number) {
        return setting.nodes().get((int) Math.floorMod(number - 1, (long) setting.size()));
    }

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
            changeTo(view + 1);
        } else {
            enterView();
        }
    }

    /** Begins normal operation in the current view. */
    private void enterView() {
        normal = true;
        if (leaderOf(view).equals(self)) {
            host.stopTimer(SILENT);
            lead(view);
            scheduleHeartbeat();
        } else {
            follow(leaderOf(view));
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

    private void changeTo(long to) {
        view = to;
        normal = false;
        spoken = false;
        told = false;
        changing.clear();
        ready.clear();
        follow(null);
        host.stopTimer(HEARTBEAT);
        ticket = host.persist(STORE, Value.of(view));
        startSilenceTimer();
    }

    @Override
    public void durable(long written, Host<Message> current) {
        if (written == ticket && !normal && !spoken) {
            spoken = true;
            toOthers(Kind.STARTVIEWCHANGE);
            countMessages();
        }
    }

    private void toOthers(Kind kind) {
        others.forEach(node -> host.send(node, new Message(kind, view)));
    }

    private void countMessages() {
        if (normal || !spoken) {
            return;
        }
        if (!told && changing.size() >= f) {
            told = true;
            if (leaderOf(view).equals(self)) {
                ready.add(self);
            } else {
                host.send(leaderOf(view), new Message(Kind.DOVIEWCHANGE, view));
            }
        }
        if (ready.contains(self) && ready.size() > f) {
            enterView();
            toOthers(Kind.STARTVIEW);
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.view() < view) {
            ignored("message", message);
            return;
        }
        if (message.view() > view) {
            changeTo(message.view());
        }
        switch (message.kind()) {
            case STARTVIEWCHANGE -> {
                changing.add(from);
                countMessages();
            }
            case DOVIEWCHANGE -> {
                ready.add(from);
                countMessages();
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
            changeTo(view + 1);
        } else {
            toOthers(Kind.HEARTBEAT);
            scheduleHeartbeat();
        }
    }

    @Override
    protected void fields(StateFields state) {
        view = state.number("view", view);
        normal = state.flag("normal", normal);
        spoken = state.flag("spoken", spoken);
        told = state.flag("told", told);
        ticket = state.number("ticket", ticket);
        state.nodes("changing", changing);
        state.nodes("ready", ready);
    }
}
