package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.files.AtomicFiles;
import dev.regente.election.members.StoppedNode;
import dev.regente.election.members.StoredVotes;
import dev.regente.election.picocli.DurationConverter;
import dev.regente.election.picocli.PreemptionConverter;
import dev.regente.election.storage.StorageException;
import dev.regente.sales.log.ReplicaWiring;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code regente node}: an election node without an application, which prints its events. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "A node of a leader election, without an application. Prints what happens to it, one event a line, until it is stopped.",
        footer = {
            "",
            "Example, on one machine:",
            "  regente node --id 1 --peers 1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103 --data data/n1",
            "Without fixed machines: regente node --kubernetes, or regente node --database URL",
            "The members of a running cluster: regente node members --help (also add, remove, move)",
            "If a majority of the voters is gone for good: regente node force-alone --help",
            "Exit codes: 1 the node has failed, or cannot start at this moment: start it again;",
            "2 it cannot start until somebody changes the command line, the configuration or the data;",
            "130 or 143 when stopped by Ctrl-C or a signal."
        })
public final class NodeCommand implements Callable<Integer> {

    enum EventFormat {
        JSON,
        TEXT
    }

    @Spec
    CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "replace",
            description = "Use 'replace' if this node's disk is permanently lost, with an empty directory as"
                    + " --data. All other voters must be running. The command exits when the replacement is"
                    + " done; then start the node without 'replace'. Run it again on the same directory if the node reports"
                    + " that a voter ignores it.")
    String action;

    @Option(
            names = "--force",
            description = "With replace: proceed when a majority of the voters has answered, instead of all of"
                    + " them. This is unsafe: if only the missing voters know the last term in which this node"
                    + " voted, two leaders may get the same fencing token. It also ends the wait of a restored or"
                    + " replaced sales server that is one of two voters; acknowledged sales can then be lost.")
    boolean force;

    @Mixin
    NodeOptions node;

    @Option(
            names = "--safety",
            defaultValue = "leased",
            description = "The safety level: ${COMPLETION-CANDIDATES} (default: leased).")
    Safety safety;

    @Option(
            names = "--preemption",
            defaultValue = "sticky",
            converter = PreemptionConverter.class,
            description = "Whether a higher-priority node takes over from the current leader: sticky (never),"
                    + " manual (on request) or after-stable:TIME (after it has been stable for TIME). Default:"
                    + " sticky.")
    Preemption preemption;

    @Option(
            names = "--events",
            defaultValue = "text",
            description = "The output format of events: json or text (default: text).")
    EventFormat events;

    @Option(
            names = "--commands",
            description = "Read commands from standard input, one per line, such as hand-off, hand-off 2 or"
                    + " step-down 10s.")
    boolean commands;

    @Option(
            names = "--probe",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "For tests: call isLeader() at this interval, and print the first result after the process was"
                            + " paused (for example by SIGSTOP), to show whether a paused leader still believes that"
                            + " it leads.")
    Duration probe;

    @Mixin
    ObservationOptions observation;

    @Override
    public Integer call() {
        // The printed events already say who leads, so the library's log lines about it would be duplicates.
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.dev.regente.election.leader", "warn");
        CompletableFuture<String> end = new CompletableFuture<>();

        EventPrinter printer = new EventPrinter(node.id, events == EventFormat.JSON, System.out);
        DiskReplacement.Findings findings = new DiskReplacement.Findings();
        Optional<StoredVotes> before = action == null || node.data == null ? Optional.empty() : readVotes();
        AtomicReference<Election> built = new AtomicReference<>();
        Election election;
        try {
            ElectionBuilder builder = createBuilder().listener(event -> {
                printer.setNodeNumber(built.get().config().self().number());
                printer.accept(event);
                if (event.kind() == ElectionEvent.Kind.STARTED && events == EventFormat.TEXT) {
                    // Print the state immediately, so that the user sees which peers the node is waiting for.
                    printer.printState(built.get().explain());
                } else if (event.kind() == ElectionEvent.Kind.HALTED) {
                    end.complete(event.reason());
                } else if (event.kind() == ElectionEvent.Kind.EXPLAIN) {
                    findings.add(event.explanation());
                }
            });
            if (action != null) {
                builder.protectsWritesOf(ReplicaWiring.NAME);
                if (safety != Safety.CLASSIC) {
                    builder.foundsOnlyWithAll();
                }
                if (force) {
                    builder.replacesLostDiskRiskingRepeatedTokens();
                } else {
                    builder.replacesLostDisk();
                }
            }
            observation.configure(node.id, builder);
            election = builder.build();
            built.set(election);
            observation.startHttp(election, printer);
            election.start();
        } catch (ElectionStartException | IOException e) {
            return reportFailure(
                    e.getMessage(), ElectionStartException.isTemporary(e) ? ExitCode.SOFTWARE : ExitCode.USAGE);
        }
        if (action != null) {
            if (force) {
                System.err.println("warning: with --force, two leaders may get the same fencing token, and acknowledged"
                        + " sales can be lost if no voter that answers has them");
            }
            int status = new DiskReplacement(election, findings, force, System.out, System.err)
                    .awaitReplacement(before.filter(StoredVotes::isAdmitted).isPresent());
            // A refused command may have acknowledged a leader too.
            if (status == ExitCode.OK
                    || before.filter(StoredVotes::isUnusedReplacement).isPresent()) {
                markUnusedReplacement();
            }
            changeDataFilesOwner(node.data, "regente node replace");
            return status;
        }
        if (probe != null) {
            new LeadershipProbe(
                            election.config().self().number(), probe, election::isLeader, System::nanoTime, System.out)
                    .start();
        }
        if (commands) {
            new NodeConsole(election, new InputStreamReader(System.in, Charset.defaultCharset()), System.err).start();
        }
        // A graceful shutdown releases the leadership, so that the other nodes need not wait for the lease to expire.
        Runtime.getRuntime().addShutdownHook(new Thread(election::close, "regente-close"));
        try {
            return reportFailure(end.get(), ExitCode.SOFTWARE);
        } catch (InterruptedException | ExecutionException e) {
            return ExitCode.OK;
        }
    }

    private Optional<StoredVotes> readVotes() {
        try (StoppedNode stopped = new StoppedNode(node.data)) {
            return Optional.of(stopped.votes());
        } catch (StorageException e) {
            // The directory is new, or the start reports the problem.
            return Optional.empty();
        }
    }

    /** The replacement holds without the mark, for example if a service has started on the directory at once. */
    private void markUnusedReplacement() {
        try (StoppedNode replaced = new StoppedNode(node.data)) {
            replaced.markUnusedReplacement();
        } catch (StorageException e) {
            System.err.println("warning: the disk was replaced, but cannot be opened again: " + e.getMessage());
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

    private ElectionBuilder createBuilder() throws IOException {
        if (action != null && !action.equals("replace")) {
            throw new IllegalArgumentException("'" + action + "' is not an action: give replace (after a lost disk), or"
                    + " leave it out to run the node");
        }
        if (force && action == null) {
            throw new IllegalArgumentException("--force can be used only with regente node replace");
        }
        if (action != null && node.data == null) {
            throw new IllegalArgumentException("replace needs --data DIR, an empty directory");
        }
        if (observation.messages && events == EventFormat.JSON) {
            throw new IllegalArgumentException(
                    "--messages prints text and cannot be used with --events json; use --trace FILE for JSON");
        }
        if (probe != null && probe.isZero()) {
            throw new IllegalArgumentException("--probe must be greater than 0");
        }
        return node.createBuilder().safety(safety).preemption(preemption);
    }

    /** Prints the message to standard error, and returns {@code code} for use as the exit status. */
    private int reportFailure(String message, int code) {
        CommandLine line = spec.commandLine();
        line.getErr().println(spec.qualifiedName() + ": " + message);
        line.getErr().flush();
        return code;
    }
}
