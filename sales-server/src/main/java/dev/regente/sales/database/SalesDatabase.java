package dev.regente.sales.database;

import dev.regente.election.kernel.Value;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.SalesMachine;
import dev.regente.sales.replica.Position;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node's own copy of the sales data, in an SQLite file. The data is built by applying the committed entries of the
 * replicated log. Each entry takes effect exactly once, because the index of the last applied entry (the applied index)
 * is stored in the same transaction as the entry's changes.
 *
 * <p>The file deliberately uses {@code synchronous=NORMAL} with a write-ahead log. A commit does not wait for the disk,
 * so a power failure may undo the last transactions, but never a part of a transaction. No data is lost in that case:
 * the applied index is undone together with the rows, so the node applies the lost entries again from the replicated
 * log, which is durable. {@code synchronous=OFF} would not be safe, because a power failure could then corrupt the
 * file. Before deleting old entries from the replicated log, call {@link #makeDurable}, and delete no entries beyond
 * the index that it returns.
 *
 * <p>{@link #apply}, {@link #applyWithoutCommit}, {@link #commit} and {@link #installSnapshot} must be called from a
 * single thread. {@link #read} is thread-safe, and blocks while all read connections are in use. All of these methods
 * throw {@link DatabaseException} when the database fails, and the open transaction is then rolled back.
 */
public final class SalesDatabase implements SalesDataReader {
    private static final int MAX_CACHED_LOGINS = 10_000;

    private final Path file;
    private final String node;
    private Connection writer;
    private StatementRunner statements;
    private SqlState state;
    private SalesMachine machine;
    private final ReadConnectionPool readers = new ReadConnectionPool();
    /** A cache of logins, replaced whenever accounts or sessions change. */
    private volatile Map<Value.Bytes, Login> logins = new ConcurrentHashMap<>();

    /** The log position of the state that readers see. */
    private volatile Position committed = Position.START;
    /**
     * The log position of the last entry applied in the open transaction; equal to {@code committed} if no transaction
     * is open.
     */
    private Position decided = Position.START;

    private Position installed = Position.START;

    /**
     * A committed log entry.
     *
     * @param payload a command; empty for an entry without one, such as the first entry that a new leader appends
     */
    public record CommittedEntry(long index, long term, Value.Bytes payload) {
        /** Creates an entry whose term does not matter. */
        public CommittedEntry(long index, Value.Bytes payload) {
            this(index, 0, payload);
        }
    }

    /**
     * The result of applying a log entry.
     *
     * @param decision whether the entry's command was accepted or rejected; empty if the entry has no command
     */
    public record Outcome(long index, Optional<Decision> decision) {}

    private SalesDatabase(Path file, String node) {
        this.file = file;
        this.node = node;
    }

    /**
     * Loads SQLite ahead of time, so that a temporary database can be opened even if only the node's data directory
     * allows that. A failure is left for the opening of the real database to report.
     */
    public static void tryLoadLibrary(Path data) {
        try {
            DatabaseFile.loadLibrary(data);
        } catch (SQLException e) {
            return;
        }
    }

    private void open() throws SQLException {
        writer = DatabaseFile.connect(file, false);
        statements = new StatementRunner(writer);
        state = new SqlState(statements);
        machine = new SalesMachine(state);
        DatabaseFile.prepareSchema(file, node, statements);
        committed = DatabaseFile.readPosition(statements);
        decided = committed;
        installed = DatabaseFile.readInstalledPosition(statements);
        writer.commit();
        readers.open(file);
    }

    /**
     * Opens or creates the file.
     *
     * @param node the name of the node that owns the file; the file of another node is rejected
     * @throws DatabaseException if the file is not a database, was written by a newer release, or belongs to another
     *     node
     */
    public static SalesDatabase open(Path file, String node) {
        SalesDatabase database = new SalesDatabase(file, node);
        try {
            database.open();
            return database;
        } catch (SQLException e) {
            closeAfterFailure(database);
            throw new DatabaseException("cannot open " + file, e);
        } catch (DatabaseException e) {
            closeAfterFailure(database);
            throw e;
        }
    }

    /**
     * Applies entries in one transaction, together with those that {@link #applyWithoutCommit} applied earlier.
     *
     * @param entries the entries in ascending order. Those at or below the applied index are skipped. The others must
     *     continue the log without a missing index
     * @return the outcomes of the entries that were not skipped
     */
    public List<Outcome> apply(List<CommittedEntry> entries) {
        List<Outcome> outcomes = new ArrayList<>();
        applyWithoutCommit(entries, outcomes::add);
        commit();
        return outcomes;
    }

    /**
     * Applies entries in a transaction that stays open until {@link #commit}, so that several calls can share one
     * transaction. Many small transactions would cost several times as much as one large transaction. Readers see the
     * effects only after the commit. The outcomes, however, are final immediately: they depend only on the durable log,
     * so applying the entries again after a crash would give the same outcomes.
     *
     * @param entries the entries, under the same conditions as for {@link #apply}
     * @param onOutcome receives each outcome immediately; it must not read from this database
     */
    public void applyWithoutCommit(List<CommittedEntry> entries, Consumer<Outcome> onOutcome) {
        try {
            for (CommittedEntry entry : entries) {
                long last = decided.index();
                if (entry.index() <= last) {
                    continue;
                }
                if (entry.index() != last + 1) {
                    throw new DatabaseException(
                            "entry " + entry.index() + " cannot follow entry " + last + ": there is a gap in the log");
                }
                Outcome outcome = new Outcome(entry.index(), applyCommand(entry));
                decided = new Position(entry.term(), entry.index());
                onOutcome.accept(outcome);
            }
        } catch (RuntimeException e) {
            rollBack(e);
            throw e;
        }
    }

    /** Returns whether the open transaction has entries that readers do not see yet. */
    public boolean hasUncommitted() {
        return decided.index() > committed.index();
    }

    /** Commits the open transaction, if there is one. Readers then see its effects. */
    public void commit() {
        try {
            if (hasUncommitted()) {
                state.flushTotals();
                statements.executeUpdate(
                        "UPDATE meta SET value = ? WHERE name = 'applied'", Long.toString(decided.index()));
                statements.executeUpdate(
                        "UPDATE meta SET value = ? WHERE name = 'applied_term'", Long.toString(decided.term()));
            }
            writer.commit();
        } catch (SQLException e) {
            rollBack(e);
            throw new DatabaseException("cannot commit a database transaction", e);
        } catch (RuntimeException e) {
            rollBack(e);
            throw e;
        }
        if (state.getAndClearLoginsChanged()) {
            logins = new ConcurrentHashMap<>();
        }
        committed = decided;
    }

    private Optional<Decision> applyCommand(CommittedEntry entry) {
        if (entry.payload().length() == 0) {
            return Optional.empty();
        }
        Command command;
        try {
            command = CommandCodec.decode(entry.payload());
        } catch (IllegalArgumentException e) {
            throw new DatabaseException(
                    "entry " + entry.index() + " cannot be read (" + e.getMessage()
                            + "); if a newer release wrote it, upgrade this node",
                    e);
        }
        return Optional.of(machine.apply(entry.index(), command));
    }

    @Override
    public long appliedIndex() {
        return committed.index();
    }

    /** Stores the id of the shop's time zone durably. Call it before the first entry is applied by this object. */
    public void storeZone(String zone) {
        statements.writeMeta("zone", zone);
        commit();
        makeDurable();
    }

    @Override
    public Optional<Login> findLogin(Value.Bytes tokenHash) {
        // Read the reference to the cache before querying. If an account changes in between, the outdated login then
        // goes into a cache that has already been discarded.
        Map<Value.Bytes, Login> known = logins;
        Login login = known.get(tokenHash);
        if (login != null) {
            return Optional.of(login);
        }
        Optional<Login> found = SalesDataReader.super.findLogin(tokenHash);
        if (known.size() < MAX_CACHED_LOGINS) {
            found.ifPresent(it -> known.put(tokenHash, it));
        }
        return found;
    }

    @Override
    public Optional<Login> findCachedLogin(Value.Bytes tokenHash) {
        return Optional.ofNullable(logins.get(tokenHash));
    }

    @Override
    public <T> T read(Function<SalesView, T> query) {
        return readers.withConnection(reader -> {
            reader.executeUpdate("BEGIN");
            try {
                return query.apply(new SalesView(reader));
            } finally {
                reader.executeUpdate("COMMIT");
            }
        });
    }

    /**
     * Writes the applied entries to disk, so that they survive a power failure. This method is thread-safe, and blocks
     * neither the writer nor the readers. It syncs only SQLite's write-ahead log. That is enough, because SQLite itself
     * syncs pages to the database file before it removes them from the write-ahead log.
     *
     * @return the applied index that is now durable; entries up to this index may be deleted from the replicated log
     */
    public long makeDurable() {
        long index = appliedIndex();
        Path wal = file.resolveSibling(file.getFileName() + "-wal");
        try (FileChannel channel = FileChannel.open(wal, StandardOpenOption.WRITE)) {
            channel.force(false);
        } catch (NoSuchFileException e) {
            return index;
        } catch (IOException e) {
            throw new DatabaseException("cannot sync " + wal + " to disk: " + e.getMessage(), e);
        }
        return index;
    }

    // ---- snapshots

    /**
     * Returns the log position of the last snapshot installed from another node, or {@link Position#START} if there was
     * none.
     */
    public Position installedSnapshotPosition() {
        return installed;
    }

    /**
     * Writes a consistent copy of the current state, while writes and reads continue. Thread-safe.
     *
     * @param target the file to write, which must not exist yet
     * @return the log position of the copy
     */
    public Position copyTo(Path target) {
        return DatabaseCopier.createCopy(file, target);
    }

    /** Returns about how many bytes {@link #copyTo} would write. Thread-safe. */
    public long estimateCopyBytes() {
        return DatabaseCopier.countUsedBytes(file);
    }

    /**
     * Replaces the database with a snapshot prepared by {@link DatabaseCopier#assignToNode}, in one atomic rename. Must be
     * called on the thread that calls {@link #apply}. Readers wait meanwhile.
     *
     * @return false if the snapshot is not newer than the database or a reader takes too long; nothing is changed in
     *     that case
     */
    public boolean installSnapshot(Path copy) {
        if (DatabaseCopier.readPosition(copy).index() <= appliedIndex()) {
            return false;
        }
        // The sender may be of a release that stores no zone, and this node goes on dating sales in its own.
        read(SalesView::findZone).ifPresent(zone -> DatabaseCopier.writeZone(copy, zone));
        try {
            if (!readers.closeWhenIdle()) {
                return false;
            }
            // Closing the last connection runs a checkpoint and removes the write-ahead log.
            statements.close();
            Path wal = file.resolveSibling(file.getFileName() + "-wal");
            if (Files.exists(wal) && Files.size(wal) > 0) {
                open();
                throw new DatabaseException(
                        "cannot install a snapshot from another node, because another program has"
                                + " sales.db open; close that program",
                        true);
            }
            Files.deleteIfExists(wal);
            AtomicFiles.replace(copy, file);
            open();
            logins = new ConcurrentHashMap<>();
            AtomicFiles.makeDurable(file.toAbsolutePath().getParent());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DatabaseException("interrupted while installing a snapshot");
        } catch (SQLException e) {
            throw new DatabaseException("cannot install the snapshot " + copy, e);
        } catch (IOException e) {
            throw new DatabaseException("cannot install the snapshot " + copy + ": " + e.getMessage(), e);
        }
    }

    /** Keeps the file from growing, as on a full disk. For tests. */
    void limitFileSize() {
        statements.queryFirst("PRAGMA max_page_count = 1", row -> row.getInt(1));
    }

    /**
     * Rolls back the open transaction. If the rollback fails, its error is attached to {@code failure}. That is
     * expected after errors such as a full disk, where SQLite has already rolled back and refuses to do so again.
     */
    private void rollBack(Exception failure) {
        state.onRollback();
        decided = committed;
        try {
            writer.rollback();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    private static void closeAfterFailure(SalesDatabase database) {
        if (database.statements != null) {
            database.close();
        }
    }

    @Override
    public void close() {
        readers.close();
        statements.close();
    }
}
