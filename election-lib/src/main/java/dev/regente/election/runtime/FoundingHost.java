package dev.regente.election.runtime;

import dev.regente.election.confirmation.DecisionApplier;
import dev.regente.election.confirmation.FoundingAsk;
import dev.regente.election.confirmation.FoundingKernel;
import dev.regente.election.confirmation.Lineage;
import dev.regente.election.confirmation.NodeReport;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Address;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.platform.Log;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs a node's {@link FoundingKernel}. Reports travel as admin requests, which a node answers even if it refuses the
 * sender's greeting. Used on the event loop only.
 */
public final class FoundingHost extends KernelHost<NodeReport> implements DecisionApplier.Connections {
    /** The beginning of a request, which the sender's report follows. */
    public static final String REQUEST = "members report\n";

    static final String NO_REPORT = "wait this node has no report";

    private static final Log LOG = Log.of(FoundingHost.class);
    private static final String ANSWER = "report\n";

    /** The parts of the node that the host needs. */
    public interface Owner {
        /** Tells the kernel what the elections have stored. Called after they have started, and before it does. */
        void beforeStart();

        /** Returns the present state of the elections. */
        FoundingAsk.Progress readProgress();
    }

    private final FoundingKernel kernel;
    private final Owner owner;
    private final Set<NodeId> withoutReports = new HashSet<>();
    private Ask lastProgress;

    FoundingHost(RunningNode node, KernelSetup<NodeReport> setup, Owner owner) {
        super(node, setup, 0, "election");
        this.kernel = (FoundingKernel) setup.kernel();
        this.owner = owner;
    }

    @Override
    void start(long identity) {
        owner.beforeStart();
        super.start(identity);
    }

    /** Tells the kernel the state of the elections, if that has changed. */
    public void refreshProgress() {
        FoundingAsk.Progress progress = owner.readProgress();
        if (!progress.equals(lastProgress)) {
            lastProgress = progress;
            super.deliverEvent(new Event.Asked<>(progress));
        }
    }

    @Override
    void deliverEvent(Event<NodeReport> event) {
        refreshProgress();
        super.deliverEvent(event);
    }

    @Override
    public void changeVoters(Roster members, Map<NodeId, String> peers) {
        node.watch.changeMembers(members, true);
        String voters =
                members.voters().stream().map(id -> String.valueOf(id.number())).collect(Collectors.joining(", "));
        node.mesh.changeVoters(voters, Address.parseAll(peers));
    }

    @Override
    public void setLineage(Lineage lineage, boolean isUndecided) {
        node.mesh.setUndecided(isUndecided);
        node.mesh.setEarlierLineages(lineage.listEarlierIds());
        node.mesh.setLineage(lineage.id(), lineage.isForced());
    }

    @Override
    public void leaveCluster() {
        node.mesh.leaveCluster();
    }

    @Override
    void sendToPeer(NodeId to, NodeReport own) {
        node.mesh.ask(
                to,
                Address.parse(kernel.listPeers().get(to)),
                REQUEST + own.encode(),
                answer -> onAnswer(to, answer),
                problem -> requestNow(new FoundingAsk.NoAnswer(to, problem.hangs())));
    }

    private void onAnswer(NodeId peer, String answer) {
        if (!answer.startsWith(ANSWER) && !answer.equals(NO_REPORT)) {
            // The peer may lead a cluster that this node cannot see. It stays untried, so this node keeps looking.
            if (withoutReports.add(peer)) {
                LOG.warn(
                        "{}: {} runs release 0.6 or earlier, which does not report its voters: stop all nodes before you"
                                + " upgrade them, or upgrade to 0.14 first",
                        node.self,
                        peer);
            }
            return;
        }
        requestNow(readAnswer(peer, answer)
                .<Ask>map(FoundingAsk.Answer::new)
                .orElseGet(() -> new FoundingAsk.NoAnswer(peer, false)));
    }

    /** Returns the report in a peer's answer to {@link #REQUEST}; empty if it has none. */
    public static Optional<NodeReport> readAnswer(NodeId peer, String answer) {
        return answer.startsWith(ANSWER)
                ? decode(answer.substring(ANSWER.length()))
                        .filter(it -> it.node().equals(peer))
                : Optional.empty();
    }

    /** Delivers a peer's report, and returns this node's. A certificate may report only for its own node. */
    String answerReport(String request, AdminRequest.AdminClientIdentity asker) {
        refreshProgress();
        decode(request.substring(REQUEST.length()))
                .filter(report -> !report.node().equals(node.self))
                .filter(report ->
                        asker.certified().isEmpty() || asker.certified().contains(report.node()))
                .ifPresent(report -> deliverEvent(new Event.Received<>(report.node(), report)));
        return ANSWER + kernel.report().encode();
    }

    private static Optional<NodeReport> decode(String text) {
        try {
            NodeReport report = NodeReport.decode(text);
            report.voters().members().forEach(each -> Address.parse(each.address()));
            return Optional.of(report);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
