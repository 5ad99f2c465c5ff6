package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Input for a terminal, with actions in between. Each step runs when the terminal reads the next line, not earlier. For
 * tests and exercises; for one thread.
 */
public final class Script extends InputStream {
    /** An action between two lines. */
    @FunctionalInterface
    public interface Step {
        /** Runs the action. */
        void run() throws Exception;
    }

    private final Deque<Step> steps = new ArrayDeque<>();
    private byte[] line = new byte[0];
    private int next;

    /** Adds lines of input. */
    public Script type(String... lines) {
        for (String each : lines) {
            steps.add(() -> line = (each + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return this;
    }

    /** Adds an action. */
    public Script then(Step step) {
        steps.add(step);
        return this;
    }

    /** A program that uses a terminal. */
    @FunctionalInterface
    public interface Conversation {
        /** Runs the program. */
        void with(TerminalDialog dialog) throws IOException;
    }

    /**
     * Runs a client's program with this input, and returns its output. {@code (end)} marks where it needed more input.
     */
    public String play(Class<?> client, String language, Conversation conversation) throws IOException {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(shown, true, StandardCharsets.UTF_8);
        try {
            conversation.with(new TerminalDialog(
                    new Messages(language, client), Terminal.of(this, StandardCharsets.UTF_8, screen)));
        } catch (TerminalDialog.EndOfInput e) {
            screen.print("(end)");
        }
        return shown.toString(StandardCharsets.UTF_8);
    }

    private boolean hasMore() {
        while (next == line.length && !steps.isEmpty()) {
            next = 0;
            line = new byte[0];
            try {
                steps.remove().run();
            } catch (Exception e) {
                throw new AssertionError("a step of the script failed", e);
            }
        }
        return next < line.length;
    }

    @Override
    public int read() {
        return hasMore() ? line[next++] & 0xff : -1;
    }

    /** Returns at most the rest of a line, because reading ahead would run the next action too early. */
    @Override
    public int read(byte[] to, int offset, int length) {
        if (length == 0 || !hasMore()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, line.length - next);
        System.arraycopy(line, next, to, offset, count);
        next += count;
        return count;
    }
}
