package dev.regente.sim.cli;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Trace;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.view.RunOutputWriter;
import dev.regente.sim.view.TraceFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * The options {@code --html} and {@code --trace}, which write a run as an HTML page or as a trace. Shared by all
 * commands that run a scenario.
 */
final class ViewOptions {
    private static final String PRINTED = "-";

    @Option(
            names = "--trace",
            arity = "0..1",
            fallbackValue = PRINTED,
            paramLabel = "FILE",
            description = "Print one line per event; with a FILE, write the trace there as JSON lines.")
    private String trace;

    @Option(names = "--html", paramLabel = "FILE", description = "Write a page that shows the run, for a browser.")
    private Path html;

    /**
     * Throws if the user requested an HTML page or a trace file. Commands that do not run a scenario to its end call
     * this method, because both files must show a whole run.
     *
     * @param why the explanation to add to the error message
     */
    void rejectFileOptions(String why) {
        if (wantsFiles()) {
            throw new IllegalArgumentException("--html and --trace FILE show a whole run: " + why);
        }
    }

    /** Returns true if the user requested an HTML page or a trace file. */
    boolean wantsFiles() {
        return html != null || (trace != null && !PRINTED.equals(trace));
    }

    /** Writes an existing trace to the requested HTML page and trace file. */
    void write(TraceFile shown) throws IOException {
        RunOutputWriter.write(shown, html, trace == null || PRINTED.equals(trace) ? null : Path.of(trace));
    }

    /**
     * Executes a run, and writes the HTML page and the trace that the user requested.
     *
     * @param run executes the run with the given additional checkers, which record its events
     */
    ScenarioRun.Outcome runAndWriteFiles(
            Scenario scenario, PrintWriter out, Function<List<Checker>, ScenarioRun.Outcome> run) throws IOException {
        return replayAndWriteFiles(scenario, out, watchers -> new Replay.Result(run.apply(watchers), List.of()))
                .outcome();
    }

    /** Like {@link #runAndWriteFiles}, for a replay. The files say whether it differs from its recording. */
    Replay.Result replayAndWriteFiles(Scenario scenario, PrintWriter out, Function<List<Checker>, Replay.Result> run)
            throws IOException {
        boolean printed = PRINTED.equals(trace);
        Path file = trace == null || printed ? null : Path.of(trace);
        try (RunOutputWriter files = new RunOutputWriter(scenario, html, file)) {
            List<Checker> watchers = new ArrayList<>(files.checkers());
            if (printed) {
                watchers.add(
                        new Trace(line -> out.println(NodeLabels.of(scenario).relabelText(line))));
            }
            Replay.Result result = run.apply(watchers);
            files.finish(result.outcome(), result.differences());
            return result;
        }
    }
}
