package dev.regente.examples.clinic;

import dev.regente.examples.kit.demo.CommandRunner;
import picocli.CommandLine.Command;

/** {@code regente clinic}: the commands of the clinic example. */
@Command(
        name = "clinic",
        mixinStandardHelpOptions = true,
        description = "A clinic's appointments on several nodes; its lesson is degraded mode.",
        subcommands = {ClinicServerCommand.class, ClinicClientCommand.class})
public final class ClinicCommand {
    /** Runs the lesson on degraded mode. */
    @Command(
            name = "demo",
            mixinStandardHelpOptions = true,
            description = "Runs a walk-through on three processes; the same as server --demo.")
    int demo() {
        return CommandRunner.run(new ClinicServerCommand(), "--demo");
    }
}
