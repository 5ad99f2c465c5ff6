package dev.regente.examples.clinic;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/** {@code regente clinic}: the commands of the clinic example. */
@Command(
        name = "clinic",
        mixinStandardHelpOptions = true,
        description = "A clinic's bookings, readable even without a leader.",
        subcommands = {ClinicServerCommand.class, ClinicClientCommand.class, ScriptedDemoCommand.class})
public final class ClinicCommand {}
