package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.replica.Position;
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

/** The base class of the subcommands that work on a node's files and print a one-line result. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class DataFileCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    /** Prints the result, and returns the exit code for success. */
    final int printResult(String message) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(message);
        out.flush();
        return ExitCode.OK;
    }

    /** Prints an error, and returns the exit code for a wrong command line. */
    final int reportUsageError(String message) {
        printError(message);
        return ExitCode.USAGE;
    }

    /** Prints an error, and returns the exit code for a failed operation or a failed check. */
    final int reportFailure(String message) {
        printError(message);
        return ExitCode.SOFTWARE;
    }

    /**
     * Returns why a file cannot be read; empty if it can. Commands call this first, so that they do not report a
     * permission problem as a missing or corrupt file.
     */
    static Optional<String> findUnreadableReason(Path file) {
        try {
            Files.newInputStream(file).close();
            return Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.of("there is no " + file);
        } catch (IOException e) {
            return Optional.of("cannot read " + file + ": " + DatabaseException.describeReason(e));
        }
    }

    /** Prints a warning if the file is the database of a stopped node whose log goes beyond {@code end}. */
    final void warnOfEntriesOnlyInLog(Path file, Position end) {
        if (file.endsWith("sales.db")) {
            UnappliedEntries.findWarning(file.toAbsolutePath().getParent(), end).ifPresent(this::printError);
        }
    }

    final void printError(String message) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + message);
    }
}
