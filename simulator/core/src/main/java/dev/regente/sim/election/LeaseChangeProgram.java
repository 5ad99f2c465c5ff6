package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.sim.core.Program;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The library's election during a rolling deployment: each node has another lease from its first restart on. */
final class LeaseChangeProgram implements Program {
    private final ElectionProgram before;
    private final ElectionProgram after;
    private final Set<NodeId> started = new HashSet<>();

    LeaseChangeProgram(ElectionProgram before, ElectionProgram after) {
        this.before = before;
        this.after = after;
    }

    LeaseChangeProgram withConsentBeforeTransfer() {
        return new LeaseChangeProgram(before.withConsentBeforeTransfer(), after.withConsentBeforeTransfer());
    }

    @Override
    public List<Part<?>> parts(NodeId node) {
        ElectionProgram program = started.add(node) ? before : after;
        ElectionSettings settings = program.settings().apply(node);
        return List.of(new Part<>(
                ElectionProgram.PART,
                new ElectionKernel(settings, program.nomination().nominatorFactory(), program.removed(), true)));
    }

    @Override
    public boolean keepsOnlyLast(String part, String store) {
        return before.keepsOnlyLast(part, store);
    }

    @Override
    public String messageType(String part, Object message) {
        return before.messageType(part, message);
    }
}
