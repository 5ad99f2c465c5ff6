package dev.regente.sim.cli;

import dev.regente.sim.experiment.Experiment;
import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sim experiment}: runs an {@link Experiment} and writes its report, or lists the available experiments. */
@Command(
        name = "experiment",
        header = "Runs a built-in experiment, or lists them.",
        description =
                "Runs an experiment in virtual time and prints its report as Markdown; without a name, lists the experiments.")
final class ExperimentCommand extends SimSubcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "An experiment's name (default: list them all).")
    private String name;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Write the report to this file, and its tables and charts next to it (default: standard output).")
    private Path out;

    @Option(names = "--seed", description = "Random seed (default: ${DEFAULT-VALUE}).", defaultValue = "1")
    private long seed;

    @Option(names = "--runs", description = "Number of repetitions (default: the experiment's own).")
    private Integer runs;

    @Override
    int runCommand() throws IOException {
        PrintWriter text = out();
        if (name == null) {
            Experiment.all().forEach(each -> text.printf("%-16s %s%n", each.name(), each.summary()));
            return SUCCESS;
        }
        if (runs != null && runs < 1) {
            throw new IllegalArgumentException("--runs must be 1 or more, not " + runs);
        }
        Experiment experiment = Experiment.named(name);
        PrintWriter err = err();
        Map<String, String> attachments = new TreeMap<>();
        String body = experiment.run(new Experiment.Settings(
                seed,
                runs == null ? 0 : runs,
                line -> {
                    err.println(line);
                    err.flush();
                },
                attachments::put));
        String version = RunFile.currentProgramVersion() == null ? "" : ", version " + RunFile.currentProgramVersion();
        int heading = body.indexOf('\n') + 1;
        String page = body.substring(0, heading) + "\nMade by `" + formatCommandLine() + "`" + version + ".\n"
                + body.substring(heading);
        if (out == null) {
            text.print(page);
        } else {
            Path folder = out.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(out, page);
            text.println("written: " + out);
            for (Map.Entry<String, String> attachment : attachments.entrySet()) {
                Path beside = out.resolveSibling(attachment.getKey());
                Files.writeString(beside, attachment.getValue());
                text.println("written: " + beside);
            }
        }
        return SUCCESS;
    }

    private String formatCommandLine() {
        return "regente sim experiment " + name
                + (seed == 1 ? "" : " --seed " + seed)
                + (runs == null ? "" : " --runs " + runs)
                + (out == null ? "" : " --out " + out.toString().replace('\\', '/'));
    }
}
