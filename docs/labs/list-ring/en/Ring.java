import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;

/** One node of a ring. README.md says what it must do. */
public final class Ring extends AlgorithmKernel<Ring.Message> {
    /** What nodes say to each other. */
    public sealed interface Message {}

    // The sender numbers its messages, so that an Ack can say which one has arrived.
    public record Election(long number, List<NodeId> ids) implements Message {}

    // Its ids are the nodes that have been told the winner.
    public record Coordinator(long number, NodeId winner, List<NodeId> ids) implements Message {}

    public record Ack(long number) implements Message {}

    // Your state goes here, and into fields().
    private long lastNumber;

    public Ring(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        // After a crash, setting.restarted() is true.
        if (setting.starts()) {
            // Start an election: setting.ahead(1) is the next node, and setting.ahead(2) the one after it.
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> host) {
        // Acknowledge the message. Has it been here before?
        // decide(node.number()) calls lead() on that node, and follow(node) on any other.
    }

    @Override
    public void timerFired(String timer, Host<Message> host) {
        // A timer that you started with host.startTimer(name, atLeast, atMost).
    }

    @Override
    public void linkDown(NodeId peer, Host<Message> host) {
        // This node has crashed.
    }

    @Override
    protected void fields(StateFields state) {
        // A map: state.values(name, map, toValue, fromValue, keyOf), with Value.rec(name).with(field, value).
        // Read that record with num(field), integer(field), node(field) and nodes(field); Value.nodes(list) is a list.
        lastNumber = state.number("lastNumber", lastNumber);
    }
}
