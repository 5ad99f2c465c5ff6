package dev.regente.examples.kit.demo;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command {@code demo} of each example, which runs the lesson of the command {@code server} beside it. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Runs a walk-through on three processes; the same as server --demo.")
public final class LessonCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Object server = spec.parent().subcommands().get("server").getCommand();
        return CommandRunner.run(server.getClass(), "--demo");
    }
}
