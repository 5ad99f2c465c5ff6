package dev.regente.examples.clinic;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/**
 * Groups the subcommands of {@code regente clinic}, the appointment booking example: its server, its client and a
 * scripted demonstration.
 */
@Command(
        name = "clinic",
        mixinStandardHelpOptions = true,
        description = "A clinic's bookings, readable even without a leader.",
        subcommands = {ClinicServerCommand.class, ClinicClientCommand.class, ScriptedDemoCommand.class})
public final class ClinicCommand {}
