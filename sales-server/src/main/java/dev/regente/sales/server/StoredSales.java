package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What the data directory of a stopped server holds, for an operator who is about to rely on it alone.
 *
 * @param description lines with the numbers of sales and entries, and with a warning for each file that cannot be read
 * @param isEmpty whether the directory is known to hold no log entry
 */
public record StoredSales(String description, boolean isEmpty) {

    /** Returns whether a server with a replicated log has used the directory. */
    public static boolean hasDatabase(Path data) {
        return Files.exists(data.resolve("sales.db"));
    }

    /** Reads the database and the log. Blocks. */
    public static StoredSales read(Path data) {
        Path file = data.resolve("sales.db");
        Position applied = Position.START;
        boolean isEmpty = true;
        String database = "Warning: there is no " + file + ". That is normal only for a server with --store.\n";
        if (hasDatabase(data)) {
            try {
                applied = DatabaseCopier.readPosition(file);
                isEmpty = applied.index() == 0;
                database = "Sales: " + DatabaseCopier.countSales(file) + ", up to log entry " + applied.index() + ".\n";
            } catch (DatabaseException e) {
                isEmpty = false;
                database = "Warning: the sales cannot be counted: " + e.getMessage() + ".\n";
            }
        }
        try {
            ReplicaLog log = UnappliedEntries.readLog(data);
            return new StoredSales(database + describeLog(log, applied), isEmpty && log.lastIndex() == 0);
        } catch (IOException e) {
            return new StoredSales(
                    database + "Warning: the log cannot be read: " + DatabaseException.describeReason(e) + ".", false);
        }
    }

    private static String describeLog(ReplicaLog log, Position applied) {
        long base = log.base().index();
        boolean hasGap = applied.index() < base;
        return "Entries that are only in the log: " + UnappliedEntries.countAfter(hasGap ? log.base() : applied, log)
                + (hasGap ? ".\nWarning: the log begins after entry " + base + ", so earlier sales are missing." : ".");
    }
}
