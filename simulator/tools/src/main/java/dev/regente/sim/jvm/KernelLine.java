package dev.regente.sim.jvm;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the source line of a user's kernel in a stack trace, for error messages. */
public final class KernelLine {
    private static final List<String> ENGINES = List.of("dev.regente.sim.core.", "dev.regente.sim.explore.");
    private static final List<String> OURS = List.of("java.", "javax.", "jdk.", "sun.", "dev.regente.");

    private KernelLine() {}

    /** Returns the innermost line of a user's class that the simulator or the explorer called. */
    public static Optional<String> in(StackTraceElement... trace) {
        for (int i = 0; i < trace.length; i++) {
            String name = trace[i].getClassName();
            if (OURS.stream().noneMatch(name::startsWith)) {
                boolean called = Arrays.stream(trace, i, trace.length)
                        .anyMatch(frame -> ENGINES.stream().anyMatch(frame.getClassName()::startsWith));
                return called ? Optional.of(text(trace[i])) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Formats a line without the name of the class loader. */
    public static String text(StackTraceElement frame) {
        String text = frame.toString();
        return text.substring(text.lastIndexOf('/') + 1);
    }
}
