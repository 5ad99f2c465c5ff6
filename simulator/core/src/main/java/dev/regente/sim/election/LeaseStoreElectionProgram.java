package dev.regente.sim.election;

import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.confirmation.LeaseRule;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.sim.core.Program;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A simulated program in which one node plays the lease store, and all other nodes are candidates that compete for its
 * lease. Each node runs one {@linkplain Kernel kernel}.
 *
 * @param settings the settings of each candidate
 * @param leaseStore the node that simulates the lease store
 * @param removed the protocol rules that all candidates disable, to demonstrate why the rules are needed; empty for the
 *     real protocol
 * @param nomination the algorithm that chooses which candidate tries to take the lease
 */
public record LeaseStoreElectionProgram(
        Function<NodeId, ElectionSettings> settings,
        NodeId leaseStore,
        Set<LeaseRule> removed,
        NominationAlgorithm nomination)
        implements Program {

    /** Creates the kernel that the given node runs: the lease store or a candidate. */
    @Override
    public List<Part<?>> parts(NodeId node) {
        return List.of(
                node.equals(leaseStore)
                        ? new Part<>(ElectionProgram.PART, new SimulatedLeaseStore(node))
                        : new Part<>(
                                ElectionProgram.PART,
                                new LeaseKernel(
                                        settings.apply(node), leaseStore, nomination.nominatorFactory(), removed)));
    }

    /**
     * Returns true only for the lease store. Candidates have no persistent state, so each process starts with an empty
     * disk and a new random identity.
     */
    @Override
    public boolean keepsDisk(NodeId node) {
        return node.equals(leaseStore);
    }

    @Override
    public boolean keepsOnlyLast(String part, String store) {
        return true;
    }

    @Override
    public String messageType(String part, Object message) {
        return ((ElectionMessage) message).body().type();
    }
}
