package dev.regente.cli;

import dev.regente.election.Lead;
import dev.regente.election.loop.ThreadUtils;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the program of {@code regente run} while this node leads. The program gets SIGTERM early enough that SIGKILL can
 * follow before the leader's lease expires.
 *
 * <p>A {@link OrphanProcessWatchdog} kills the program when this process is killed. While this process is paused, however,
 * nothing stops the program.
 */
final class LeaderOnlyProgram {
    /** The safety margin between SIGKILL and the expiry of the lease. */
    static final Duration MARGIN = Duration.ofMillis(200);

    /** How often the leadership is checked, because a higher term can end the leadership before the lease expires. */
    private static final long POLL_MILLIS = 50;

    /** A message is logged if a process is still running this long after SIGKILL. */
    private static final long KILL_MILLIS = 1_000;

    /** Supplies the remaining time of this node's lease. */
    @FunctionalInterface
    interface RemainingLease {
        Duration get() throws InterruptedException;
    }

    private final List<String> command;
    private final Map<String, String> environment;
    private final Duration grace;
    private final Consumer<String> log;
    private final ProgramProcesses.Tools tools;
    private volatile boolean closed;
    private volatile boolean transferWanted;

    /**
     * Creates a runner for a program, without starting the program.
     *
     * @param environment the variables that are added to the environment of this process for the program
     * @param grace the time between SIGTERM and SIGKILL
     * @param log the consumer of a message for each start and stop of the program; it must not block
     */
    LeaderOnlyProgram(
            List<String> command,
            Map<String, String> environment,
            Duration grace,
            ProgramProcesses.Tools tools,
            Consumer<String> log) {
        this.command = List.copyOf(command);
        this.environment = new HashMap<>(environment);
        this.grace = grace;
        this.tools = tools;
        this.log = log;
    }

    /**
     * Returns whether the program may start or keep running. That requires enough remaining lease time to stop the
     * program before the lease expires, and no pending shutdown or leadership transfer.
     */
    boolean mayRun(Lead lead) {
        return !closed && !transferWanted && lead.remaining().compareTo(grace.plus(MARGIN)) > 0;
    }

    /**
     * Sets an environment variable for future runs of the program. Must be called by the thread that calls {@link
     * #run}.
     */
    void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /**
     * Starts the program and waits until all of its processes have exited.
     *
     * @param leaseLeft the time during which no other node can become leader. This time can outlast {@code lead},
     *     because a {@link Lead} also ends when this node gets a new fencing token
     * @return the exit status of the main process, or an empty result if this class stopped the program
     */
    OptionalInt run(Lead lead, RemainingLease leaseLeft) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("REGENTE_TOKEN", Long.toString(lead.token()));
        try (ProgramProcesses program = new ProgramProcesses(command, variables, tools)) {
            Process main = program.mainProcess();
            log.accept("this node leads, with token " + lead.token() + ": started " + command.get(0) + ", process "
                    + main.pid());
            while (mayRun(lead)) {
                if (main.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    log.accept(command.get(0) + " ended with status " + main.exitValue());
                    stop(program, leaseLeft);
                    return OptionalInt.of(main.exitValue());
                }
            }
            String why = closed
                    ? "this node is shutting down"
                    : transferWanted ? "leadership is being transferred" : "the lease is about to expire";
            log.accept(why + ": stopping " + command.get(0));
            stop(program, leaseLeft);
            return OptionalInt.empty();
        }
    }

    private void stop(ProgramProcesses program, RemainingLease leaseLeft) throws InterruptedException {
        CompletableFuture<Void> ended = program.terminate();
        long end = System.nanoTime() + grace.toNanos();
        // Check the lease on every iteration, because it may be shortened or renewed during the wait.
        while (!ended.isDone() && System.nanoTime() - end < 0 && leaseLeft.get().compareTo(MARGIN) > 0) {
            ThreadUtils.await(ended, POLL_MILLIS);
        }
        if (!program.listKnownRunning().isEmpty()) {
            log.accept(command.get(0) + " did not end in time after SIGTERM, so it was killed with SIGKILL");
        }
        program.kill();
        if (!ThreadUtils.await(ended, KILL_MILLIS)
                && !program.listKnownRunning().isEmpty()) {
            log.accept("waiting for the processes " + program.listKnownRunning() + ", which SIGKILL has not stopped");
        }
        ended.join();
    }

    /** Stops the program as at the end of a leadership, and never starts it again. {@link #run} then returns. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Sets whether a leadership transfer is pending. The program is then stopped, and is not started again until the
     * transfer is over.
     */
    void setTransferWanted(boolean wanted) {
        transferWanted = wanted;
    }

    boolean isTransferWanted() {
        return transferWanted;
    }

    /** Finds a program by its path, or by its name in {@code PATH}. */
    static Optional<Path> findExecutable(String program) {
        if (program.indexOf('/') >= 0 || program.indexOf('\\') >= 0) {
            return Optional.of(Path.of(program)).filter(Files::isExecutable).filter(Files::isRegularFile);
        }
        List<String> endings = System.getProperty("os.name").startsWith("Windows")
                ? List.of("", ".exe", ".cmd", ".bat", ".com")
                : List.of("");
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .flatMap(directory -> endings.stream().map(ending -> Path.of(directory, program + ending)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
