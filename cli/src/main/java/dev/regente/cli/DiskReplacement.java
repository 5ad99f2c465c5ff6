package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.VotingState;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.loop.LogPhrases;
import java.io.PrintStream;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ExitCode;

/**
 * Implements {@code regente node replace}, which lets a voting node that has lost its data directory continue with an
 * empty one. The election performs the replacement. This class waits until the node may vote again, and meanwhile
 * prints what the node is waiting for.
 *
 * @param election an election that was started with {@link dev.regente.election.ElectionBuilder#replacesLostDisk()}
 */
record DiskReplacement(Election election, Findings findings, boolean force, PrintStream out, PrintStream err) {
    private static final long POLL_MILLIS = 100;
    private static final long TIMEOUT_MILLIS = 60_000;
    /**
     * How long to wait for another cluster member to connect, if this node's configuration lists this node as an
     * observer or as the only voter. The other members try to connect to a missing node every second.
     */
    private static final long CONNECT_WAIT_MILLIS = 8_000;
    /** How long a directory that already votes waits for the other voters to connect. */
    private static final long VOTERS_WAIT_MILLIS = 5_000;
    /** How long it then waits for their greetings, which show whether they have missed a replacement. */
    private static final long GREETINGS_WAIT_MILLIS = 1_000;

    /** What the events of the election have said. Thread-safe. */
    static final class Findings {
        private volatile boolean hasExistingVotes;
        /** A sentence with the voters without which the replacement was forced; empty if all have answered. */
        private volatile String silentVoters = "";

        void add(Explanation explanation) {
            if (explanation.key().equals(Explanation.NOTHING_TO_REPLACE)) {
                hasExistingVotes = true;
            } else if (explanation.key().equals(ElectionKernel.REPLACED_WITHOUT)) {
                silentVoters = explanation.toSentence();
            }
        }
    }

    /**
     * Describes what the node is waiting for before it may vote, and which nodes are not connected. Returns an empty
     * string if the node is not waiting.
     *
     * @param state the election's description of its current state
     */
    static String describeWaitReason(Explanation state) {
        if (state.key().equals(Explanation.DOES_NOT_ANSWER)) {
            return "the node does not answer";
        }
        StringBuilder text = new StringBuilder();
        for (Explanation.Detail detail : state.details()) {
            if (detail.name().equals(Explanation.NON_VOTING)) {
                text.append(state.detail(Explanation.NON_VOTING_IN_WORDS).orElse(detail.value()));
            } else if (text.length() > 0
                    && detail.name().matches("n[0-9]+")
                    && !detail.value().equals("connected")) {
                text.append("; node ")
                        .append(detail.name().substring(1))
                        .append(": ")
                        .append(detail.value());
            }
        }
        return text.toString();
    }

