import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/** The reference solution. */
public final class Ring extends AlgorithmKernel<Ring.Message> {
    public sealed interface Message {}

    public record Election(long number, List<NodeId> ids) implements Message {}

    public record Coordinator(long number, NodeId winner, List<NodeId> ids) implements Message {}

    public record Ack(long number) implements Message {}

    /** A message that waits for its acknowledgement. Only an announcement has a winner. */
    private record Waiting(long number, NodeId winner, List<NodeId> ids, int distance) {}

    private long lastNumber;
    private final TreeMap<Long, Waiting> waiting = new TreeMap<>();

    public Ring(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        if (setting.starts() || setting.restarted()) {
            handle(null, List.of());
        }
    }

    private void handle(NodeId winner, List<NodeId> ids) {
        if (!ids.contains(self)) {
            if (winner != null) {
                decide(winner.number());
            }
            List<NodeId> longer = new ArrayList<>(ids);
            longer.add(self);
            pass(winner, longer, 1);
        } else if (winner == null) {
            handle(Collections.max(ids), List.of());
        }
    }

    private void pass(NodeId winner, List<NodeId> ids, int distance) {
        NodeId next = setting.ahead(distance);
        if (next.equals(self)) {
            handle(winner, ids);
            return;
        }
        lastNumber++;
        waiting.put(lastNumber, new Waiting(lastNumber, winner, ids, distance));
        host.send(next, winner == null ? new Election(lastNumber, ids) : new Coordinator(lastNumber, winner, ids));
        host.startTimer(Long.toString(lastNumber), setting.timeoutNanos(), setting.timeoutNanos());
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message instanceof Election election) {
            host.send(from, new Ack(election.number()));
            handle(null, election.ids());
        } else if (message instanceof Coordinator coordinator) {
            host.send(from, new Ack(coordinator.number()));
            handle(coordinator.winner(), coordinator.ids());
        } else if (message instanceof Ack ack) {
            waiting.remove(ack.number());
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        Waiting silent = waiting.remove(Long.valueOf(timer));
        if (silent != null) {
            pass(silent.winner(), silent.ids(), silent.distance() + 1);
        }
    }

    @Override
    public void linkDown(NodeId peer, Host<Message> current) {
        if (peer.equals(leader())) {
            follow(null);
            handle(null, List.of());
        }
    }

    @Override
    protected void fields(StateFields state) {
        lastNumber = state.number("lastNumber", lastNumber);
        state.values(
                "waiting",
                waiting,
                each -> Value.rec("waiting")
                        .with("number", each.number())
                        .with("winner", each.winner())
                        .with("ids", Value.nodes(each.ids()))
                        .with("distance", each.distance()),
                saved -> new Waiting(
                        saved.num("number"), saved.node("winner"), saved.nodes("ids"), saved.integer("distance")),
                Waiting::number);
    }
}
