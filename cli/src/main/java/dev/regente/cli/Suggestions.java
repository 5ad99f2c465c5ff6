package dev.regente.cli;

import dev.regente.sim.scenario.SimilarWord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Finds the command that somebody probably meant, and returns it as the end of an error message. */
final class Suggestions {
    private Suggestions() {}

    /** For a misspelled command, or a subcommand that was typed without its command. */
    static Optional<String> forCommand(String typed) {
        Map<String, String> meanings = new LinkedHashMap<>();
        Main.COMMANDS.forEach(command -> meanings.put(command.name(), command.name()));
        meanings.put("serve", "server"); // more likely than "sim serve"
        meanings.put("version", "--version");
        meanings.put("help", "--help");
        for (Main.Command command : Main.COMMANDS) {
            for (String name :
                    new CommandLine(Main.instance(command)).getSubcommands().keySet()) {
                meanings.putIfAbsent(name, command.name() + " " + name);
            }
        }
        return SimilarWord.of(typed.toLowerCase(Locale.ROOT), List.copyOf(meanings.keySet()))
                .map(name -> question("regente " + meanings.get(name)));
    }

    /** For a misspelled subcommand. */
    static Optional<String> forSubcommand(ParameterException e) {
        if (!(e instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()
                || unmatched.getUnmatched().isEmpty()) {
            return Optional.empty();
        }
        CommandLine command = e.getCommandLine();
        return SimilarWord.of(
                        unmatched.getUnmatched().get(0),
                        List.copyOf(command.getSubcommands().keySet()))
                .map(name -> question(command.getCommandSpec().qualifiedName() + " " + name));
    }

    private static String question(String command) {
        return "; did you mean \"" + command + "\"?";
    }
}
