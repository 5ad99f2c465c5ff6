package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionRequest;
import dev.regente.election.ElectionStartException;
import dev.regente.election.VotingState;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Mesh;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.DataDirectory;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.platform.StorageException;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.election.runtime.StoredVotes;
import dev.regente.sales.log.ReplicaWiring;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.ExitCode;

/**
 * Implements {@code regente node replace} and {@code regente server replace}, which let a voting node that has lost its
 * data directory continue with an empty one. The election performs the replacement. This class waits until the node may
 * vote again, and meanwhile prints what the node is waiting for.
 */
final class DiskReplacement {
    static final String FORCE_HELP = "With replace: proceed when a majority of the voters has answered, instead of all"
            + " of them. This is unsafe: if only the missing voters know the last term in which this node"
            + " voted, two leaders may get the same fencing token. It also ends the wait of a restored or"
            + " replaced sales server that is one of two voters; acknowledged sales can then be lost.";

    static final String USUAL_OPTIONS =
            "the node's usual options; for a sales server, use 'regente server replace' with the server's options";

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

    private final String program;
    private final Path data;
    private final boolean force;
    private final Optional<StoredVotes> before;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private Election election;

    private volatile boolean hasExistingVotes;
    /** A sentence with the voters without which the replacement was forced; empty if all have answered. */
    private volatile String silentVoters = "";

    /**
     * Reads what the directory holds before the replacement.
     *
     * @param program {@code node} or {@code server}
     */
    DiskReplacement(String program, Path data, boolean force) {
        this.program = "regente " + program;
        this.data = data;
        this.force = force;
        this.before = readVotes(data);
    }

    private static Optional<StoredVotes> readVotes(Path data) {
        try (StoppedNode stopped = new StoppedNode(data)) {
            return Optional.of(stopped.votes());
        } catch (StorageException e) {
            // The directory is new, or the start reports the problem.
            return Optional.empty();
        }
    }

    /** Makes the builder's election replace its disk. */
    ElectionBuilder configure(ElectionBuilder builder) {
        builder.protectsWritesOf(ReplicaWiring.NAME).listener(this::onEvent);
        return force ? builder.replacesLostDiskRiskingRepeatedTokens() : builder.replacesLostDisk();
    }

    private void onEvent(ElectionEvent event) {
        String key =
                event.kind() == ElectionEvent.Kind.EXPLAIN ? event.explanation().key() : "";
        if (key.equals(Explanation.NOTHING_TO_REPLACE)) {
            hasExistingVotes = true;
        } else if (key.equals(ElectionKernel.REPLACED_WITHOUT)) {
            silentVoters = event.explanation().toSentence();
        }
    }

    /** Waits for the result, prints it, closes the election that was started, and returns the exit status. */
    int complete(Election started) {
        election = started;
        if (force) {
            err.println("warning: with --force, two leaders may get the same fencing token, and acknowledged"
                    + " sales can be lost if no voter that answers has them");
        }
        int status = awaitReplacement(before.filter(StoredVotes::isAdmitted).isPresent());
        // A refused command may have acknowledged a leader too.
        if (status == ExitCode.OK
                || before.filter(StoredVotes::isUnusedReplacement).isPresent()) {
            markUnusedReplacement();
        }
        changeDataFilesOwner(data, program + " replace");
        return status;
    }

    /** The replacement holds without the mark, for example if a service has started on the directory at once. */
    private void markUnusedReplacement() {
        try (StoppedNode replaced = new StoppedNode(data)) {
            replaced.markUnusedReplacement();
        } catch (StorageException e) {
            err.println("warning: the disk was replaced, but cannot be opened again: " + e.getMessage());
        }
    }

    /**
     * Makes the owner of the data directory the owner of all files in it. An administrator may run {@code regente node
     * replace} and so create these files, but the user who runs the node must be able to open them.
     */
    static void changeDataFilesOwner(Path data, String command) {
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                AtomicFiles.giveToOwnerOfDirectory(file);
            }
        } catch (IOException e) {
            System.err.println(command + ": could not change the owner of the files in " + data + " (" + e
                    + "). Make the user that runs the node their owner.");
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

    /** {@code wasAdmitted} says whether the directory could vote before this command. */
    private int awaitReplacement(boolean wasAdmitted) {
        try {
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
                if (hasExistingVotes || (reason.isEmpty() && listVoters().contains(selfId()))) {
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
                                            + " without 'replace'; its log then says how to make it a voter"
                                    : "cannot replace the disk, because no member has connected to this node: "
                                            + reason,
                            ExitCode.USAGE);
                }
                reason = reason.isEmpty() ? reason : describeRefusal(state).orElse(reason);
                if (!reason.isEmpty() && !reason.equals(lastReason) && waited > 0) {
                    lastReason = reason;
                    out.println("waiting: " + reason);
                    out.flush();
                }
                pause(POLL_MILLIS);
            }
            return reportFailure(
                    "the disk was not replaced within " + TIMEOUT_MILLIS / 1_000 + " s: " + lastReason
                            + ". Start the missing nodes, and repeat the command",
                    ExitCode.SOFTWARE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.SOFTWARE;
        } finally {
            election.close();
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
                    "all other voters must be running. Start the missing nodes, and repeat the command. "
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
        hasExistingVotes = false;
        return OptionalInt.empty();
    }

    /** Names only the first voter that refuses the connection, because the others have the same reason. */
    static Optional<String> describeRefusal(Explanation state) {
        return state.details().stream()
                .filter(each -> each.name().matches("n[0-9]+") && Mesh.isRefusal(each.value()))
                .findFirst()
                .map(each -> "check that this command has " + USUAL_OPTIONS + ". Node "
                        + each.name().substring(1) + ": " + each.value());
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
        if (hasExistingVotes) {
            return reportFailure(
                    "this data directory already holds votes, so there is nothing to replace; "
                            + (reason.isEmpty() ? "start the node without 'replace'" : reason),
                    ExitCode.USAGE);
        }
        if (!silentVoters.isEmpty()) {
            out.println(
                    silentVoters + " A voter that has missed the replacement ignores this node. When all"
                            + " voters run, look at this node's log; if it says so, stop the node, and repeat this command without --force");
        }
        out.println("done: this disk has replaced the lost one. Now start the node without 'replace'");
        return ExitCode.OK;
    }

    /** Reports why the election of this cluster could not start, with the likely mistake first, and returns the exit status. */
    int reportFailedStart(String cluster, Exception e) {
        String mistake = "";
        if (program.endsWith("node") && Files.exists(data.resolve("sales.db"))) {
            mistake = data
                    + " is the directory of a sales server: stop it, and use 'regente server replace' with its options. ";
        } else if (before.filter(votes -> !votes.hasTakenPart()).isPresent() && !cluster.equals(findCluster())) {
            mistake = "check --cluster. If it is right, use an empty directory; " + data + " holds no votes. ";
        }
        return reportFailure(
                mistake + (mistake.isEmpty() ? "" : "This command failed because ") + e.getMessage(),
                ElectionStartException.isTemporary(e) ? ExitCode.SOFTWARE : ExitCode.USAGE);
    }

    private String findCluster() {
        try {
            return DataDirectory.readOwner(data).cluster();
        } catch (StorageException e) {
            return "";
        }
    }

    private int reportFailure(String message, int code) {
        err.println(program + " replace: " + message);
        return code;
    }
}
