package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.UserTextSanitizer;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

/**
 * Parses the command-line arguments of a picocli command and runs it. An error is printed as one line, never as a stack
 * trace.
 */
public final class CommandRunner {
    private CommandRunner() {}

    /**
     * Runs a command.
     *
     * @return the exit status: 0 for success, 1 for a failure, 2 for a wrong command line or configuration
     */
    public static int run(Object command, String... arguments) {
        return execute(new CommandLine(command), arguments);
    }

    /** Runs a command on behalf of the one that the user has typed, whose name appears in errors. */
    static int runAs(String typedName, Object command, String... arguments) {
        return execute(new CommandLine(command).setCommandName(typedName), arguments);
    }

    private static int execute(CommandLine command, String... arguments) {
        return command.setParameterExceptionHandler((e, args) -> {
                    String name = e.getCommandLine().getCommandSpec().qualifiedName();
                    e.getCommandLine().getErr().println(name + ": " + formatOnOneLine(e) + "; see " + name + " --help");
                    return ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((e, line, parsed) -> {
                    line.getErr().println(line.getCommandSpec().qualifiedName() + ": " + formatOnOneLine(e));
                    return e instanceof IllegalArgumentException ? ExitCode.USAGE : ExitCode.SOFTWARE;
                })
                .execute(arguments);
    }

    private static String formatOnOneLine(Exception e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return UserTextSanitizer.toSingleLine(message.strip().replaceAll("[:;,]?\\s*\\R\\s*", "; "));
    }
}
