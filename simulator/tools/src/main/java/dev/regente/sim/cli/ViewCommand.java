package dev.regente.sim.cli;

import dev.regente.sim.view.RunOutputWriter;
import dev.regente.sim.view.TraceFile;
import dev.regente.sim.view.TraceMerger;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim view}. It reads the trace of a simulated run, or merges the traces that the nodes of a real
 * cluster have written. It writes the result as an HTML page, as a single trace file, or as both.
 */
@Command(name = "view", description = "Shows a trace, or the merged traces of several nodes.")
final class ViewCommand extends SimSubcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "A trace of sim run, or the traces of all nodes of a cluster (--trace FILE of node or lab node).")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--html", paramLabel = "FILE", description = "Write the page here.")
    private Path html;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write the trace here, as JSON lines.")
    private Path trace;

    @Override
    int runCommand() throws IOException {
        if (html == null && trace == null) {
            throw new IllegalArgumentException(
                    "name an output: --html FILE for a web page, or --trace FILE for a single merged trace");
        }
        List<List<TraceFile>> all = new ArrayList<>();
        for (Path file : files) {
            all.add(TraceFile.readAll(file));
        }
        boolean oneRun = all.size() == 1
                && all.get(0).size() == 1
                && !all.get(0).get(0).head().path("origin").asText().equals("node");
        TraceFile shown = oneRun ? all.get(0).get(0) : TraceMerger.mergeTraces(all);
        RunOutputWriter.write(shown, html, trace);
        PrintWriter printed = out();
        printed.printf(
                Locale.ROOT,
                "%d events of %d nodes%s%n",
                shown.events().size(),
                shown.head().path("nodes").size(),
                oneRun ? "" : ", clocks adjusted by up to " + shown.head().path("skewMillis") + " ms");
        return SUCCESS;
    }
}
