package dev.regente.sim.cli;

import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.view.RunOutputWriter;
import dev.regente.sim.view.TraceExporter;
import dev.regente.sim.view.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sim export}: converts part of a trace to ShiViz, Mermaid or PlantUML. */
@Command(name = "export", description = "Converts a part of a trace to the notation of another tool.")
final class ExportCommand extends SimSubcommand {
    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "A trace, as sim run --trace FILE writes it, or a .run file.")
    private Path file;

    @Option(
            names = "--format",
            required = true,
            description = "shiviz (a log), mermaid or plantuml (sequence diagrams).")
    private TraceExporter.Format format;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Export only events from this time on, like 3s (default: the beginning).")
    private String from = "0";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "Export only events up to this time, like 5s (default: the end).")
    private String to;

    @Option(names = "--nodes", paramLabel = "N,...", split = ",", description = "Only these nodes (default: all).")
    private List<Integer> nodes = new ArrayList<>();

    @Option(names = "--heartbeats", description = "Include heartbeats and pre-votes in diagrams.")
    private boolean heartbeats;

    @Option(names = "--out", paramLabel = "FILE", description = "Output file (default: standard output).")
    private Path out;

    /** Reads the trace from the input file. If the file is a recorded run, replays the run to produce its trace. */
    private TraceFile loadTrace() throws IOException {
        if (!file.getFileName().toString().endsWith(".run")) {
            return TraceFile.read(file);
        }
        RunFile recorded = loadRunFile(file);
        Path trace = Files.createTempFile("regente", ".jsonl");
        try {
            try (RunOutputWriter files = new RunOutputWriter(recorded.scenario(), null, trace)) {
                Replay.Result again =
                        Replay.replayAndCompare(new ScenarioRun(recorded.scenario()), recorded, files.checkers());
                files.finish(again.outcome(), again.differences());
                printDifferences(file, again);
            }
            return TraceFile.read(trace);
        } finally {
            Files.deleteIfExists(trace);
        }
    }

    @Override
    int runCommand() throws IOException {
        long toNanos = to == null ? Long.MAX_VALUE : Units.parseNanos(to);
        String text = new TraceExporter(format, Units.parseNanos(from), toNanos, new TreeSet<>(nodes), heartbeats)
                .convert(loadTrace());
        if (out == null) {
            out().print(text);
        } else {
            Files.writeString(out, text);
        }
        return SUCCESS;
    }
}
