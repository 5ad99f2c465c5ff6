package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.Rule;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.sim.core.Program;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A simulated program in which each node runs the election library's {@linkplain Kernel kernel}.
 *
 * @param settings the settings of each node
 * @param removed the protocol rules that all nodes disable, to demonstrate why the rules are needed; empty for the real
 *     protocol
 * @param nomination the algorithm that chooses which node asks for votes, such as Bully or Ring
 */
public record ElectionProgram(
        Function<NodeId, ElectionSettings> settings, Set<Rule> removed, NominationAlgorithm nomination)
        implements Program {

    /** The name of the election's kernel on each node. */
    public static final String PART = "election";

    /** Returns a copy in which the election waits for the application's consent before each leadership transfer. */
    public ElectionProgram withConsentBeforeTransfer() {
        return new ElectionProgram(node -> settings.apply(node).withTransferConsent(true), removed, nomination);
    }

    /** Creates the kernel that the given node runs. */
    @Override
    public List<Part<?>> parts(NodeId node) {
        ElectionSettings own = settings.apply(node);
        return List.of(
                own.safety() == SafetyLevel.CLASSIC
                        ? new Part<>(PART, nomination.createClassicKernel(own, null, Scenario.Starters.AS_IT_COMES, 0))
                        : new Part<>(PART, new ElectionKernel(own, nomination.nominatorFactory(), removed)));
    }

    /** The library's kernel keeps several entries for each peer. */
    @Override
    public boolean hasLargeState(NodeId node) {
        return settings.apply(node).safety() != SafetyLevel.CLASSIC;
    }

    @Override
    public boolean keepsOnlyLast(String part, String store) {
        return store.equals(TermRecord.STORE);
    }

    @Override
    public String messageType(String part, Object message) {
        return ((ElectionMessage) message).body().type();
    }
}
