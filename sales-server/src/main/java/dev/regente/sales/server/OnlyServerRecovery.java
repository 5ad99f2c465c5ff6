package dev.regente.sales.server;

import static dev.regente.election.platform.ShellWords.quote;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.Members;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.replica.ReplicaLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says how the only voter of a cluster keeps its sales when a file of its data directory is damaged. No other server can
 * send it a copy, so its own database and log are all that it has besides backups and observers. All methods block.
 */
final class OnlyServerRecovery {
    private static final String MANUAL = "\"Damaged files\" in docs/sales/operations.md";

    private final Path data;
    private final ElectionConfig config;

    private OnlyServerRecovery(Path data, ElectionConfig config) {
        this.data = data;
        this.config = config;
    }

    /** Returns empty for a server that has other voters, or keeps its sales in a shared database. */
    static Optional<OnlyServerRecovery> find(NodeSettings settings, Election stopped) {
        return settings.store == null && stopped.control().isOnlyVoter()
                ? Optional.of(new OnlyServerRecovery(settings.data, stopped.config()))
                : Optional.empty();
    }

    /** Throws if the database and the log do not fit together, so that the server would wait for ever or fail. */
    void checkDatabase(SalesDatabase database) throws StartException {
        ReplicaLog log;
        try {
            log = UnappliedEntries.readLog(data);
        } catch (IOException e) {
            // The start of the election reports a damaged log.
            return;
        }
        long applied = database.appliedIndex();
        if (applied < log.base().index()) {
            throw new StartException(
                    data.resolve("sales.db") + " was missing, or is an old copy. " + adviseWithoutDatabase(), null);
        }
        if (applied
                > Math.max(log.lastIndex(), database.installedSnapshotPosition().index())) {
            throw new StartException(
                    "the log in " + data + " is missing, or is older than sales.db. " + adviseWithDatabase(false),
                    null);
        }
    }

    /** Returns the advice for a missing or damaged file of the election or the log. */
    String adviseOnOtherFile() {
        return "This is the only voting server (if not, correct --peers, and start it again). "
                + (isDatabaseUsable() ? adviseWithDatabase(readUsefulLog().isPresent()) : adviseOnRestore());
    }

    /** Returns the advice for a database that cannot be opened. */
    String adviseWithoutDatabase() {
        Optional<ReplicaLog> log = readUsefulLog();
        if (log.filter(it -> it.base().index() == 0).isPresent()) {
            return "The log has all sales: move sales.db, sales.db-wal and sales.db-shm away, keep them, and start the"
                    + " server, which rebuilds them";
        }
        return "This is the only voting server, and its log does not reach back far enough to rebuild the file. "
                + (log.isPresent() ? adviseOnRestore() : adviseWithoutLog());
    }

    private String adviseWithDatabase(boolean hasLog) {
        return (hasLog
                        ? "All sales can be kept. "
                        : adviseOnObserver()
                                + "The sales in sales.db can be kept; the last ones before a crash may be missing. ")
                + "Run " + formatBackup(hasLog ? " --include-log" : "") + ", where FILE is a new file elsewhere. "
                + describeRestore();
    }

    private String adviseOnRestore() {
        if (readUsefulLog().isEmpty()) {
            return adviseWithoutLog();
        }
        return adviseOnObserver() + "Add the log to your newest backup, BACKUP: run "
                + formatBackup(" --include-log --from BACKUP")
                + ", where FILE is a new file elsewhere. " + describeRestore() + ". Without a backup, keep the"
                + " directory, and see " + MANUAL;
    }

    private String adviseWithoutLog() {
        return adviseOnObserver() + "The sales since your newest backup, FILE, will be missing. " + describeRestore()
                + ". Without a backup, see " + MANUAL;
    }

    private String formatBackup(String options) {
        return "'regente server backup --data " + quote(data) + " --to FILE" + options + "'";
    }

    private String describeRestore() {
        return "Then move the directory away, keep it, and run 'regente server restore --from FILE --data "
                + quote(data) + " --id " + config.self().number() + "'"
                + (config.roster().voters().equals(List.of(config.self()))
                        ? ""
                        : ". Start the server with only itself in --peers")
                + (findObserver().isEmpty()
                        ? ""
                        : ". An observer does not follow a restored server, so stop it, move its directory away too, and keep it");
    }

    private String adviseOnObserver() {
        return findObserver()
                .map(place -> "An observer may have all sales: stop it, and run 'regente server force-alone --data DIR"
                        + " --peers " + quote(place) + "' there, where DIR is its directory. That command counts its"
                        + " sales, and asks. Then start it with only itself in --peers. Otherwise: ")
                .orElse("");
    }

    /** Returns an observer of the settings or of the stored members, as {@code ID=ADDRESS}. */
    private Optional<String> findObserver() {
        Stream<String> listed = config.addresses().entrySet().stream()
                .filter(each -> !config.roster().votes(each.getKey()))
                .map(each -> each.getKey().number() + "=" + each.getValue());
        // The settings of an observer that was forced may still list it as one.
        return Stream.concat(listed, readStoredObservers())
                .filter(place -> !place.startsWith(config.self().number() + "="))
                .findFirst();
    }

    private Stream<String> readStoredObservers() {
        try {
            return Members.stored(data).stream()
                    .flatMap(stored -> Stream.of(stored.peers().split(",")))
                    .filter(place -> place.contains("/observer"))
                    .map(place -> place.substring(0, place.indexOf('/')));
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private boolean isDatabaseUsable() {
        Path file = data.resolve("sales.db");
        try {
            long base = readUsefulLog().map(log -> log.base().index()).orElse(1L);
            return Files.exists(file)
                    && DatabaseCopier.findIntegrityProblems(file).isEmpty()
                    && DatabaseCopier.readPosition(file).index() >= base;
        } catch (DatabaseException e) {
            return false;
        }
    }

    /** Returns the log, unless it is missing, damaged or empty. */
    private Optional<ReplicaLog> readUsefulLog() {
        try {
            return Optional.of(UnappliedEntries.readLog(data)).filter(log -> log.lastIndex() > 0);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
