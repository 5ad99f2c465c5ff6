package dev.regente.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All processes of one start of a program, also those whose parent has exited. Not thread-safe.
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
final class ProgramProcesses {
    private static final String VARIABLE = "REGENTE_RUN";
    private static final boolean LINUX = System.getProperty("os.name").startsWith("Linux");

    /** The place of the number of threads in {@code /proc/PID/stat}, counted from the state. */
    private static final int THREADS = 17;

    /** The programs of util-linux that work here. BusyBox has a {@code setpriv} without the option that is needed. */
    record Wrappers(boolean setpriv, boolean prlimit) {
        /** Tries each of them. */
        static Wrappers find() throws InterruptedException {
            return new Wrappers(works(deathSignal()), works(lockLimit(Long.MAX_VALUE)));
        }

        private static boolean works(List<String> wrapper) throws InterruptedException {
            List<String> words = new ArrayList<>(wrapper);
            words.addAll(List.of(wrapper.get(0), "--version"));
            ProcessBuilder trial =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            try {
                return LINUX && trial.start().waitFor() == 0;
            } catch (IOException e) {
                return false;
            }
        }

        private static List<String> deathSignal() {
            return List.of("setpriv", "--pdeathsig", "KILL", "--");
        }

        private static List<String> lockLimit(long limit) {
            return List.of("prlimit", "--locks=" + limit + ":", "--");
        }
    }

    private final long mark = new SecureRandom().nextLong(1L << 61, 1L << 62);
    private final Set<ProcessHandle> known = new LinkedHashSet<>();
    private final Process main;

    /** Starts the program, with the input and output of this process and with more variables in its environment. */
    ProgramProcesses(List<String> command, Map<String, String> environment, Wrappers wrappers) throws IOException {
        List<String> words = new ArrayList<>();
        if (wrappers.setpriv()) {
            words.addAll(Wrappers.deathSignal());
        }
        if (wrappers.prlimit()) {
            words.addAll(Wrappers.lockLimit(mark));
        }
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words).inheritIO();
        builder.environment().putAll(environment);
        builder.environment().put(VARIABLE, Long.toString(mark));
        main = builder.start();
        known.add(main.toHandle());
    }

    /** Returns the process that was started. */
    Process main() {
        return main;
    }

    /** Notes the present descendants, so that they stay known when their parents exit. */
    void noteDescendants() {
        known.removeIf(each -> !isRunning(each));
        for (ProcessHandle each : List.copyOf(known)) {
            if (each.parent().filter(known::contains).isEmpty()) {
                each.descendants().forEach(known::add);
            }
        }
    }

    /** Returns the processes that run now, the main process first. */
    List<ProcessHandle> running() {
        List<ProcessHandle> found = search();
        // one search misses a process that starts a child and exits meanwhile
        return found.isEmpty() ? search() : found;
    }

    private List<ProcessHandle> search() {
        noteDescendants();
        if (LINUX) {
            ProcessHandle.allProcesses()
                    .filter(each -> !known.contains(each) && isMarked(each))
                    .forEach(known::add);
        }
        return known.stream().filter(ProgramProcesses::isRunning).toList();
    }

    private boolean isMarked(ProcessHandle process) {
        return read(process, "limits").contains(" " + mark + " ")
                || read(process, "environ").contains(VARIABLE + "=" + mark + "\0");
    }

    /** A zombie is alive for Java. It stays for ever if this is process 1 of a container, because Java reaps only what it has started. */
    private static boolean isRunning(ProcessHandle process) {
        String stat = LINUX ? read(process, "stat") : "";
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        // a process whose first thread has exited has the state of a zombie too
        boolean zombie = fields.length > THREADS && fields[0].equals("Z") && fields[THREADS].equals("1");
        return !zombie && process.isAlive();
    }

    /** Returns a file of {@code /proc/PID}; an empty text if the process is gone or another user's. */
    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
