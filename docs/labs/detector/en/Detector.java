import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;

/** One node that finds out who has crashed. README.md says what it must do. */
public final class Detector extends AlgorithmKernel<Detector.Heartbeat> {
    /** "I am here." */
    public record Heartbeat() {}

    // Your state goes here, and into saveMore() and restoreMore().
    private long beats;

    public Detector(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        // Send a heartbeat to every other node, and start a timer for the next one.
    }

    @Override
    public void received(NodeId from, Heartbeat message, Host<Heartbeat> host) {
        // Was this node suspected? host.publish(new ElectionNotice.Trusted(from))
    }

    @Override
    public void timerFired(String timer, Host<Heartbeat> host) {
        // Who has been silent for too long? host.publish(new ElectionNotice.Suspected(node, "silent"))
    }

    @Override
    protected Value.Rec saveMore() {
        // Save a map as a record with a field for each node. Read it with state.rec(name), has(field) and num(field).
        return Value.rec("detector").with("beats", beats);
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        beats = state.num("beats");
    }
}
