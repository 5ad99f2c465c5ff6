package dev.regente.sim.cli;

import dev.regente.sim.view.TraceFile;
import dev.regente.sim.view.TraceMerger;
import dev.regente.sim.view.ViewFiles;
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
 * {@code sim view}: writes a trace, or the merged traces of several real nodes, as an HTML page or a single trace file.
 */
@Command(name = "view", description = "Shows a trace, or the merged traces of several nodes.")
final class ViewCommand extends SimSubcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "A trace of sim run, or the traces of all nodes of a cluster (regente node --trace FILE).")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--html", paramLabel = "FILE", description = "Write the page here.")
    private Path html;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write the trace here, as JSON lines.")
    private Path trace;

    @Override
    int run() throws IOException {
        if (html == null && trace == null) {
            throw new IllegalArgumentException(
                    "name an output: --html FILE for a web page, or --trace FILE for a" + " single merged trace");
        }
        List<List<TraceFile>> all = new ArrayList<>();
        for (Path file : files) {
            all.add(TraceFile.readAll(file));
        }
        boolean oneRun = all.size() == 1
                && all.get(0).size() == 1
                && !all.get(0).get(0).head().path("origin").asText().equals("node");
        TraceFile shown = oneRun ? all.get(0).get(0) : TraceMerger.of(all);
        ViewFiles.write(shown, html, trace);
        PrintWriter printed = out();
        printed.printf(
                Locale.ROOT,
                "%d events of %d nodes%s%n",
                shown.events().size(),
                shown.head().path("nodes").size(),
                oneRun ? "" : ", clocks adjusted by up to " + shown.head().path("skewMillis") + " ms");
        return HELD;
    }
}
