package dev.regente.sim.cli;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.jvm.KernelStackFrames;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A shutdown hook that prints a message if the JVM exits while a command is running. Without it, a
 * {@linkplain Kernel kernel} that calls {@code System.exit(0)} would look like a passing run: no output, and exit
 * status 0. If the user interrupts an endless run, the message names the source line that the kernel was executing.
 */
final class EarlyExitHook {
    private final PrintWriter err;
    private final Thread hook = new Thread(this::reportExit, "ended-early");

    EarlyExitHook(PrintWriter err) {
        this.err = err;
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM was already shutting down when the command started.
        }
    }

    /** Removes the shutdown hook. Call this when the command has finished. */
    void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, so the hook is running and cannot be removed.
        }
    }

    private void reportExit() {
        List<StackTraceElement[]> traces =
                List.copyOf(Thread.getAllStackTraces().values());
        Optional<String> exit =
                traces.stream().flatMap(trace -> findExitCaller(trace).stream()).findFirst();
        if (exit.isPresent()) {
            err.println("System.exit was called at " + exit.get()
                    + ", so the simulation has no result; a kernel must not end the program");
            err.flush();
            // The caller of System.exit has already set the exit status, and only halt can override it. Halting may
            // lose the last results of a sweep, but the sweep repeats those runs when it is resumed.
            Runtime.getRuntime().halt(SimSubcommand.FAILED);
        }
        traces.stream()
                .flatMap(trace -> KernelStackFrames.findUserFrame(trace).stream())
                .findFirst()
                .ifPresent(line -> {
                    err.println("stopped while a kernel was at " + line);
                    err.flush();
                });
    }

    /**
     * Returns the source line that called {@code System.exit}. Returns empty if the stack trace has no such call, for
     * example because a signal is stopping the JVM.
     */
    private static Optional<String> findExitCaller(StackTraceElement... trace) {
        for (int i = 0; i < trace.length; i++) {
            if (trace[i].getClassName().equals("java.lang.Runtime")
                    && trace[i].getMethodName().equals("exit")) {
                return Arrays.stream(trace, i, trace.length)
                        .filter(frame -> !frame.getClassName().startsWith("java."))
                        .findFirst()
                        .map(KernelStackFrames::formatFrame);
            }
        }
        return Optional.empty();
    }
}
