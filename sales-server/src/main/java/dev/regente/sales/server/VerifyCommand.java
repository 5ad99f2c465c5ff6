package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.replica.Position;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** The command {@code regente server verify}, which checks a node's database or a backup for damage. */
@Command(
        name = "verify",
        header = "Checks a node's data, or a backup.",
        description = "Checks a node's database or a backup for corruption, and compares its totals with its sales.",
        footer = {"", "Exit codes: 0 no problem found, 1 a problem was found, 2 invalid command line."})
final class VerifyCommand extends DataFileCommand {
    @Option(
            names = "--file",
            required = true,
            paramLabel = "FILE",
            description = "A backup file, or the sales.db of a stopped node.")
    private Path file;

    @Override
    public Integer call() {
        Optional<String> unreadable = findUnreadableReason(file);
        if (unreadable.isPresent()) {
            return reportUsageError(unreadable.get());
        }
        try {
            List<String> faults = DatabaseCopier.findIntegrityProblems(file);
            if (faults.isEmpty()) {
                Position end = DatabaseCopier.readPosition(file);
                warnOfEntriesOnlyInLog(file, end);
                return printResult("No problems found. The file contains the log up to entry " + end.index()
                        + ". Sales: " + DatabaseCopier.countSales(file));
            }
            faults.forEach(this::reportFailure);
            return ExitCode.SOFTWARE;
        } catch (DatabaseException e) {
            return reportFailure(e.getMessage());
        }
    }
}
