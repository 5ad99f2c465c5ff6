package dev.regente.examples.atm;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/** {@code regente atm}: the commands of the cash machine example. */
@Command(
        name = "atm",
        mixinStandardHelpOptions = true,
        description = "A cash machine on several nodes; demonstrates fencing.",
        subcommands = {AtmServerCommand.class, AtmClientCommand.class, ScriptedDemoCommand.class})
public final class AtmCommand {}
