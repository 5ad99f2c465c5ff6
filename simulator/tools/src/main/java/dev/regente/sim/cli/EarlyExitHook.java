package dev.regente.sim.cli;

import dev.regente.sim.jvm.KernelLine;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A shutdown hook that prints a message if the JVM exits while a command is running. Without it, a kernel that calls
 * {@code System.exit(0)} would look like a passing run: no output, and exit status 0. If the user interrupts an endless
 * run, the message names the source line that the kernel was executing.
 */
final class EarlyExitHook {
    private final PrintWriter err;
    private final Thread hook = new Thread(this::reportExit, "ended-early");

    EarlyExitHook(PrintWriter err) {
        this.err = err;
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the JVM was ending before the command started
        }
    }

    /** Removes the hook, as the command is complete. */
    void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the JVM is ending and the hook runs
        }
    }

    private void reportExit() {
        List<StackTraceElement[]> traces =
                List.copyOf(Thread.getAllStackTraces().values());
        Optional<String> exit =
                traces.stream().flatMap(trace -> findExitCaller(trace).stream()).findFirst();
        if (exit.isPresent()) {
            err.println("System.exit was called at " + exit.get()
                    + ", and there is no result; a kernel must not end the program");
            err.flush();
            // The caller of exit has set the status, and only halt can change it. A sweep may lose its last rows, which
            // are then run again.
            Runtime.getRuntime().halt(SimSubcommand.FAILED);
        }
        traces.stream()
                .flatMap(trace -> KernelLine.in(trace).stream())
                .findFirst()
                .ifPresent(line -> {
                    err.println("stopped while a kernel was at " + line);
                    err.flush();
                });
    }

    /** Returns the line that called {@code System.exit}; empty if a signal ended the JVM. */
    private static Optional<String> findExitCaller(StackTraceElement... trace) {
        for (int i = 0; i < trace.length; i++) {
            if (trace[i].getClassName().equals("java.lang.Runtime")
                    && trace[i].getMethodName().equals("exit")) {
                return Arrays.stream(trace, i, trace.length)
                        .filter(frame -> !frame.getClassName().startsWith("java."))
                        .findFirst()
                        .map(KernelLine::text);
            }
        }
        return Optional.empty();
    }
}
