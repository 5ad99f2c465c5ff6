package dev.regente.cli;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import picocli.CommandLine;

/** The commands and subcommands that users see. */
final class Commands {
    private Commands() {}

    static Map<String, CommandLine> byName() {
        Map<String, CommandLine> all = new LinkedHashMap<>();
        for (Main.Command command : Main.COMMANDS) {
            collect("regente " + command.name(), new CommandLine(Main.instantiateCommand(command)), all);
            if (command.name().equals("node")) {
                collect("regente node members", new CommandLine(new MembersCommand("node")), all);
                collect("regente node force-alone", new CommandLine(new ForceAloneCommand("node")), all);
            } else if (command.name().equals("server")) {
                collect("regente server replace", new CommandLine(new ServerReplaceCommand()), all);
            }
        }
        return all;
    }

    private static void collect(String name, CommandLine command, Map<String, CommandLine> all) {
        if (!command.getCommandSpec().usageMessage().hidden() && !name.endsWith(" help")) {
            all.put(name, command);
            for (CommandLine sub : new LinkedHashSet<>(command.getSubcommands().values())) {
                collect(name + " " + sub.getCommandName(), sub, all);
            }
        }
    }
}
