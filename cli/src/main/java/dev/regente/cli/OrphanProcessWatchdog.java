package dev.regente.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Starts a watchdog shell that kills the processes of the program that {@code regente run} has started, if this JVM
 * dies. The shell notices the death of the JVM because its standard input is then closed. Linux can itself signal a
 * process when its parent dies, but that is not enough: the signal is cancelled when the program changes its user, and
 * does not reach the program's children.
 */
final class OrphanProcessWatchdog implements AutoCloseable {
    /**
     * The watchdog script. Each input line lists the known processes as {@code PID:START}, where the start time
     * distinguishes a process from a later process with the same id. When the input ends, the script kills the
     * processes in the last line. It then kills all processes whose environment or resource limits contain {@code $1},
     * a random number that the program's processes inherit. The script repeats this search, because processes may fork
     * meanwhile.
     */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM TSTP
            while read -r line; do known=$line; done
            for each in $known; do
              stat=; read -r stat </proc/${each%:*}/stat
              case $stat in *"${each#*:}"*) kill -9 ${each%:*};; esac
            done
            for round in 1 2 3 4 5; do
              found=$(grep -ls "$1" /proc/[0-9]*/limits /proc/[0-9]*/environ)
              [ -n "$found" ] || exit
              for file in $found; do file=${file#/proc/}; kill -9 ${file%/*}; done
            done
            """;

    static final String SHELL = "/bin/sh";

    private final OutputStream input;

    /**
     * Starts the watchdog shell.
     *
     * @param mark the random number by which the watchdog recognizes the program's processes
     * @param hasShell whether this machine has a shell; if not, this watchdog does nothing
     */
    OrphanProcessWatchdog(long mark, boolean hasShell) throws IOException {
        input = !hasShell
                ? OutputStream.nullOutputStream()
                : new ProcessBuilder(SHELL, "-c", SCRIPT, "guard", Long.toString(mark))
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD)
                        .start()
                        .getOutputStream();
    }

    /**
     * Replaces the list of processes that the watchdog must kill, each given as {@code PID:START}. Returns false if the
     * shell was killed. Thread-safe.
     */
    boolean setWatchedProcesses(List<String> processes) {
        try {
            input.write((String.join(" ", processes) + "\n").getBytes(StandardCharsets.US_ASCII));
            input.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Closes the shell's input, so that the shell kills the program's remaining processes and exits. */
    @Override
    public void close() {
        try {
            input.close();
        } catch (IOException e) {
            // The shell has already been killed.
        }
    }
}
