package dev.regente.cli;

import dev.regente.election.loop.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Tracks and stops all processes of one run of a program, including those whose parent has exited. Searches run on
 * background threads, because reading {@code /proc} can take longer than a lease.
 *
 * <p>The program stays in the process group of this process, so that Ctrl-Z and a kill of the group reach it; the group therefore cannot
 * tell its processes from others. They are known as descendants of processes seen earlier, and on Linux by a random number that they
 * inherit in two places. Each covers a gap of the other:
 *
 * <ul>
 *   <li>the environment, which {@code env -i} clears and servers overwrite with their process title;
 *   <li>the soft limit of file locks, which Linux does not enforce, and which only {@code prlimit} can set for us.
 * </ul>
 */
final class ProgramProcesses implements AutoCloseable {
    private static final String VARIABLE = "REGENTE_RUN";
    private static final boolean LINUX = System.getProperty("os.name").startsWith("Linux");

    /** The index of the thread count in {@code /proc/PID/stat}, counted from the state field. */
    private static final int THREADS = 17;

    /** The index of the start time in that file. The time is in units of {@link #TICK}. */
    private static final int START = 19;

    private static final Duration TICK = Duration.ofMillis(10);
    /** The interval between two scans for descendants, each of which reads the list of all processes. */
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(1);
    /** The longest time between two searches while the program stops. */
    private static final long SEARCH_MILLIS = 50;

    /** Whether this machine has a shell for the {@link ProgramGuard}, and the {@code prlimit} of util-linux. */
    record Tools(boolean shell, boolean prlimit) {
        /** Finds out which of the tools work on this machine. */
        static Tools find() throws InterruptedException {
            return new Tools(
                    works(List.of(ProgramGuard.SHELL, "-c", "exit")),
                    LINUX && works(withLockLimit(Long.MAX_VALUE, List.of("prlimit", "--version"))));
        }

        private static boolean works(List<String> words) throws InterruptedException {
            ProcessBuilder trial =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            try {
                return trial.start().waitFor() == 0;
            } catch (IOException e) {
                return false;
            }
        }
    }

    private final long mark = new SecureRandom().nextLong(1L << 61, 1L << 62);
    /** Parents come before their children. */
    private final Set<ProcessHandle> known = Collections.synchronizedSet(new LinkedHashSet<>());

    private final boolean hasShell;
    private final Process main;
    /** Completes when the program is asked to stop. */
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    private volatile ProgramGuard guard;
    private volatile boolean isKilled;

