package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that reads or writes the files of a node, and prints one line. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class StateCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    /** Prints the result; returns the exit code for success. */
    final int done(String message) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(message);
        out.flush();
        return ExitCode.OK;
    }

    /** Prints an error; returns the exit code for a wrong command line. */
    final int refused(String message) {
        complain(message);
        return ExitCode.USAGE;
    }

    /** Prints an error; returns the exit code for a failure, or for a fault that was found. */
    final int failed(String message) {
        complain(message);
        return ExitCode.SOFTWARE;
    }

    /** Returns why a file cannot be read; empty if it can. A file that this user may not see is neither missing nor damaged. */
    static Optional<String> whyUnreadable(Path file) {
        try {
            Files.newInputStream(file).close();
            return Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.of("there is no " + file);
        } catch (IOException e) {
            return Optional.of("cannot read " + file + ": " + DatabaseException.reason(e));
        }
    }

    private void complain(String message) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + message);
    }
}
