package dev.regente.sim.cli;

import dev.regente.sim.causality.EventsByNode;
import dev.regente.sim.causality.RunDiff;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code sim diff}: shows the first event at which two recorded runs diverge, and the events that only one of them has.
 */
@Command(
        name = "diff",
        header = "Shows where two recorded runs differ.",
        description =
                "Compares two recorded runs by causal order: shows the first event at which they diverge, and the events that"
                        + " only one of them has. Exit status 0 if they differ only in timing, 1 if their events differ, 2 if the input is wrong.")
final class DiffCommand extends SimSubcommand {
    @Parameters(index = "0", paramLabel = "A", description = "A .run file.")
    private Path first;

    @Parameters(index = "1", paramLabel = "B", description = "The .run file to compare it with.")
    private Path second;

    @Option(
            names = "--show",
            description = "Maximum number of events to show for each run (default: ${DEFAULT-VALUE}).",
            defaultValue = "10")
    private int show;

    @Override
    int runCommand() throws IOException {
        if (show < 0) {
            throw new IllegalArgumentException("--show must be 0 or more, not " + show);
        }
        RunFile one = loadRunFile(first);
        RunFile other = loadRunFile(second);
        NodeLabels labels = NodeLabels.of(one.scenario());
        if (!labels.equals(NodeLabels.of(other.scenario()))) {
            throw new IllegalArgumentException(
                    "the runs cannot be compared: one numbers its nodes from 0 and the other from 1, or they differ in cluster.wins; give both scenarios the same cluster.wins, or cluster.from-zero: true");
        }
        RunDiff diff = new RunDiff(replayEvents(first, one), replayEvents(second, other));
        Consumer<String> out = line -> out().println(labels.relabelText(line));
        if (!diff.nodesInOnlyOneRun().isEmpty()) {
            out.accept(
                    "ignoring nodes that are in only one of the runs: " + String.join(", ", diff.nodesInOnlyOneRun()));
        }
        Optional<RunDiff.Divergence> divergence = diff.findFirstDivergence();
        if (divergence.isEmpty()) {
            out.accept("both runs have the same events, with the same causes");
            return SUCCESS;
        }
        RunDiff.Divergence at = divergence.get();
        out.accept(at.same() + " events are the same in both; then the runs diverge on " + at.place() + ":");
        out.accept("  A " + formatEventNumber(at.here()) + at.lineHere());
        out.accept("  B " + formatEventNumber(at.there()) + at.lineThere());
        printUniqueEvents("A", diff.eventsOnlyInFirstRun(), out);
        printUniqueEvents("B", diff.eventsOnlyInSecondRun(), out);
        return VIOLATED;
    }

    private static String formatEventNumber(int event) {
        return event < 0 ? "       " : String.format(Locale.ROOT, "%6d ", event);
    }

    private void printUniqueEvents(String name, List<RunDiff.UnmatchedEvent> singles, Consumer<String> out) {
        out.accept("only in " + name + ": " + singles.size() + " events");
        singles.stream()
                .limit(show)
                .forEach(each -> out.accept("    " + formatEventNumber(each.event()) + each.line()));
        if (singles.size() > show && show > 0) {
            out.accept("           ... (--show N for more)");
        }
    }

    private EventsByNode replayEvents(Path file, RunFile recorded) {
        EventsByNode log = new EventsByNode();
        printDifferences(file, Replay.replayAndCompare(new ScenarioRun(recorded.scenario()), recorded, List.of(log)));
        return log;
    }
}
