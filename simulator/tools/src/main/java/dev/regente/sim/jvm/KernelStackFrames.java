package dev.regente.sim.jvm;

import dev.regente.election.kernel.Kernel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the source line of a user-written {@linkplain Kernel kernel} in a stack trace, for error messages. */
public final class KernelStackFrames {
    private static final List<String> ENGINES =
            List.of("dev.regente.sim.core.", "dev.regente.sim.explore.", "dev.regente.kit.TaskThreads");
    private static final List<String> NON_USER_PACKAGES =
            List.of("java.", "javax.", "jdk.", "sun.", "org.assertj.", "org.junit.", "org.hamcrest.", "dev.regente.");

    private KernelStackFrames() {}

    /**
     * Finds the innermost stack frame that is in a user's class, and returns it as text. The result is empty if there
     * is no such frame, or if the user's code was not called by the simulator.
     */
    public static Optional<String> findUserFrame(StackTraceElement... trace) {
        for (int i = 0; i < trace.length; i++) {
            String name = trace[i].getClassName();
            if (NON_USER_PACKAGES.stream().noneMatch(name::startsWith)) {
                boolean called = Arrays.stream(trace, i, trace.length)
                        .anyMatch(frame -> ENGINES.stream().anyMatch(frame.getClassName()::startsWith));
                return called ? Optional.of(formatFrame(trace[i])) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Formats a stack frame without the names of its class loader and module. */
    public static String formatFrame(StackTraceElement frame) {
        String text = frame.toString();
        return text.substring(text.lastIndexOf('/') + 1);
    }
}
