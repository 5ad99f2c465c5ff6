package dev.regente.examples.kit.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code demo} command of each example. It runs the example's {@code server} command with {@code --demo}. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Runs a scripted demonstration on three local nodes.")
public final class ScriptedDemoCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--protocol", description = "Also show the raw replies and the logs of the nodes.")
    private boolean showsProtocol;

    @Option(names = "--lang", paramLabel = "pt|en", description = "Language of the output; by default the system's.")
    private String language;

    @Override
    public Integer call() {
        Object server = spec.parent().subcommands().get("server").getCommand();
        List<String> options = new ArrayList<>(List.of("--demo"));
        if (showsProtocol) {
            options.add("--protocol");
        }
        if (language != null) {
            options.add("--lang=" + language);
        }
        return CommandRunner.runAs(spec.qualifiedName(), server.getClass(), options.toArray(String[]::new));
    }
}
