package dev.regente.sales.server;

import dev.regente.election.Attachment;
import dev.regente.election.kernel.InvariantBroken;
import dev.regente.election.platform.ShellWords;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The entries that a node has in its log, but not in its database. A crash leaves some, and a node that never hears
 * from a coordinator again never applies them. Its files do not tell which of them were acknowledged.
 */
final class UnappliedEntries {
    /** The owner of a copy with such entries. No node can take it for its own database without a restore. */
    private static final String OWNER = "a backup";

    private UnappliedEntries() {}

    /** Returns a warning if the node is stopped, and its log goes beyond {@code applied} or cannot be read. */
    static Optional<String> findWarning(Path data, Position applied) {
        try {
            long count = Attachment.isInUse(data) ? 0 : countAfter(applied, readLog(data));
            return count == 0
                    ? Optional.empty()
                    : Optional.of("this file lacks " + count + (count == 1 ? " entry" : " entries")
                            + " of the node's log, which may hold acknowledged sales. For a complete copy, run: regente"
                            + " server backup --data " + ShellWords.quote(data) + " --to FILE --include-log");
        } catch (IOException e) {
            return Optional.of("this file may lack sales that are only in the node's log, which cannot be read: "
                    + DatabaseException.describeReason(e));
        }
    }

    /**
     * Writes a copy of a node's database with its whole log applied, and returns the copy's position.
     *
     * @param backup a backup that takes the place of the node's database
     */
    static Position createCopyWithLog(Path data, Optional<Path> backup, Path target) {
        try {
            // The log is read first, because a running node may compact it beyond an earlier copy of the database.
            ReplicaLog log = readLog(data);
            Path scratch = Files.createTempDirectory(target.toAbsolutePath().getParent(), "unfinished-backup-");
            Path copy = scratch.resolve("sales.db");
            try {
                if (backup.isPresent()) {
                    copyBackup(backup.get(), log, copy);
                } else {
                    copyDatabase(data, copy);
                }
                apply(log, copy);
                return DatabaseCopier.createCopy(copy, target);
            } finally {
                for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
                    Files.deleteIfExists(Path.of(copy + suffix));
                }
                Files.delete(scratch);
            }
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot copy " + data + " with its log to " + target + ": " + DatabaseException.describeReason(e));
        }
    }

    private static void copyBackup(Path backup, ReplicaLog log, Path copy) throws IOException {
        List<String> faults = DatabaseCopier.findIntegrityProblems(backup);
        if (!faults.isEmpty()) {
            throw new IOException(backup + " failed verification: " + faults.get(0));
        }
        Position end = DatabaseCopier.createCopy(backup, copy);
        if (end.index() < log.base().index() || !log.containsOrHasCompacted(end)) {
            throw new IOException("the log does not continue " + backup + ", which ends at entry " + end.index()
                    + ". Use a newer backup of this cluster. If there is none, restore that backup itself; the sales"
                    + " since then will be missing, so keep the data directory");
        }
    }

    private static void copyDatabase(Path data, Path copy) throws IOException {
        if (Attachment.isInUse(data)) {
            DatabaseCopier.createCopy(data.resolve("sales.db"), copy);
            return;
        }
        // As the only user of these files, SQLite would merge them, and so change the directory.
        for (String name : List.of("sales.db", "sales.db-wal")) {
            if (Files.exists(data.resolve(name))) {
                try (InputStream content = Files.newInputStream(data.resolve(name))) {
                    Files.copy(content, copy.resolveSibling(name));
                }
            }
        }
        if (Attachment.isInUse(data)) {
            throw new IOException("the node has started meanwhile; try again");
        }
    }

    private static void apply(ReplicaLog log, Path copy) throws IOException {
        Position applied = DatabaseCopier.assignToNode(copy, OWNER);
        if (applied.index() < log.base().index()) {
            throw new IOException("the database ends at entry " + applied.index() + ", but the log begins after entry "
                    + log.base().index() + ". Use another node, or name a newer backup with --from");
        }
        try (SalesDatabase database = SalesDatabase.open(copy, OWNER)) {
            database.apply(LongStream.rangeClosed(applied.index() + 1, applied.index() + countAfter(applied, log))
                    .mapToObj(index -> new SalesDatabase.CommittedEntry(
                            index, log.entry(index).term(), log.entry(index).payload()))
                    .toList());
        }
    }

    /** Returns 0 for a log that contradicts the database, because a snapshot has then superseded that log. */
    static long countAfter(Position applied, ReplicaLog log) {
        return log.containsOrHasCompacted(applied) ? log.lastIndex() - applied.index() : 0;
    }

    static ReplicaLog readLog(Path data) throws IOException {
        try {
            LogHeapCheck.check(data, Runtime.getRuntime().maxMemory());
            return ReplicaLog.fromJournal(Attachment.readRecords(data, "replica", ReplicaLog.STORE));
        } catch (NoSuchFileException e) {
            // A restored node has no log before its first start.
            return new ReplicaLog();
        } catch (StartException e) {
            throw new IOException("the log is too large for the heap; raise -Xmx in REGENTE_JAVA_OPTS", e);
        } catch (InvariantBroken e) {
            throw new IOException("the records of the log do not fit together", e);
        } catch (IOException e) {
            throw Attachment.isInUse(data)
                    ? new IOException("the node may be writing to its log; stop it first", e)
                    : e;
        }
    }
}
