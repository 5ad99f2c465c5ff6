package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.core.Program;
import dev.regente.sim.scenario.Scenario;
import java.util.List;

/**
 * The name that {@link ClassicElectionProgram} had in release 0.5.
 *
 * @deprecated use {@link ClassicElectionProgram}
 */
@Deprecated
public final class ClassicProgram implements Program {
    private final ClassicElectionProgram program;

    /** @deprecated use {@link ClassicElectionProgram.Maker} */
    @Deprecated
    @FunctionalInterface
    public interface Maker {
        /** See {@link ClassicElectionProgram.Maker#createKernel}. */
        Kernel<ElectionMessage> make(NodeId node, boolean first);
    }

    /** Creates the program. */
    public ClassicProgram(Scenario.Cluster cluster, boolean connected, Maker kernels) {
        program = new ClassicElectionProgram(cluster, connected, kernels::make);
    }

    @Override
    public List<Part<?>> parts(NodeId node) {
        return program.parts(node);
    }

    @Override
    public List<NodeId> connections(NodeId node, List<NodeId> all) {
        return program.connections(node, all);
    }

    @Override
    public boolean hasTextbookTiming() {
        return program.hasTextbookTiming();
    }

    @Override
    public String messageType(String part, Object message) {
        return program.messageType(part, message);
    }
}
