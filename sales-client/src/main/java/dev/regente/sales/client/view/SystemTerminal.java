package dev.regente.sales.client.view;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.TerminalBuilder;

/**
 * The terminal of this program. Arrow keys edit the line and recall earlier ones if the terminal can place the cursor;
 * otherwise, and from a file or pipe, it reads plain lines. Create only one: a second one would receive no input.
 */
public final class SystemTerminal implements Terminal {
    private final Console console = console();
    /** Null if the terminal cannot edit lines. */
    private final LineReader editor = console == null ? null : editor();

    private final BufferedReader in;
    private final PrintWriter out;
    private boolean interrupted;

    /**
     * Opens the terminal.
     *
     * @param out the output if the terminal cannot edit lines
     */
    public SystemTerminal(PrintWriter out) {
        Charset charset = console != null
                ? console.charset()
                : Charset.forName(System.getProperty(
                        "native.encoding", Charset.defaultCharset().name()));
        this.in = new BufferedReader(new InputStreamReader(System.in, charset));
        this.out = editor == null ? out : editor.getTerminal().writer();
    }

    /** Returns the console of the user; null if the input is a file or pipe. */
    public static Console console() {
        return Optional.ofNullable(System.console())
                .filter(SystemTerminal::isInteractive)
                .orElse(null);
    }

    /**
     * Returns whether the console is a terminal. From Java 22 on it may be a file or pipe, which only {@code
     * isTerminal()}, new there, detects.
     */
    private static boolean isInteractive(Console console) {
        try {
            return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    private static LineReader editor() {
        try {
            org.jline.terminal.Terminal terminal = TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .providers(TerminalBuilder.PROP_PROVIDER_EXEC)
                    .build();
            if (terminal.getWidth() == 0) { // it cannot place a cursor
                terminal.close();
                return null;
            }
            terminal.echo(false); // what is typed ahead may be the next password
            return LineReaderBuilder.builder()
                    .terminal(terminal)
                    .appName("regente")
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // a password may have an exclamation mark
                    .option(LineReader.Option.BRACKETED_PASTE, false)
                    .build();
        } catch (IOException | RuntimeException e) {
            return null; // for example on Windows, where the console itself edits lines
        }
    }

    @Override
    public void show(String text) {
        out.println(text);
        out.flush();
    }

    @Override
    public Optional<String> ask(String prompt) {
        if (editor != null) {
            return readEdited(prompt, null);
        }
        out.print(prompt);
        out.flush();
        try {
            return Optional.ofNullable(in.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<String> askSecret(String prompt) {
        if (editor != null) {
            return readEdited(prompt, '*');
        }
        return console == null
                ? ask(prompt)
                : Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new);
    }

    private Optional<String> readEdited(String prompt, Character mask) {
        try {
            return Optional.of(editor.readLine(prompt, mask));
        } catch (UserInterruptException | EndOfFileException e) {
            interrupted |= e instanceof UserInterruptException;
            return Optional.empty();
        }
    }

    @Override
    public boolean wasInterrupted() {
        return interrupted;
    }
}
