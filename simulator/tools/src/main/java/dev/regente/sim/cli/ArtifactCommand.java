package dev.regente.sim.cli;

import dev.regente.sim.sweep.MergedSweep;
import dev.regente.sim.sweep.SweepArtifact;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code sim artifact}: packages a {@linkplain dev.regente.sim.sweep sweep} so that others can reproduce it, or
 * compares a repeated sweep with such a package.
 */
@Command(
        name = "artifact",
        header = "Packages a sweep so that others can repeat it.",
        description =
                "Writes a folder with which others can check and repeat a sweep: scenario, seeds, versions, results,"
                        + " checksums and instructions. Or compares a repeated sweep with such a folder: exit status 0 if all runs"
                        + " have the same results, 1 if not.")
final class ArtifactCommand extends SimSubcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "DIR|FILE",
            description = "The result files (.shard) of one sweep, or directories that contain them.")
    private List<Path> inputs;

    @Option(names = "--out", paramLabel = "DIR", description = "Write the package to this new folder.")
    private Path out;

    @Option(
            names = "--compare",
            paramLabel = "DIR",
            description = "Compare the sweep's results with those of the package in this folder.")
    private Path published;

    @Override
    int runCommand() throws IOException {
        if (out == null && published == null) {
            throw new IllegalArgumentException(
                    "use --out DIR to write an artifact, or --compare DIR to compare with one");
        }
        List<Path> shards = MergeCommand.findShards(inputs);
        MergedSweep merge = MergedSweep.of(shards);
        printWarnings(MergeCommand.findWarnings(merge));
        Path folder = out != null ? out : shards.get(0).resolveSibling(".compared");
        if (out == null) {
            SweepArtifact.delete(folder);
        }
        try {
            SweepArtifact.write(merge, folder);
            return published == null ? reportWritten(merge) : compareWithPublished(folder);
        } finally {
            if (out == null) {
                SweepArtifact.delete(folder);
            }
        }
    }

    private int reportWritten(MergedSweep merge) {
        if (merge.ranOnUncommittedCode()) {
            printWarnings(List.of(
                    "the sweep ran on a build with uncommitted changes, so others cannot get this version; commit them,"
                            + " and run the sweep again"));
        }
        out().println(merge.runCount() + " runs of " + merge.scenarioName() + ": " + out
                + "; its README.md says how to repeat them");
        return SUCCESS;
    }

    private int compareWithPublished(Path folder) throws IOException {
        SweepArtifact.Comparison comparison = SweepArtifact.compare(published, folder);
        comparison.lines().forEach(out()::println);
        return comparison.same() ? SUCCESS : VIOLATED;
    }
}
