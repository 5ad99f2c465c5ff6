package dev.regente.cli;

import dev.regente.election.platform.Threads;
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
 * Starts the program that was given to {@code regente run}, and tracks and stops all its processes, including those
 * whose parent has exited. Searches for processes run on background threads, because reading {@code /proc} can take
 * longer than the leader's lease lasts.
 *
 * <p>The program stays in the process group of this JVM, so that Ctrl-Z and a kill of the group reach the program too.
 * The group therefore cannot be used to identify the program's processes. They are instead recognized as descendants of
 * processes seen earlier, and on Linux also by a marker: a random number that they inherit. The marker is stored in two
 * places, because neither place is reliable alone:
 *
 * <ul>
 * <li>In an environment variable. However, {@code env -i} clears the environment, and some servers overwrite it with
 * their process title.
 * <li>As the soft limit on the number of file locks, which is harmless because Linux does not enforce that limit.
 * However, Java can set the limit only if the tool {@code prlimit} is installed.
 * </ul>
 */
final class ProgramProcesses implements AutoCloseable {
    private static final String VARIABLE = "REGENTE_RUN";
    private static final boolean LINUX = System.getProperty("os.name").startsWith("Linux");

    /** The index of the thread count in {@code /proc/PID/stat}, counted from the state field. */
    private static final int THREADS = 17;

    /** The index of the start time in {@code /proc/PID/stat}. The time is in units of {@link #TICK}. */
    private static final int START = 19;

    private static final Duration TICK = Duration.ofMillis(10);
    /** The interval between two scans for descendants, each of which reads the list of all processes. */
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(1);
    /** The longest time between two searches for the program's processes while the program is stopping. */
    private static final long SEARCH_MILLIS = 50;

    /**
     * The helper programs that are available on this machine: a shell for the {@link OrphanProcessWatchdog}, and {@code prlimit}
     * from util-linux.
     */
    record Tools(boolean shell, boolean prlimit) {
        /** Finds out which of the tools work on this machine. */
        static Tools detect() throws InterruptedException {
            return new Tools(
                    runsSuccessfully(List.of(OrphanProcessWatchdog.SHELL, "-c", "exit")),
                    LINUX && runsSuccessfully(wrapWithFileLockLimit(Long.MAX_VALUE, List.of("prlimit", "--version"))));
        }

        private static boolean runsSuccessfully(List<String> words) throws InterruptedException {
            ProcessBuilder trial =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            try {
                return trial.start().waitFor() == 0;
            } catch (IOException e) {
                return false;
            }
        }
    }

    private final long marker = new SecureRandom().nextLong(1L << 61, 1L << 62);
    /** The processes of the program that have been found so far. Parents come before their children. */
    private final Set<ProcessHandle> known = Collections.synchronizedSet(new LinkedHashSet<>());

    private final boolean hasShell;
    private final Process main;
    /** Completes when the program is asked to stop. */
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    private volatile OrphanProcessWatchdog guard;
    private volatile boolean isKilled;

