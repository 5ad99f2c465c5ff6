import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;

/** One node that finds the leader by heartbeats. README.md says what it must do. */
public final class Partition extends AlgorithmKernel<Partition.Heartbeat> {
    /** "I am here." */
    public record Heartbeat() {}

    // Your state goes here, and into saveMore() and restoreMore().
    private boolean listened;

    public Partition(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        // Send a heartbeat to every other node, and start a timer for the next one.
    }

    @Override
    public void received(NodeId from, Heartbeat message, Host<Heartbeat> host) {
        // host.now() is the time, in nanoseconds.
    }

    @Override
    public void timerFired(String timer, Host<Heartbeat> host) {
        // Whom have you heard within setting.timeoutNanos()?
    }

    @Override
    protected Value.Rec saveMore() {
        // Save a map as a record with a field for each node. Read it with state.rec(name), has(field) and num(field).
        return Value.rec("partition").with("listened", listened);
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        listened = state.flag("listened");
    }
}
