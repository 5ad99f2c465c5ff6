package dev.regente.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code regente completion}: prints a script that enables tab completion of the commands and their options in bash and
 * zsh.
 */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = {
            "Prints completions for bash and zsh. To use them, run:",
            "  source <(regente completion)",
            "In zsh, first run:",
            "  autoload -U bashcompinit; bashcompinit"
        })
final class CompletionCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        CommandLine all = new CommandLine(CommandSpec.create());
        for (Main.Command command : Main.COMMANDS) {
            all.addSubcommand(command.name(), new CommandLine(Main.instantiateCommand(command)));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.print(AutoComplete.bash("regente", all));
        out.flush();
    }
}
