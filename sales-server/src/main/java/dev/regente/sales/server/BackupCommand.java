package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.StateCopy;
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
        description = "Writes a consistent copy of a node's state into a file; the node may go on with its work.",
        footer = {"", "Exit codes: 0 written, 1 not written, 2 the command line is wrong."})
final class BackupCommand extends DataFileCommand {
    @Option(names = "--data", required = true, paramLabel = "DIR", description = "The directory of the node.")
    private Path data;

    @Option(names = "--to", required = true, paramLabel = "FILE", description = "The copy; must not exist.")
    private Path target;

    @Override
    public Integer call() {
        Path file = data.resolve("sales.db");
        Optional<String> unreadable = unreadableReason(file);
        if (unreadable.isPresent()) {
            return usageError(unreadable.get() + "; --data is the directory of a node, and only its user may read it");
        }
        if (Files.exists(target)) {
            return usageError(target + " exists already: choose another file");
        }
        try {
            RestoredCluster members = RestoredCluster.ofNode(data);
            long index = StateCopy.create(file, target).index();
            StateCopy.writeMembers(target, members.text());
            return printResult("the state up to entry " + index + " is in " + target);
        } catch (DatabaseException | IllegalArgumentException e) {
            return failure(e.getMessage());
        } catch (IOException e) {
            return failure("cannot read the members in " + data + ": " + DatabaseException.reason(e));
        }
    }
}
