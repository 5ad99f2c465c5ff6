package dev.regente.examples.atm;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/**
 * Groups the subcommands of {@code regente atm}, the cash machine example: its server, its client and a scripted
 * demonstration.
 */
@Command(
        name = "atm",
        mixinStandardHelpOptions = true,
        description = "A cash machine whose database rejects a former leader.",
        subcommands = {AtmServerCommand.class, AtmClientCommand.class, ScriptedDemoCommand.class})
public final class AtmCommand {}
