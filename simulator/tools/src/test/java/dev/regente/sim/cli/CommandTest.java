package dev.regente.sim.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** Runs commands of {@code sim} and keeps their output. */
abstract class CommandTest {
    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();

    /** Runs a command and returns its exit status. */
    int sim(String... arguments) {
        CommandLine command = createEnglishCommandLine();
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(err));
        return command.execute(arguments);
    }

    /** Returns the command as it is on an English system, whatever the language of this one. */
    static CommandLine createEnglishCommandLine() {
        return SimCommand.createCommandLine()
                .setDefaultValueProvider(argument -> argument.paramLabel().equals("en|pt") ? "en" : null);
    }
}
