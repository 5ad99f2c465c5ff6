package dev.regente.examples.atm;

import dev.regente.examples.kit.demo.CommandRunner;
import picocli.CommandLine.Command;

/** {@code regente atm}: the commands of the cash machine example. */
@Command(
        name = "atm",
        mixinStandardHelpOptions = true,
        description = "A cash machine on several nodes; its lesson is fencing.",
        subcommands = {AtmServerCommand.class, AtmClientCommand.class})
public final class AtmCommand {
    /** Runs the lesson on fencing. */
    @Command(
            name = "demo",
            mixinStandardHelpOptions = true,
            description = "Runs a walk-through on three processes; the same as server --demo.")
    int demo() {
        return CommandRunner.run(new AtmServerCommand(), "--demo");
    }
}
