package dev.regente.examples.atm;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/** {@code regente atm}: the commands of the cash machine example. */
@Command(
        name = "atm",
        mixinStandardHelpOptions = true,
        description = "A cash machine whose database rejects a former leader.",
        subcommands = {AtmServerCommand.class, AtmClientCommand.class, ScriptedDemoCommand.class})
public final class AtmCommand {}
