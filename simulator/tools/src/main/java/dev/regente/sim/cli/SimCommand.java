package dev.regente.sim.cli;

import dev.regente.sim.explore.Explorable;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.SystemUnderTest;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/**
 * {@code sim}: the root command of the simulator, whose subcommands run, replay and analyse scenarios. Add it to
 * another picocli command as a subcommand, or start it with {@link #main}.
 */
@Command(
        name = "sim",
        description = "Simulates leader elections in virtual time, under faults.",
        mixinStandardHelpOptions = true,
        subcommands = {
            RunScenarioCommand.class,
            ReplayCommand.class,
            ExploreCommand.class,
            ValidateCommand.class,
            ShrinkCommand.class,
            WhyCommand.class,
            DiffCommand.class,
            CheckDeterminismCommand.class,
            FingerprintsCommand.class,
            SweepCommand.class,
            MergeCommand.class,
            ArtifactCommand.class,
            SummaryCommand.class,
            CompareCommand.class,
            ExperimentCommand.class,
            ExportCommand.class,
            ServeCommand.class,
            PlaygroundCommand.class,
            ViewCommand.class,
            SimCommand.ListCommand.class
        })
public class SimCommand implements Callable<Integer> {
    /** The headings of the list of commands. A command that none of them names is listed under the last. */
    private static final List<Map.Entry<String, List<String>>> GROUPS = List.of(
            Map.entry("Run and watch", List.of("run", "list", "playground", "serve", "view", "export")),
            Map.entry("Find and explain failures", List.of("explore", "replay", "shrink", "why", "diff")),
            Map.entry("Experiments", List.of("sweep", "summary", "compare", "merge", "artifact", "experiment")),
            Map.entry("Check the simulation itself", List.of("validate", "twin", "fingerprints")));

    private CommandSpec spec;

    @Spec
    void configure(CommandSpec command) {
        spec = command;
        command.usageMessage()
                .commandListHeading("")
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, SimCommand::formatCommands);
    }

    private static String formatCommands(CommandLine.Help help) {
        Map<String, String> lines = new LinkedHashMap<>();
        help.subcommands().forEach((name, command) -> {
            UsageMessageSpec usage = command.commandSpec().usageMessage();
            String summary = (usage.header().length > 0 ? usage.header() : usage.description())[0];
            lines.put(name, String.format("  %-13s %s%n", name, summary));
        });
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, List<String>> group : GROUPS) {
            text.append(String.format("%n%s:%n", group.getKey()));
            group.getValue().forEach(name -> text.append(lines.remove(name)));
        }
        return text + String.join("", lines.values());
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return SimSubcommand.INVALID_INPUT;
    }

    /** Runs one command and exits the JVM with the command's exit status. */
    public static void main(String[] args) {
        System.exit(createCommandLine().execute(args));
    }

    /**
     * Runs a scenario as {@code sim run NAME} does, and returns the exit status. This bypasses the command-line parser,
     * because loading the parser would take a third of the time of a short run.
     */
    public static int runScenario(String name, PrintWriter out, PrintWriter err) {
        return RunScenarioCommand.runWithDefaults(name, out, err);
    }

    /** Creates the picocli {@link CommandLine} for {@code sim}. */
    public static CommandLine createCommandLine() {
        return new CommandLine(new SimCommand()).setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Command(name = "list", description = "Lists bundled scenarios and systems.")
    static final class ListCommand extends SimSubcommand {
        @Override
        int runCommand() throws IOException {
            PrintWriter out = out();
            out.println("scenarios:");
            int width = BundledScenarios.names().stream()
                    .mapToInt(String::length)
                    .max()
                    .orElse(0);
            for (String name : BundledScenarios.names()) {
                out.println("  " + name + " ".repeat(width - name.length()) + "  "
                        + ScenarioSource.find(name).readHeaderComment());
            }
            out.println("models that only sim explore can run:");
            Explorable.all().forEach(each -> out.printf("  %-20s %s%n", each.name(), each.description()));
            out.println("systems:");
            for (SystemUnderTest system : SystemUnderTest.all()) {
                out.printf("  %-20s %s%n", system.name(), system.description());
            }
            return SUCCESS;
        }
    }
}
