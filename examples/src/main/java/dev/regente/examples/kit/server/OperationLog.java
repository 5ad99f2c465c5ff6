package dev.regente.examples.kit.server;

import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.UserTextSanitizer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Logs a node's operations on the screen and in a file. Each operation is one line with a timestamp. Callers must not
 * log passwords, the texts of mails or the names of patients. Thread-safe.
 */
public final class OperationLog implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);
    private static final long MAX_FILE_BYTES = 10_000_000;
    private static final int MAX_TEXT_LENGTH = 500;

    private final String node;
    private final PrintStream screen;
    private final Path file;
    private final Messages texts;
    private boolean closed;

    /** Creates a log in Portuguese. */
    public OperationLog(String node, PrintStream screen, Path file) {
        this(node, screen, file, new Messages("pt", Messages.class));
    }

    /**
     * Creates a log.
     *
     * @param node the name of the node, which is included in each line
     * @param screen the stream to which each line is printed
     * @param file the file to which each line is appended; when it is full, it is renamed to {@code FILE.old} and a new
     *     file is started
     */
    public OperationLog(String node, PrintStream screen, Path file, Messages texts) {
        this.texts = texts;
        this.node = node;
        this.screen = screen;
        this.file = file;
    }

    /** Returns the message with this key in the language of the log. */
    public String format(String name, Object... values) {
        return texts.formatWithPlainNumbers(name, values);
    }

    /** Returns a text of the protocol in the language of the log; see {@link Messages#translate}. */
    public String translate(String portuguese) {
        return texts.translate(portuguese);
    }

    /** Logs the message with this key. */
    public void writeMessage(String name, Object... values) {
        write(format(name, values));
    }

    /**
     * Writes a line. The text may contain client input, so control characters are removed and long text is truncated.
     */
    public synchronized void write(String text) {
        if (closed) {
            return;
        }
        String shown = UserTextSanitizer.toSingleLine(text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)));
        String line = TIME.format(LocalDateTime.now(ZoneId.systemDefault())) + " " + node + " " + shown;
        screen.println(line);
        try {
            if (Files.exists(file) && Files.size(file) > MAX_FILE_BYTES) {
                Files.move(file, file.resolveSibling(file.getFileName() + ".old"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(
                    file, line + System.lineSeparator(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            screen.println(format("log.file-failed", file, e.getMessage()));
        }
    }

    /**
     * Logs the result of a user's operation.
     *
     * @param number the number that identifies the user; only its first three characters are logged
     */
    public void write(String operation, String number, String result) {
        write(operation + " " + (number.length() <= 3 ? "" : number.substring(0, 3)) + "*** " + result);
    }

    /** Closes the log. Threads that still serve clients may try to log afterwards; their lines are dropped. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
