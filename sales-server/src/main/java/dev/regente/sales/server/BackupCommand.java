package dev.regente.sales.server;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.replica.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente server backup}: writes a consistent copy of a node's state, even while the node runs. */
@Command(
        name = "backup",
        header = "Writes a backup of a node, which may be running.",
        description = "Writes a consistent copy of a node's database to a file. The node can keep running.",
        footer = {"", "Exit codes: 0 backup written, 1 backup failed, 2 invalid command line."})
final class BackupCommand extends DataFileCommand {
    @Option(names = "--data", required = true, paramLabel = "DIR", description = "The node's data directory.")
    private Path data;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "FILE",
            description = "The backup file to create. It must not exist yet.")
    private Path target;

    @Option(
            names = "--include-log",
            description = "Also copy the sales that a crash has left only in the node's log, even those that were never"
                    + " acknowledged. The data directory is not changed.")
    private boolean includesLog;

    @Option(
            names = "--from",
            paramLabel = "BACKUP",
            description =
                    "With --include-log, if the node's sales.db is damaged: add the log to this earlier backup instead.")
    private Path earlier;

    @Override
    public Integer call() {
        if (earlier != null && !includesLog) {
            return reportUsageError("--from can be used only with --include-log");
        }
        Path file = earlier == null ? data.resolve("sales.db") : earlier;
        Optional<String> unreadable = findUnreadableReason(file);
        if (unreadable.isPresent()) {
            return reportUsageError(unreadable.get()
                    + (earlier == null
                            ? ". --data must be a node's data directory, and you must run this command as the node's user"
                            : ""));
        }
        if (Files.exists(target)) {
            return reportUsageError(target + " already exists; choose another file");
        }
        // Only a complete backup gets the final name, which a rotation or a restore would take for one.
        try (UnfinishedBackup unfinished = UnfinishedBackup.begin(target)) {
            return writeBackup(file, unfinished.file());
        } catch (IOException e) {
            return reportFailure("cannot write " + target + ": " + DatabaseException.describeReason(e));
        }
    }

    private int writeBackup(Path file, Path unfinished) {
        try {
            BackupMembership members = BackupMembership.readForBackup(data);
            Position end = includesLog
                    ? UnappliedEntries.createCopyWithLog(data, Optional.ofNullable(earlier), unfinished)
                    : DatabaseCopier.createCopy(file, unfinished);
            warnOfEntriesOnlyInLog(file, end);
            if (end.index() == 0) {
                // A rotation would replace the good backups with such files.
                return reportFailure(
                        "the database in " + data + " has no log entry: the node is new, has lost its data,"
                                + " or has yet to copy it. Back up a node that is ready. No backup was written");
            }
            DatabaseCopier.writeMembers(unfinished, members.format());
            publish(unfinished);
            return printResult("Wrote a backup up to log entry " + end.index() + " to " + target);
        } catch (DatabaseException | IllegalArgumentException e) {
            return reportFailure(e.getMessage().replace(unfinished.toString(), target.toString()));
        } catch (IOException e) {
            return reportFailure(
                    "cannot read the cluster membership in " + data + ": " + DatabaseException.describeReason(e));
        }
    }

    private void publish(Path unfinished) {
        try {
            Files.move(unfinished, target);
            AtomicFiles.makeDurable(target.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new DatabaseException("cannot write " + target + ": " + DatabaseException.describeReason(e));
        }
    }
}
