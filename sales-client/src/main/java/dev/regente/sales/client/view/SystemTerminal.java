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
 * The terminal in which this program runs. If the terminal can move the cursor, arrow keys edit the line and recall
 * earlier lines. Other terminals, files and pipes are read as plain lines. Create only one instance, because a second
 * would receive no input.
 */
public final class SystemTerminal implements Terminal {
    private final Console console = findConsole();
    /** The line editor, or null if the terminal does not support line editing. */
    private final LineReader editor = console == null ? null : createLineEditor();

    private final BufferedReader in;
    private final PrintWriter out;
    private boolean interrupted;

    /**
     * Opens the terminal.
     *
     * @param out the output to use if the terminal does not support line editing
     */
    public SystemTerminal(PrintWriter out) {
        Charset charset = Charset.forName(System.getProperty("stdin.encoding"));
        this.in = new BufferedReader(new InputStreamReader(System.in, charset));
        this.out = editor == null ? out : editor.getTerminal().writer();
    }

    /** Returns the console of the user, or null if the input is a file or pipe. */
    public static Console findConsole() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).orElse(null);
    }

    private static LineReader createLineEditor() {
        try {
            org.jline.terminal.Terminal terminal = TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .graphemeCluster(false) // the query to the terminal would swallow input that was typed ahead
                    .providers(TerminalBuilder.PROP_PROVIDER_EXEC)
                    .build();
            if (terminal.getColumns() == 0) {
                // A terminal without a width cannot position the cursor.
                terminal.close();
                return null;
            }
            // Input that is typed before the next prompt may be a password, so it must not be echoed.
            terminal.echo(false);
            return LineReaderBuilder.builder()
                    .terminal(terminal)
                    .appName("regente")
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // a password may have an exclamation mark
                    .option(LineReader.Option.BRACKETED_PASTE, false)
                    .build();
        } catch (IOException | RuntimeException e) {
            // This happens on Windows, for example, where the console provides line editing itself.
            return null;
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
            return readWithEditor(prompt, null);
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
            return readWithEditor(prompt, '*');
        }
        return console == null
                ? ask(prompt)
                : Optional.ofNullable(console.readPassword("%s", prompt)).map(String::new);
    }

    private Optional<String> readWithEditor(String prompt, Character mask) {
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
