package dev.regente.cli;

import dev.regente.election.Lead;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A program that runs only while this node leads. It is asked to end early enough that it can be killed before the
 * lease ends.
 *
 * <p>On Linux with {@code setpriv} (of util-linux) the system kills the program when this process is killed. Nothing
 * ends it while this process is paused.
 */
final class LedProcess {
    /** From the kill to the end of the lease. */
    static final Duration MARGIN = Duration.ofMillis(200);

    /** How often the lead is looked at: it can end early, by a higher term. */
    private static final long LOOK_MILLIS = 50;

    /** Descendants are noted once a second, because that reads the list of all processes. */
    private static final int LOOKS_PER_SEARCH = 20;

    private final List<String> command;
    private final Map<String, String> environment;
    private final Duration grace;
    private final Consumer<String> log;
    private final ProgramProcesses.Wrappers wrappers;
    private volatile boolean closed;
    private volatile boolean transferWanted;

    /**
     * Creates the description of a program without starting it.
     *
     * @param environment added to that of this process
     * @param grace the time between the request to end and the kill
     * @param log receives a line for each start and end
     */
    LedProcess(
            List<String> command,
            Map<String, String> environment,
            Duration grace,
            ProgramProcesses.Wrappers wrappers,
            Consumer<String> log) {
        this.command = List.copyOf(command);
        this.environment = new HashMap<>(environment);
        this.grace = grace;
        this.wrappers = wrappers;
        this.log = log;
    }

    /** Whether the lead lasts long enough to start the program, or to let it run. */
    boolean mayRun(Lead lead) {
        return !closed && !transferWanted && lead.remaining().compareTo(grace.plus(MARGIN)) > 0;
    }

    /** Sets a variable of the next runs. Called by the thread that calls {@link #run}. */
    void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /**
     * Starts the program and waits until all of its processes have exited. The thread must live on until then: the
     * system takes its end for the end of this process.
     *
     * @return the exit status of the main process, or empty if it was stopped
     */
    OptionalInt run(Lead lead) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("REGENTE_TOKEN", Long.toString(lead.token()));
        ProgramProcesses program = new ProgramProcesses(command, variables, wrappers);
        Process main = program.main();
        log.accept("this node leads, with token " + lead.token() + ": started " + command.get(0) + ", process "
                + main.pid());
        for (long look = 0; mayRun(lead); look++) {
            if (main.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                log.accept(command.get(0) + " ended with status " + main.exitValue());
                stop(program, lead);
                return OptionalInt.of(main.exitValue());
            }
            if (look % LOOKS_PER_SEARCH == 0) {
                program.noteDescendants();
            }
        }
        String why =
                closed ? "this node ends" : transferWanted ? "another node is to lead" : "the lead is about to end";
        log.accept(why + ": ending " + command.get(0));
        stop(program, lead);
        return OptionalInt.empty();
    }

    /** Processes that start during the grace time get no SIGTERM: they may be part of the program's clean-up. */
    private void stop(ProgramProcesses program, Lead lead) throws InterruptedException {
        List<ProcessHandle> running = program.running();
        running.forEach(ProcessHandle::destroy);
        long end = System.nanoTime() + grace.toNanos();
        // the lead may end earlier than it seemed a moment ago, or last longer
        while (!running.isEmpty()
                && System.nanoTime() - end < 0
                && lead.remaining().compareTo(MARGIN) > 0) {
            awaitExit(running.get(0));
            running = program.running();
        }
        for (long look = 0; !running.isEmpty(); look++) {
            running.forEach(ProcessHandle::destroyForcibly);
            if (look == 0) {
                log.accept(command.get(0) + " did not end in time: killed");
            } else {
                awaitExit(running.get(0));
            }
            if (look == LOOKS_PER_SEARCH) {
                log.accept("waiting for the processes " + running + ", which SIGKILL has not stopped");
            }
            running = program.running();
        }
    }

    /** Waits until the process has exited, but only until the next look. */
    private static void awaitExit(ProcessHandle process) {
        process.onExit()
                .completeOnTimeout(process, LOOK_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Ends the program soon, as at the end of a lead, and starts it no more. {@link #run} returns after that. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** Sets whether another node is to lead. The program is then stopped as by {@link #close}, and not started meanwhile. */
    void setTransferWanted(boolean wanted) {
        transferWanted = wanted;
    }

    boolean isTransferWanted() {
        return transferWanted;
    }

    /** Finds a program by its path, or by its name in {@code PATH}. */
    static Optional<Path> find(String program) {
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