    /**
     * Waits until the replacement has succeeded or failed, prints the result, closes the election, and returns the exit
     * status.
     *
     * @param wasAdmitted whether the directory could vote before this command
     */
    int awaitReplacement(boolean wasAdmitted) {
        try (election) {
            // Discard the first result of explain(), because it may be computed before the election has handled the
            // request to replace the disk. All later results are computed after that request.
            election.explain();
            OptionalInt refusal = wasAdmitted ? repeatIfIgnored() : OptionalInt.empty();
            if (refusal.isPresent()) {
                return refusal.getAsInt();
            }
            String lastReason = "";
            for (long waited = 0; waited < TIMEOUT_MILLIS; waited += POLL_MILLIS) {
                Explanation state = election.explain();
                if (state.key().equals(Explanation.STOPPED) || state.key().equals(Explanation.HALTED)) {
                    return reportFailure("the disk was not replaced. " + state.toSentence(), ExitCode.SOFTWARE);
                }
                String reason = describeWaitReason(state);
                if (findings.hasExistingVotes
                        || (reason.isEmpty() && listVoters().contains(selfId()))) {
                    return closeAndReport(reason);
                }
                if (waited >= CONNECT_WAIT_MILLIS
                        && (!listVoters().contains(selfId()) || listVoters().size() == 1)) {
                    // A node that waits to be added has met a member, whose voters lack it.
                    boolean isOutside = !listVoters().contains(selfId())
                            && election.votingState().kind() == VotingState.Kind.OUTSIDE_CLUSTER;
                    return reportFailure(
                            reason.isEmpty() || isOutside
                                    ? LogPhrases.formatNode(selfId())
                                            + " is not a voter, so there is nothing to replace. Start it"
                                            + " without 'replace'; to make it a voter, run 'regente node add'"
                                    : "cannot replace the disk, because no member has connected to this node: "
                                            + reason,
                            ExitCode.USAGE);
                }
                if (!reason.isEmpty() && !reason.equals(lastReason) && waited > 0) {
                    lastReason = reason;
                    out.println("waiting: " + reason);
                    out.flush();
                }
                pause(POLL_MILLIS);
            }
            return reportFailure(
                    "the disk was not replaced within " + TIMEOUT_MILLIS / 1_000
                            + " s. Start the missing nodes, or see --force in --help. State of this node: "
                            + lastReason,
                    ExitCode.SOFTWARE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.SOFTWARE;
        }
    }

    /**
     * Asks the voters again if the greeting of one shows that it has missed the replacement.
     *
     * @return the exit status if that is refused; empty if the replacement runs, or if no voter ignores this node
     */
    private OptionalInt repeatIfIgnored() throws InterruptedException {
        if (listVoters().size() == 1 || election.votingState().kind() == VotingState.Kind.RESTORED_DISK) {
            return OptionalInt.empty();
        }
        election.control().request(new ElectionRequest.Eligible(false, "it only replaces a disk"));
        for (long waited = 0; waited < VOTERS_WAIT_MILLIS && !reachesAllVoters(); waited += POLL_MILLIS) {
            pause(POLL_MILLIS);
        }
        pause(GREETINGS_WAIT_MILLIS);
        if (!isIgnored()) {
            return OptionalInt.empty();
        }
        if (!force && !reachesAllVoters()) {
            // The node would lose its vote until the missing voters are back.
            return OptionalInt.of(reportFailure(
                    "all other voters must be running. Start the missing nodes, or see --force in --help. "
                            + election.explain().toSentence(),
                    ExitCode.SOFTWARE));
        }
        election.control().request(new ElectionRequest.Replace(force));
        if (isIgnored()) {
            return OptionalInt.of(reportFailure(
                    "too many voters know another data directory of this node, so this one was replaced, or belongs"
                            + " to a different cluster. To replace the other one, use an empty directory",
                    ExitCode.USAGE));
        }
        out.println("asking the voters again, because one of them has missed the replacement");
        findings.hasExistingVotes = false;
        return OptionalInt.empty();
    }

    private boolean isIgnored() {
        return election.explain().detail(Explanation.IGNORED_BY).isPresent();
    }

    private boolean reachesAllVoters() {
        return election.control().reachableVoters().orElse(0) == listVoters().size();
    }

    private static void pause(long millis) throws InterruptedException {
        new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
    }

    private NodeId selfId() {
        return election.config().self();
    }

    private List<NodeId> listVoters() {
        return new Roster(List.copyOf(election.control().members().keySet())).voters();
    }

    /**
     * Closes the election, prints the result, and returns the exit status.
     *
     * @param reason why the node may not vote, or an empty string if it may
     */
    private int closeAndReport(String reason) {
        // Closing the election makes the replacement durable, and delivers the remaining events.
        election.close();
        if (findings.hasExistingVotes) {
            return reportFailure(
                    "this data directory already holds votes, so there is nothing to replace; "
                            + (reason.isEmpty() ? "start the node without 'replace'" : reason),
                    ExitCode.USAGE);
        }
        if (!findings.silentVoters.isEmpty()) {
            out.println(findings.silentVoters + " A voter that has missed the replacement ignores this node. When all"
                    + " voters run, check 'regente node members'; if it says so, stop this node, and run 'regente node"
                    + " replace' on this directory again");
        }
        out.println("done: this disk has replaced the lost one. Now start the node without 'replace'");
        return ExitCode.OK;
    }

    private int reportFailure(String message, int code) {
        err.println("regente node replace: " + message);
        return code;
    }
}
