package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.loop.LogPhrases;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.ExitCode;

/**
 * Implements {@code regente node replace}, which lets a voting node that has lost its data directory continue with an
 * empty one. The election performs the replacement. This class waits until the node may vote again, and meanwhile
 * prints what the node is waiting for.
 *
 * @param election an election that was started with {@link dev.regente.election.ElectionBuilder#replacesLostDisk()}
 * @param hasExistingVotes returns true once the election has reported that the data directory already holds votes; see
 *     {@link #indicatesExistingVotes}
 */
record DiskReplacement(Election election, BooleanSupplier hasExistingVotes, PrintStream out, PrintStream err) {
    private static final long POLL_MILLIS = 100;
    private static final long TIMEOUT_MILLIS = 60_000;
    /**
     * How long to wait for another cluster member to connect, if this node's configuration lists this node as an
     * observer or as the only voter. The other members try to connect to a missing node every second.
     */
    private static final long CONNECT_WAIT_MILLIS = 8_000;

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
     * Returns whether an event says that the data directory already holds votes, so that there is nothing to replace.
     */
    static boolean indicatesExistingVotes(ElectionEvent event) {
        return event.kind() == ElectionEvent.Kind.EXPLAIN
                && event.explanation().key().equals(Explanation.NOTHING_TO_REPLACE);
    }

    /**
     * Waits until the replacement has succeeded or failed, prints the result, closes the election, and returns the exit
     * status.
     */
    int awaitReplacement() {
        try (election) {
            // Discard the first result of explain(), because it may be computed before the election has handled the
            // request to replace the disk. All later results are computed after that request.
            election.explain();
            CountDownLatch pause = new CountDownLatch(1);
            String lastReason = "";
            for (long waited = 0; waited < TIMEOUT_MILLIS; waited += POLL_MILLIS) {
                Explanation state = election.explain();
                if (state.key().equals(Explanation.STOPPED) || state.key().equals(Explanation.HALTED)) {
                    return reportFailure("the disk was not replaced. " + state.toSentence(), ExitCode.SOFTWARE);
                }
                String reason = describeWaitReason(state);
                if (hasExistingVotes.getAsBoolean()
                        || (reason.isEmpty() && listVoters().contains(selfId()))) {
                    return closeAndReport(reason);
                }
                if (waited >= CONNECT_WAIT_MILLIS
                        && (!listVoters().contains(selfId()) || listVoters().size() == 1)) {
                    return reportFailure(
                            reason.isEmpty()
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
                pause.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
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
        if (hasExistingVotes.getAsBoolean()) {
            return reportFailure(
                    "this data directory already holds votes, so there is nothing to replace; "
                            + (reason.isEmpty() ? "start the node without 'replace'" : reason),
                    ExitCode.USAGE);
        }
        out.println("done: this disk has replaced the lost one. Now start the node without 'replace'");
        return ExitCode.OK;
    }

    private int reportFailure(String message, int code) {
        err.println("regente node replace: " + message);
        return code;
    }
}
