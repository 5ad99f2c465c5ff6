package dev.regente.examples.kit.demo;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.Reference;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.TerminalBuilder;

/**
 * The user's terminal, or the file or pipe that replaces it.
 *
 * @param lines the input
 * @param out the output
 */
public record Terminal(Input lines, PrintStream out) {
    /** Reads lines of input. */
    @FunctionalInterface
    interface Input {
        /**
         * Prints a question and reads one line.
         *
         * @param secret whether the answer is a password, which must not be echoed
         * @return the line, or null at the end of input
         */
        String read(String question, boolean secret);
    }

    /** Returns a terminal that reads from a file or pipe. */
    public static Terminal of(InputStream in, Charset charset, PrintStream out) {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, charset));
        return new Terminal(
                (question, secret) -> {
                    out.print(question);
                    out.flush();
                    try {
                        return lines.readLine();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                out);
    }

    /** Returns the terminal of this program. Arrow keys edit the line and recall earlier ones, except on Windows. */
    @SuppressWarnings("SystemConsoleNull") // since Java 25, a pipe or file has no console
    public static Terminal ofSystem() {
        Console console = System.console();
        if (console == null) {
            return of(System.in, Charset.forName(System.getProperty("stdin.encoding")), System.out);
        }
        return new Terminal(
                createLineEditor().orElse((question, secret) -> {
                    char[] password = secret ? console.readPassword("%s", question) : null;
                    return secret ? password == null ? null : new String(password) : console.readLine("%s", question);
                }),
                System.out);
    }

    private static Optional<Input> createLineEditor() {
        try {
            var terminal = TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .graphemeCluster(false) // the query to the terminal would swallow input that was typed ahead
                    .providers(TerminalBuilder.PROP_PROVIDER_EXEC)
                    .build();
            if (terminal.getColumns() == 0) {
                // Line editing does not work if the terminal's width is unknown.
                terminal.close();
                return Optional.empty();
            }
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .option(
                            LineReader.Option.DISABLE_EVENT_EXPANSION,
                            true) // otherwise "!" in a password would recall history
                    .option(LineReader.Option.BRACKETED_PASTE, false)
                    .build();
            // Treat a tab as ordinary text, because there is nothing to complete.
            reader.getKeyMaps().get(LineReader.MAIN).bind(new Reference(LineReader.SELF_INSERT), "\t");
            // Turn echo off between questions, because the user may already be typing a password before its question
            // appears.
            terminal.echo(false);
            return Optional.of((question, secret) -> {
                try {
                    return reader.readLine(question, secret ? '*' : null);
                } catch (UserInterruptException | EndOfFileException e) {
                    return null;
                }
            });
        } catch (IOException | RuntimeException e) {
            // The caller falls back to the plain console.
            return Optional.empty();
        }
    }
}
