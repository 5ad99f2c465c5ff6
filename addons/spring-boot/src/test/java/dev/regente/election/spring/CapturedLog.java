package dev.regente.election.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Captures the log until it is closed. {@code simplelogger.properties} decides which loggers are on. */
final class CapturedLog implements AutoCloseable {
    private final PrintStream before = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    CapturedLog() {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    String text() {
        return log.toString(UTF_8);
    }

    @Override
    public void close() {
        System.setErr(before);
    }
}
