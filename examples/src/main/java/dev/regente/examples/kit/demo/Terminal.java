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
         * @param secret whether it is a password, which is not shown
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
    @SuppressWarnings("SystemConsoleNull") // from Java 22 on, a pipe has a console too, which reads it as well
    public static Terminal ofSystem() {
        Console console = System.console();
        if (console == null) {
            Charset charset = Charset.forName(
                    System.getProperty("stdout.encoding", System.getProperty("native.encoding", "UTF-8")));
            return of(System.in, charset, new PrintStream(System.out, true, charset));
        }
        return new Terminal(
                lineEditor().orElse((question, secret) -> {
                    char[] password = secret ? console.readPassword("%s", question) : null;
                    return secret ? password == null ? null : new String(password) : console.readLine("%s", question);
                }),
                new PrintStream(System.out, true, console.charset()));
    }

    private static Optional<Input> lineEditor() {
        try {
            var terminal = TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .providers(TerminalBuilder.PROP_PROVIDER_EXEC)
                    .build();
            if (terminal.getWidth() == 0) { // line editing needs the terminal's width
                terminal.close();
                return Optional.empty();
            }
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // a password may have an exclamation mark
                    .option(LineReader.Option.BRACKETED_PASTE, false)
                    .build();
            // a tab is part of the text: there is nothing to complete
            reader.getKeyMaps().get(LineReader.MAIN).bind(new Reference(LineReader.SELF_INSERT), "\t");
            terminal.echo(false); // input that is typed ahead may be a password
            return Optional.of((question, secret) -> {
                try {
                    return reader.readLine(question, secret ? '*' : null);
                } catch (UserInterruptException | EndOfFileException e) {
                    return null;
                }
            });
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // the console is used instead
        }
    }
}
