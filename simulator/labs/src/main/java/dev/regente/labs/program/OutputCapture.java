package dev.regente.labs.program;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Captures what a student's class prints, so that the output can be shown with the event that produced it. */
public final class OutputCapture extends OutputStream {
    private static final int MAX_LINE = 500;
    private static final ThreadLocal<Consumer<String>> CONSUMER = new ThreadLocal<>();

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private OutputCapture() {}

    /**
     * Replaces {@code System.out} and {@code System.err}, so that each printed line goes to the consumer that the
     * printing thread has set with {@link #redirectTo}. If the thread has no consumer, the line is discarded.
     */
    public static void captureStandardStreams() {
        PrintStream stream = new PrintStream(new OutputCapture(), true, StandardCharsets.UTF_8);
        System.setOut(stream);
        System.setErr(stream);
    }

    /**
     * Sets the consumer of the lines that the current thread prints from now on.
     *
     * @param consumer the new consumer, or null to discard the lines
     * @return the previous consumer
     */
    static Consumer<String> redirectTo(Consumer<String> consumer) {
        Consumer<String> before = CONSUMER.get();
        CONSUMER.set(consumer);
        return before;
    }

    @Override
    public void write(int octet) {
        if (octet == '\n') {
            String text = line.toString(StandardCharsets.UTF_8).stripTrailing();
            line.reset();
            Consumer<String> consumer = CONSUMER.get();
            if (consumer != null) {
                consumer.accept(text);
            }
        } else if (line.size() < MAX_LINE) {
            line.write(octet);
        }
    }
}
