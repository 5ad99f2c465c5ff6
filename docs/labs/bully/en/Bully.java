import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;

/** One node that elects with Bully. README.md says what it must do. */
public final class Bully extends AlgorithmKernel<Bully.Message> {
    /** What nodes say to each other. */
    public sealed interface Message {}

    public record Election() implements Message {}

    public record Answer() implements Message {}

    public record Coordinator() implements Message {}

    // Your state goes here, and into saveMore() and restoreMore().
    private boolean electing;

    public Bully(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        // After a crash, setting.restarted() is true.
        if (setting.starts()) {
            // Start an election: ask every node above this one.
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> host) {
        // What do you answer to an election, to an answer, to a coordinator?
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
    protected Value.Rec saveMore() {
        return Value.rec("bully").with("electing", electing);
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        electing = state.flag("electing");
    }
}
