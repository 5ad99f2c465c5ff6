package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Mesh;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.runtime.OperatorCommands;
import java.util.List;
import java.util.Map;

/**
 * A {@link MajorityDriver} for one of a node's named elections. It explains when the election only waits for other nodes
 * to open it, and names remedies that work for such a node.
 */
final class NamedMajorityDriver extends MajorityDriver {
    private final ElectionKernel kernel;

    NamedMajorityDriver(Dependencies parts, ElectionKernel kernel, OperatorCommands commands) {
        super(parts, kernel, commands);
        this.kernel = kernel;
    }

    @Override
    Explanation addConfirmationDetails(Explanation known, Map<NodeId, String> links) {
        Explanation all = super.addConfirmationDetails(known, links);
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
        if (isHeld() || open + notOpen.size() < needed || (kernel.findNonVotingReason() != null && awaited.isEmpty())) {
            return false;
        }
        return open < needed || (!awaited.isEmpty() && notOpen.containsAll(awaited));
    }

    private List<NodeId> findVoters(Map<NodeId, String> links, String state) {
        return roster().voters().stream()
                .filter(id -> state.equals(links.get(id)))
                .toList();
    }

    /** The kernel's own text names a command, which cannot replace the disk of such a node. */
    @Override
    Explanation addNonVotingWords(Explanation explanation, long nanos) {
        Explanation worded = super.addNonVotingWords(explanation, nanos);
        if (kernel.isAdmitted()) {
            return worded;
        }
        return new Explanation(
                worded.key(),
                worded.details().stream()
                        .map(each -> new Explanation.Detail(each.name(), replaceCommand(each.value())))
                        .toList());
    }

    private static String replaceCommand(String text) {
        return text.replace("node replace --force", "the application with replacesLostDiskRiskingRepeatedTokens()")
                .replace("node replace", "the application with replacesLostDisk()");
    }
}