    /** Starts the program, with the input and output of this process and with more variables in its environment. */
    ProgramProcesses(List<String> command, Map<String, String> environment, Tools tools) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(tools.prlimit() ? withLockLimit(mark, command) : command);
        builder.environment().putAll(environment);
        builder.environment().put(VARIABLE, Long.toString(mark));
        hasShell = tools.shell();
        guard = new ProgramGuard(mark, hasShell);
        try {
            main = builder.inheritIO().start();
        } catch (IOException e) {
            guard.close();
            throw e;
        }
        known.add(main.toHandle());
        updateGuard();
        Waits.inBackground("regente-descendants", () -> {
            for (long millis = SEARCH_MILLIS; !Waits.await(stopping, millis); millis = SCAN_INTERVAL.toMillis()) {
                recordDescendants();
                updateGuard();
            }
        });
    }

    private static List<String> withLockLimit(long limit, List<String> command) {
        return Stream.concat(Stream.of("prlimit", "--locks=" + limit + ":", "--"), command.stream())
                .toList();
    }

    /** Returns the process that was started. */
    Process main() {
        return main;
    }

    /** Returns the known processes that run now, without a search. */
    List<ProcessHandle> known() {
        return List.copyOf(known).stream().filter(ProgramProcesses::isRunning).toList();
    }

    /** Sends SIGTERM to all processes, the known ones first. Does not block. The result completes when all have exited. */
    CompletableFuture<Void> terminate() {
        stopping.complete(null);
        return CompletableFuture.runAsync(this::terminateAndAwait, task -> Waits.inBackground("regente-stop", task));
    }

    /**
     * Sends SIGTERM, and waits until all processes have exited. Processes that start after the signal do not get it,
     * because they may be part of the program's clean-up.
     */
    private void terminateAndAwait() {
        // This thread has just started, so its start time is the current time on the clock of /proc. The signals
        // follow in a later tick.
        long now = ticks(field("thread-self", START));
        LockSupport.parkNanos(TICK.toNanos());
        if (!LINUX) {
            recordDescendants(); // nothing else finds them when their parents have exited
        }
        List<ProcessHandle> first = known();
        first.forEach(ProcessHandle::destroy);
        List<ProcessHandle> running = findRunning();
        running.stream()
                .filter(each -> !first.contains(each) && LINUX && ticks(field(each.pid(), START)) <= now)
                .forEach(ProcessHandle::destroy);
        for (; !running.isEmpty(); running = findRunning()) {
            if (isKilled) {
                running.forEach(ProcessHandle::destroyForcibly);
            }
            Waits.await(running.get(0).onExit(), SEARCH_MILLIS);
        }
    }

    /** Sends SIGKILL to the known processes now, and to the others when {@link #terminate} finds them. */
    void kill() {
        isKilled = true;
        List.copyOf(known).forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills what is left, which is nothing unless the caller has failed. */
    @Override
    public void close() {
        stopping.complete(null);
        kill();
        guard.close();
    }

    /** Sends the known processes to the guard, and restarts the guard if somebody has killed it. */
    private void updateGuard() {
        List<String> processes = known().stream()
                .map(each -> each.pid() + ":" + field(each.pid(), START))
                // on Linux, a process without a start time has just exited
                .filter(each -> !LINUX || !each.endsWith(":"))
                .toList();
        try {
            if (!guard.watch(processes) && !stopping.isDone()) {
                guard = new ProgramGuard(mark, hasShell);
                guard.watch(processes);
            }
        } catch (IOException e) {
            // The next scan tries again.
        }
    }

    /** Records the current descendants, so that they stay known when their parents exit. */
    private void recordDescendants() {
        List.copyOf(known).stream().filter(each -> !isRunning(each)).forEach(known::remove);
        for (ProcessHandle each : List.copyOf(known)) {
            if (each.parent().filter(known::contains).isEmpty()) {
                each.descendants().forEach(known::add);
            }
        }
    }

    /** Searches for the processes that run now. */
    private List<ProcessHandle> findRunning() {
        List<ProcessHandle> found = search();
        // one search misses a process that starts a child and exits meanwhile
        return found.isEmpty() ? search() : found;
    }

    private List<ProcessHandle> search() {
        recordDescendants();
        if (LINUX) {
            ProcessHandle.allProcesses()
                    .filter(each -> !known.contains(each) && isMarked(each))
                    .forEach(known::add);
        }
        updateGuard();
        return known();
    }

    private boolean isMarked(ProcessHandle process) {
        return read(process.pid(), "limits").contains(" " + mark + " ")
                || read(process.pid(), "environ").contains(VARIABLE + "=" + mark + "\0");
    }

    /**
     * Returns whether a process is running and is not a zombie, which Java reports as alive. If this is process 1 of a
     * container, a zombie stays forever, because Java reaps only the processes that it started.
     */
    private static boolean isRunning(ProcessHandle process) {
        // a process whose first thread has exited has the state of a zombie too
        boolean zombie = field(process.pid(), 0).equals("Z")
                && field(process.pid(), THREADS).equals("1");
        return !zombie && process.isAlive();
    }

    private static long ticks(String start) {
        return start.isEmpty() ? Long.MAX_VALUE : Long.parseLong(start);
    }

    /** Returns a field of {@code /proc/PID/stat}, counted from the state; an empty text if there is none. */
    private static String field(Object pid, int place) {
        String stat = LINUX ? read(pid, "stat") : "";
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return place < fields.length ? fields[place] : "";
    }

    /** Returns a file of {@code /proc/PID}; an empty text if the process is gone or another user's. */
    private static String read(Object pid, String file) {
        try {
            return Files.readString(Path.of("/proc", pid.toString(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