    /**
     * Starts the program. It shares the standard input and output of this JVM, and inherits the user's environment
     * plus the variables in {@code environment}.
     */
    ProgramProcesses(List<String> command, Map<String, String> environment, Tools tools) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(tools.prlimit() ? wrapWithFileLockLimit(marker, command) : command);
        ProgramEnvironment.restore(builder.environment());
        builder.environment().putAll(environment);
        builder.environment().put(VARIABLE, Long.toString(marker));
        hasShell = tools.shell();
        guard = new OrphanProcessWatchdog(marker, hasShell);
        try {
            main = builder.inheritIO().start();
        } catch (IOException e) {
            guard.close();
            throw e;
        }
        known.add(main.toHandle());
        updateWatchdog();
        Threads.runInBackground("regente-descendants", () -> {
            for (long millis = SEARCH_MILLIS; !Threads.await(stopping, millis); millis = SCAN_INTERVAL.toMillis()) {
                recordDescendants();
                updateWatchdog();
            }
        });
    }

    private static List<String> wrapWithFileLockLimit(long limit, List<String> command) {
        return Stream.concat(Stream.of("prlimit", "--locks=" + limit + ":", "--"), command.stream())
                .toList();
    }

    /** Returns the process that was started. */
    Process mainProcess() {
        return main;
    }

    /** Returns the known processes that are still running, without searching for new ones. */
    List<ProcessHandle> listKnownRunningProcesses() {
        return List.copyOf(known).stream().filter(ProgramProcesses::isRunning).toList();
    }

    /**
     * Sends SIGTERM to all processes of the program, beginning with those that are already known. Does not block. The
     * returned future completes when all processes have exited.
     */
    CompletableFuture<Void> terminate() {
        stopping.complete(null);
        return CompletableFuture.runAsync(
                this::terminateAndAwait, task -> Threads.runInBackground("regente-stop", task));
    }

    /**
     * Sends SIGTERM, and waits until all processes have exited. Processes that start after the signal was sent are not
     * sent SIGTERM, because they may be part of the program's clean-up.
     */
    private void terminateAndAwait() {
        // This thread has just started, so its start time gives the current time in the clock ticks that /proc uses.
        // Then wait one tick, so that processes that start after SIGTERM have a later start time.
        long now = parseTicks(readStatField("thread-self", START));
        LockSupport.parkNanos(TICK.toNanos());
        if (!LINUX) {
            // Without /proc, descendants cannot be found any more once their parents have exited.
            recordDescendants();
        }
        List<ProcessHandle> first = listKnownRunningProcesses();
        first.forEach(ProcessHandle::destroy);
        List<ProcessHandle> running = findRunningProcesses();
        running.stream()
                .filter(each -> !first.contains(each) && LINUX && parseTicks(readStatField(each.pid(), START)) <= now)
                .forEach(ProcessHandle::destroy);
        for (; !running.isEmpty(); running = findRunningProcesses()) {
            if (isKilled) {
                running.forEach(ProcessHandle::destroyForcibly);
            }
            Threads.await(running.get(0).onExit(), SEARCH_MILLIS);
        }
    }

    /**
     * Sends SIGKILL to the known processes at once. Any other process of the program gets SIGKILL as soon as the search
     * that {@link #terminate} has started finds it.
     */
    void kill() {
        isKilled = true;
        List.copyOf(known).forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Kills any remaining processes, and ends the watchdog. Normally no process remains, because the caller has already
     * stopped the program.
     */
    @Override
    public void close() {
        stopping.complete(null);
        kill();
        guard.close();
    }

    /**
     * Sends the list of known processes to the {@link OrphanProcessWatchdog}, the watchdog that kills them if this JVM dies.
     * Restarts the watchdog if it was killed.
     */
    private void updateWatchdog() {
        List<String> processes = listKnownRunningProcesses().stream()
                .map(each -> each.pid() + ":" + readStatField(each.pid(), START))
                // On Linux, a process without a start time has just exited.
                .filter(each -> !LINUX || !each.endsWith(":"))
                .toList();
        try {
            if (!guard.setWatchedProcesses(processes) && !stopping.isDone()) {
                guard = new OrphanProcessWatchdog(marker, hasShell);
                guard.setWatchedProcesses(processes);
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

    /** Searches for all processes of the program that are running now. */
    private List<ProcessHandle> findRunningProcesses() {
        List<ProcessHandle> found = scanProcesses();
        // Search twice, because one search can miss a process that starts a child and exits during the search.
        return found.isEmpty() ? scanProcesses() : found;
    }

    private List<ProcessHandle> scanProcesses() {
        recordDescendants();
        if (LINUX) {
            ProcessHandle.allProcesses()
                    .filter(each -> !known.contains(each) && hasMarker(each))
                    .forEach(known::add);
        }
        updateWatchdog();
        return listKnownRunningProcesses();
    }

    private boolean hasMarker(ProcessHandle process) {
        return readProcFile(process.pid(), "limits").contains(" " + marker + " ")
                || readProcFile(process.pid(), "environ").contains(VARIABLE + "=" + marker + "\0");
    }

    /**
     * Returns whether a process is still running. Java reports a zombie (a process that has exited, but whose exit
     * status nobody has collected) as alive, so zombies are excluded here. If this JVM is process 1 of a container, a
     * zombie stays forever, because Java collects the status only of the processes that it started itself.
     */
    private static boolean isRunning(ProcessHandle process) {
        // A process whose main thread has exited is also reported as a zombie, so check the thread count too.
        boolean zombie = readStatField(process.pid(), 0).equals("Z")
                && readStatField(process.pid(), THREADS).equals("1");
        return !zombie && process.isAlive();
    }

    private static long parseTicks(String start) {
        return start.isEmpty() ? Long.MAX_VALUE : Long.parseLong(start);
    }

    /**
     * Returns a field of {@code /proc/PID/stat}, counted from the state field, or an empty string if it is unavailable.
     */
    private static String readStatField(Object pid, int place) {
        String stat = LINUX ? readProcFile(pid, "stat") : "";
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return place < fields.length ? fields[place] : "";
    }

    /**
     * Returns the content of a file in {@code /proc/PID}, or an empty string if the process has exited or belongs to
     * another user.
     */
    private static String readProcFile(Object pid, String file) {
        try {
            return Files.readString(Path.of("/proc", pid.toString(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
