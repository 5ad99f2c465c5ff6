package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Lead;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.LogQueue;
import dev.regente.election.picocli.DurationConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code regente run}: runs any program on the leader only. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        modelTransformer = RunCommand.LongLease.class,
        description = {
            "Runs a program on one of several machines: on the node that leads. Start the same command on all.",
            "The program finds its fencing token in REGENTE_TOKEN. Before the lease ends it gets SIGTERM, then SIGKILL."
        },
        footer = {
            "",
            "Example, on each of three machines, with its own --id:",
            "  regente run --id 1 --peers 1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101 --data data/n1 \\",
            "    --key cluster.key -- python3 worker.py",
            "In each pod of a Deployment, or on any machines that share a database:",
            "  regente run --cluster worker --kubernetes -- python3 worker.py",
            "  regente run --cluster worker --database jdbc:postgresql://db/orders?user=orders -- python3 worker.py",
            "Exit codes: the program's own if it exits by itself (its 2 becomes 1); 1 the node has failed, or cannot",
            "start at this moment; 2 the command line, the configuration or the data is wrong; 130 or 143 when stopped."
        })
public final class RunCommand implements Callable<Integer> {
    private static final int HEARTBEATS_IN_LEASE = 3;
    private static final long POLL_MILLIS = 100;
    private static final Duration TOKEN_SWITCH_WAIT = Duration.ofMillis(20);

    @Spec
    CommandSpec spec;

    @Mixin
    NodeOptions node;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = DurationConverter.class,
            description = "How long the program has between SIGTERM and SIGKILL (2s).")
    Duration grace;

    @Mixin
    ObservationOptions observation;

    @Parameters(arity = "1..*", paramLabel = "PROGRAM", description = "After --: the program and its arguments.")
    List<String> program;

    /** Why the node has given up; null while it has not. */
    private volatile String haltReason;

    /** Raises the default of {@code --lease}, because the lease must cover the time that the program needs to stop. */
    static final class LongLease implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            OptionSpec lease = command.findOption("--lease");
            return command.remove(lease)
                    .addOption(lease.toBuilder()
                            .defaultValue("5s")
                            .description(
                                    "After a failure of the leader, no other node starts the program for this long (5s).")
                            .build());
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration needed =
                grace.plus(LedProcess.MARGIN).plus(node.timing.heartbeat().multipliedBy(HEARTBEATS_IN_LEASE));
        if (node.hasStore()) {
            // a store renews the lease only after a third of it, and needs time to answer
            needed = grace.plus(LedProcess.MARGIN).multipliedBy(2);
        }
        if (node.lease().compareTo(needed) < 0) {
            throw new IllegalArgumentException("the program must end before the lease does: --grace " + grace.toMillis()
                    + "ms needs a --lease of " + needed.toMillis() + "ms or more");
        }
        if (LedProcess.find(program.get(0)).isEmpty()) {
            throw new IllegalArgumentException("there is no program " + program.get(0) + " on this machine");
        }
        ProgramProcesses.Tools tools = ProgramProcesses.Tools.find();
        LedProcess led =
                new LedProcess(program, Map.of("REGENTE_CLUSTER", node.cluster), grace, tools, this::printQueued);
        Semaphore elected = new Semaphore(0);
        Election election;
        try {
            // sticky: the return of a node of higher rank is no reason to restart the program
            ElectionBuilder builder = node.createBuilder()
                    .safety(Safety.LEASED)
                    .preemption(Preemption.sticky())
                    .onElected(lead -> elected.release())
                    .listener(event -> {
                        if (event.kind() == ElectionEvent.Kind.HALTED) {
                            haltReason = event.reason();
                            led.close();
                        } else if (event.kind() == ElectionEvent.Kind.HAND_OFF_WANTED) {
                            led.setTransferWanted(true);
                        }
                    });
            if (!node.hasStore()) {
                builder.asksBeforeHandOff(); // only a change of the members asks for a transfer
            }
            observation.configure(node.id, builder);
            election = builder.build();
            Log.of(RunCommand.class)
                    .info("Joining the cluster '{}' (--cluster), whose leader runs {}", node.cluster, program.get(0));
            if (!tools.shell()) {
                print(ProgramGuard.SHELL + " is missing, so the program will keep running if this process is killed");
            }
            observation.startHttp(election, event -> print(event.explanation().toSentence()));
            election.start();
        } catch (ElectionStartException | IOException e) {
            print(e.getMessage());
            return ElectionStartException.isTemporary(e) ? ExitCode.SOFTWARE : ExitCode.USAGE;
        }
        // Closing the election releases the leadership, so the shutdown hook waits until the program has stopped and
        // the election is closed.
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Runnable atExit = () -> {
            led.close();
            ended.join();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(atExit, "regente-close"));
        try (election) {
            return runWhileLeading(election, elected, led);
        } catch (IOException e) {
            printQueued("cannot start " + program.get(0) + ": " + e.getMessage());
            return ExitCode.SOFTWARE;
        } finally {
            LogQueue.SHARED.flush();
            ended.complete(null);
        }
    }

    /** Returns the status with which this process ends. */
    private int runWhileLeading(Election election, Semaphore elected, LedProcess led)
            throws IOException, InterruptedException {
        while (!led.isClosed()) {
            if (led.isTransferWanted()) {
                // the program has stopped; if no node takes over, it starts here again
                election.handOff(0).join();
                led.setTransferWanted(false);
            }
            Optional<Lead> lead = election.lead().filter(led::mayRun);
            if (lead.isEmpty()) {
                // a lead that nearly ended may recover without a new election
                elected.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS);
                continue;
            }
            led.setVariable(
                    "REGENTE_NODE", Integer.toString(election.config().self().number()));
            OptionalInt status = led.run(lead.get(), () -> leaseLeft(election));
            if (status.isPresent()) {
                // Supervisors treat exit status 2 as a configuration error, and would not restart the node.
                return status.getAsInt() == ExitCode.USAGE ? ExitCode.SOFTWARE : status.getAsInt();
            }
        }
        if (haltReason != null) {
            printQueued(haltReason);
        }
        return ExitCode.SOFTWARE;
    }

    /**
     * Returns the remaining lease. Waits briefly first, because a leader that switches to a new token has no
     * leadership for a moment.
     */
    static Duration leaseLeft(Election election) throws InterruptedException {
        election.awaitLeader(TOKEN_SWITCH_WAIT);
        return election.lead().map(Lead::remaining).orElse(Duration.ZERO);
    }

    /**
     * Prints a message through the log queue. Once the node runs, it must not block on standard error, which nobody
     * may be reading.
     */
    private void printQueued(String message) {
        LogQueue.SHARED.add(() -> print(message));
    }

    private void print(String message) {
        CommandLine line = spec.commandLine();
        line.getErr().println(spec.qualifiedName() + ": " + message);
        line.getErr().flush();
    }
}
