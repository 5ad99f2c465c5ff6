package dev.regente.bench.tool;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** The results of a benchmark as a Markdown page. Each line is printed at once, and kept so that the page can be saved. */
public final class MarkdownReport {
    private static final String SECTION = "\n## ";

    private final PrintWriter out;
    private final String command;
    private final Path data;
    private final StringBuilder page = new StringBuilder();

    /**
     * Creates an empty page.
     *
     * @param command the command that reproduces this page
     * @param data the directory in which the measured programs write, or null if they write nothing
     */
    MarkdownReport(PrintWriter out, String command, Path data) {
        this.out = out;
        this.command = command;
        this.data = data;
    }

    /**
     * Creates an empty page, which will show the current command line as the user typed it.
     *
     * @param data the directory in which the measured programs write, or null if they write nothing
     */
    public static MarkdownReport of(CommandSpec spec, Path data) {
        String words = spec.root().commandLine().getParseResult().originalArgs().stream()
                .map(word -> word.matches("[\\w@%+=:,./-]+") ? word : "'" + word + "'")
                .collect(Collectors.joining(" "));
        return new MarkdownReport(
                spec.commandLine().getOut(), "./" + spec.root().name() + " " + words, data);
    }

    /** Adds a line. */
    public void addLine(String text) {
        page.append(text).append('\n');
        out.println(text);
        out.flush();
    }

    /**
     * Begins the page: its title, the command line, a description of the machine, and the {@code explanation} of the
     * results.
     */
    public void begin(String title, String explanation) throws IOException {
        begin(title, "", explanation);
    }

    /**
     * Begins the page like {@link #begin(String, String)}, and adds {@code preparation} as a paragraph above the
     * command line. That paragraph tells readers what to do before they run the command, and is left out if it is
     * empty.
     */
    public void begin(String title, String preparation, String explanation) throws IOException {
        addLine("# " + title + "\n");
        if (!preparation.isEmpty()) {
            addLine(preparation + "\n");
        }
        addLine("```\n" + command + "\n```\n");
        addLine(System.getProperty("os.name") + " " + System.getProperty("os.arch") + ", "
                + Runtime.getRuntime().availableProcessors() + " processors, Java " + Runtime.version()
                + (data == null ? "" : ", data on " + Files.getFileStore(data).type()) + ".");
        addLine("\n" + explanation);
    }

    /** Begins a table. The column headings in {@code names} are separated by {@code " | "}. */
    public void beginTable(String names) {
        addLine("\n| " + names + " |\n|" + "---|".repeat(names.split("\\|").length));
    }

    /**
     * Adds a row to the current table. {@code format} is a format string for {@link String#format}, in which {@code " |
     * "} separates the cells.
     */
    public void addRow(String format, Object... values) {
        addLine("| " + String.format(Locale.ROOT, format, values) + " |");
    }

    /**
     * Ends the report. Prints the system load average, which is not part of the saved page. Then saves the page to
     * {@code file}, unless {@code file} is null.
     */
    public void finish(Path file) throws IOException {
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        if (load >= 0) {
            out.printf(Locale.ROOT, "%nLoad of the machine in the last minute: %.2f.%n", load);
        }
        if (file != null) {
            writeTo(file);
        }
    }

    /**
     * Writes the page. If the file already exists, its hand-written sections (from the first {@code ##} heading on) are
     * kept.
     */
    void writeTo(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        String old = Files.exists(file) ? Files.readString(file) : "";
        int added = old.indexOf(SECTION);
        Files.writeString(file, page + (added < 0 ? "" : old.substring(added)));
    }
}
