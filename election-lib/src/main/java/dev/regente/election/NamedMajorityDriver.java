package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.ReplacementAdvice;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.tcp.Mesh;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link MajorityDriver} for one of a node's named elections. It explains when the election only waits for other nodes
 * to open it, and names remedies that work for such a node.
 */
final class NamedMajorityDriver extends MajorityDriver {
    private final ElectionKernel kernel;

    NamedMajorityDriver(Dependencies parts, ElectionKernel kernel) {
        super(parts, kernel);
        this.kernel = kernel;
    }

    @Override
    Explanation addConfirmationDetails(Explanation known, Map<NodeId, String> links) {
        Explanation all = super.addConfirmationDetails(adaptAdvice(known), links);
        return waitsToBeOpened(links)
                ? all.with(Explanation.NOT_OPEN_ON, findVoters(links, NamedElectionHost.NOT_OPEN))
                : all;
    }

    @Override
    boolean waitsToBeOpened() {
        return waitsToBeOpened(describeLinks());
    }

    private boolean waitsToBeOpened(Map<NodeId, String> links) {
        List<NodeId> notOpen = findVoters(links, NamedElectionHost.NOT_OPEN);
        int open = findVoters(links, Mesh.CONNECTED).size() + (roster().votes(config.self()) ? 1 : 0);
        int needed = roster().quorum();
        List<NodeId> awaited = kernel.findVotersAwaitedForAdmission();
        // Missing voters or a lost disk are problems of the node, which opening the election elsewhere would not solve.
        if (open + notOpen.size() < needed || (kernel.findNonVotingReason() != null && awaited.isEmpty())) {
            return false;
        }
        return open < needed || (!awaited.isEmpty() && notOpen.containsAll(awaited));
    }

    private List<NodeId> findVoters(Map<NodeId, String> links, String state) {
        return roster().voters().stream()
                .filter(id -> state.equals(links.get(id)))
                .toList();
    }

    @Override
    Optional<String> nonVotingReason() {
        return super.nonVotingReason().map(ReplacementAdvice::forNamedElections);
    }

    @Override
    public void onExplanation(Explanation explanation, long nanos) {
        super.onExplanation(adaptAdvice(explanation), nanos);
    }

    /** Adapts the kernel's reason for not voting, wherever a detail gives it. */
    private Explanation adaptAdvice(Explanation explanation) {
        if (kernel.isAdmitted()) {
            return explanation;
        }
        return new Explanation(
                explanation.key(),
                explanation.details().stream()
                        .map(each ->
                                new Explanation.Detail(each.name(), ReplacementAdvice.forNamedElections(each.value())))
                        .toList());
    }
}
