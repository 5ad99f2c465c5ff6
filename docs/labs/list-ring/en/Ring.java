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

    public record Coordinator(long number, NodeId winner, List<NodeId> ids) implements Message {}

    public record Ack(long number) implements Message {}

    // Your state goes here, and into fields().
    private long lastNumber;

    public Ring(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        if (setting.starts()) {
            // Start an election: setting.ahead(1) is the next node, and setting.ahead(2) the one after it.
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> host) {
        // Acknowledge the message. Has it been here before?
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
        lastNumber = state.number("lastNumber", lastNumber);
    }
}
