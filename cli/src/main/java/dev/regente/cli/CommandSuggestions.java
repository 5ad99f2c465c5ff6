package dev.regente.cli;

import dev.regente.sim.scenario.SpellingSuggestions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Suggests the command that the user probably meant. Each suggestion is worded so that it can be appended to an error
 * message.
 */
final class CommandSuggestions {
    private CommandSuggestions() {}

    /** Returns a suggestion for a misspelled command, or for a subcommand that was typed without its parent command. */
    static Optional<String> suggestCommand(String typed) {
        Map<String, String> meanings = new LinkedHashMap<>();
        Main.COMMANDS.forEach(command -> meanings.put(command.name(), command.name()));
        // Someone who types "serve" more likely means "server" than "sim serve".
        meanings.put("serve", "server");
        meanings.put("version", "--version");
        meanings.put("help", "--help");
        for (Main.Command command : Main.COMMANDS) {
            for (String name : new CommandLine(Main.instantiateCommand(command))
                    .getSubcommands()
                    .keySet()) {
                meanings.putIfAbsent(name, command.name() + " " + name);
            }
        }
        return SpellingSuggestions.findClosest(typed.toLowerCase(Locale.ROOT), List.copyOf(meanings.keySet()))
                .map(name -> formatSuggestion("regente " + meanings.get(name)));
    }

    /** Returns a suggestion for a misspelled subcommand. */
    static Optional<String> suggestSubcommand(ParameterException e) {
        CommandLine command = e.getCommandLine();
        // The commands node and run have no subcommands, and their class path lacks SpellingSuggestions.
        if (command.getSubcommands().isEmpty()
                || !(e instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()
                || unmatched.getUnmatched().isEmpty()) {
            return Optional.empty();
        }
        return SpellingSuggestions.findClosest(
                        unmatched.getUnmatched().get(0),
                        List.copyOf(command.getSubcommands().keySet()))
                .map(name -> formatSuggestion(command.getCommandSpec().qualifiedName() + " " + name));
    }

    private static String formatSuggestion(String command) {
        return "; did you mean \"" + command + "\"?";
    }
}
