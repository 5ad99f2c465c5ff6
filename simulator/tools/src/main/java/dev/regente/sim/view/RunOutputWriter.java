package dev.regente.sim.view;

import dev.regente.sim.core.Checker;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.trace.RunTraceWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a simulation run as an HTML page, as a trace file, or as both. Attach the objects from {@link #checkers} to
 * the run, so that they record its events. Call {@link #finish} when the run has finished, and then close this object.
 */
public final class RunOutputWriter implements AutoCloseable {
    private final String title;
    private final Path html;
    private final ViewerPage page;
    private final Writer traceFile;
    private final RunTraceWriter runTrace;

    /**
     * Opens the files.
     *
     * @param html the file for the HTML page, or null to write no page
     * @param trace the file for the trace, or null to write no trace
     * @throws IllegalArgumentException if a file cannot be written; the message says why
     */
    public RunOutputWriter(Scenario scenario, Path html, Path trace) throws IOException {
        this.title = scenario.name();
        this.html = html;
        checkWritable(html, trace);
        page = html == null ? null : new ViewerPage();
        traceFile = trace == null ? null : Files.newBufferedWriter(trace);
        runTrace = html == null && trace == null
                ? null
                : new RunTraceWriter(
                                createLineWriter(traceFile),
                                page == null ? null : createLineWriter(page.traceWriter()),
                                scenario)
                        .withProgramVersion(RunFile.currentProgramVersion());
    }

    /**
     * Returns a consumer that writes each line to {@code out}, or null if {@code out} is null. An I/O error is thrown
     * unchecked, which aborts the run.
     */
    private static Consumer<String> createLineWriter(Writer out) {
        return out == null
                ? null
                : line -> {
                    try {
                        out.write(line + "\n");
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
    }

    /**
     * Throws {@link IllegalArgumentException} if either output file is a directory, or its parent directory does not
     * exist. A file that is null is not checked.
     */
    public static void checkWritable(Path html, Path trace) {
        checkWritable("--html", html);
        checkWritable("--trace", trace);
    }

    /**
     * Throws {@link IllegalArgumentException} if the file is a directory or its parent directory does not exist. Does
     * nothing if the file is null.
     */
    public static void checkWritable(String option, Path file) {
        if (file == null) {
            return;
        }
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException(option + " " + file + " is a directory; name a file");
        }
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw new IllegalArgumentException(option + " " + file + ": there is no directory " + folder);
        }
    }

    /** Writes an existing trace as a page, as a trace file, or as both. */
    public static void write(TraceFile shown, Path html, Path trace) throws IOException {
        checkWritable(html, trace);
        if (trace != null) {
            try (Writer out = Files.newBufferedWriter(trace)) {
                shown.write(out);
            }
        }
        if (html != null) {
            try (ViewerPage page = new ViewerPage();
                    Writer out = Files.newBufferedWriter(html)) {
                shown.write(page.traceWriter());
                page.write(shown.head().path("name").asText(), out);
            }
        }
    }

    /**
     * Returns the observers that record the run's events; the simulator calls every such observer a checker. The list
     * is empty if no file was requested.
     */
    public List<Checker> checkers() {
        return runTrace == null ? List.of() : List.of(runTrace);
    }

    /**
     * Finishes the files after the run has ended: appends the outcome to the trace, and writes the HTML page.
     *
     * @param differences the ways in which a replay differs from its recording; empty for a new run
     */
    public void finish(ScenarioRun.Outcome outcome, List<String> differences) throws IOException {
        if (runTrace != null) {
            runTrace.writeReplaySummary(outcome, differences);
        }
        if (page != null) {
            try (Writer out = Files.newBufferedWriter(html)) {
                page.write(title, out);
            }
        }
    }

    /** Finishes the files of a new run. */
    public void finish(ScenarioRun.Outcome outcome) throws IOException {
        finish(outcome, List.of());
    }

    @Override
    public void close() throws IOException {
        if (page != null) {
            page.close();
        }
        if (traceFile != null) {
            traceFile.close();
        }
    }
}
