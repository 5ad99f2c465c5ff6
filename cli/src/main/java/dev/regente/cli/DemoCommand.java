package dev.regente.cli;

import dev.regente.cli.demo.DemoLauncher;
import dev.regente.election.Algorithm;
import dev.regente.election.picocli.AlgorithmConverter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code regente demo}: starts a real sales cluster on this machine, with one process per node, and runs an interactive
 * or automatic demonstration of failover.
 */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Start a sales cluster on this machine, kill its coordinators, and see that no sale is lost.")
public final class DemoCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--nodes", defaultValue = "3", description = "How many nodes, 3 to 9 (default: 3).")
    private int nodes;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port of node 1; the other nodes take the next ones (default: any free ports).")
    private Integer port;

    @Option(
            names = "--algorithm",
            defaultValue = "bully",
            converter = AlgorithmConverter.class,
            description = "The election algorithm: bully or ring (default: bully).")
    private Algorithm algorithm;

    @Option(
            names = "--auto",
            description = "Run unattended: record sales while nodes are killed and restarted, then check every"
                    + " sale. The exit status is 0 only if all checks pass.")
    private boolean auto;

    @Option(names = "--seconds", description = "With --auto: how long to sell, 10 to 3600 (default: 30).")
    private int seconds = 30;

    @Option(
            names = "--clients",
            defaultValue = "4",
            description = "With --auto: how many clients sell at once (default: 4).")
    private int clients;

    @Option(names = "--rate", description = "With --auto: the total number of sales per second (default: 100).")
    private int rate = 100;

    @Option(names = "--json", paramLabel = "FILE", description = "With --auto: write the report to this file, as JSON.")
    private Path json;

    @Option(
            names = "--no-rehearsal",
            description =
                    "Start the servers without the JVM warm-up: they are ready sooner, and their first answers are slow.")
    private boolean skipWarmUp;

    @Option(names = "--lang", paramLabel = "pt|en", description = "Language of the menus; by default the system's.")
    private String language;

    @Override
    public Integer call() throws Exception {
        requireInRange("--nodes", nodes, 3, 9);
        if (port != null) {
            requireInRange("--port", port, 1, 65536 - nodes);
        }
        requireInRange("--seconds", seconds, 10, 3600);
        requireInRange("--clients", clients, 1, 64);
        requireInRange("--rate", rate, 1, 5000);
        require(
                language == null || language.equals("pt") || language.equals("en"),
                "--lang must be pt or en, not " + language);
        Locale locale = language == null ? Locale.getDefault() : Locale.forLanguageTag(language);
        List<String> server = new ArrayList<>(List.of("--algorithm", AlgorithmConverter.word(algorithm)));
        if (!auto) {
            server.add("--demo-controls");
        }
        if (skipWarmUp) {
            server.add("--no-rehearsal");
        }
        DemoLauncher demo = new DemoLauncher(
                new DemoLauncher.Settings(nodes, AlgorithmConverter.word(algorithm), seconds, clients, rate),
                port == null ? OptionalInt.empty() : OptionalInt.of(port),
                server,
                locale,
                spec.commandLine().getOut());
        return auto ? demo.runAutomatic(json) : demo.runInteractive();
    }

    private void requireInRange(String option, int value, int min, int max) {
        require(value >= min && value <= max, option + " must be between " + min + " and " + max + ", not " + value);
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
