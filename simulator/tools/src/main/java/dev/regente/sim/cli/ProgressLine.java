package dev.regente.sim.cli;

import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Prints the progress of a long command. On a terminal it redraws a single line; otherwise it prints a new line every
 * ten seconds.
 */
final class ProgressLine implements AutoCloseable {
    private static final long REDRAW_NANOS = 250_000_000L;
    private static final long LINE_NANOS = 10_000_000_000L;

    private final PrintWriter out;
    private final boolean terminal = CommandLine.Help.Ansi.AUTO.enabled();
    private long shownAt = System.nanoTime();
    private int width;

    ProgressLine(PrintWriter out) {
        this.out = out;
    }

    /** Prints the text, or does nothing if the refresh interval has not passed since the previous update. */
    synchronized void printIfDue(Supplier<String> text) {
        long now = System.nanoTime();
        if (now - shownAt < (terminal ? REDRAW_NANOS : LINE_NANOS)) {
            return;
        }
        shownAt = now;
        String line = text.get();
        if (terminal) {
            out.print("\r" + line + " ".repeat(Math.max(0, width - line.length())));
            width = line.length();
        } else {
            out.println(line);
        }
        out.flush();
    }

    @Override
    public void close() {
        if (width > 0) {
            out.println();
            out.flush();
        }
    }
}
