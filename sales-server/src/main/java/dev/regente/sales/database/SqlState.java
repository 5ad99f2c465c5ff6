package dev.regente.sales.database;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.SalesState;
import dev.regente.sales.domain.Session;
import dev.regente.sales.domain.Store;
import dev.regente.sales.domain.User;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Implements {@link SalesState}, the data that log commands read and change, with SQL statements. All statements run
 * inside the open transaction of the connection that writes.
 */
final class SqlState extends SalesView implements SalesState {
    private static final int MAX_CACHED = 10_000;
    private static final int ROWS_PER_INSERT = 50;
    private static final String INTO_SALES =
            " INTO sales (id, seller, store, cents, date, date_given, product, note, original, payment, customer)"
                    + " VALUES ";
    private static final int COLUMNS = 11;
    private static final String VALUES = "(" + "?, ".repeat(COLUMNS - 1) + "?)";
    private static final String SKIP_EXISTING = " ON CONFLICT (id) DO NOTHING";
    private static final String INSERT_ONE = "INSERT" + INTO_SALES + VALUES;
    private static final String INSERT_IF_ABSENT = INSERT_ONE + SKIP_EXISTING;

    private final String insertManyIfAbsent;
    private final RunningTotals totals = new RunningTotals();
    /**
     * This map and {@code stores} cache the users and stores that sales refer to. The caches may contain uncommitted
     * changes, so they stay valid after a commit but must be cleared after a rollback.
     */
    private final Map<Cpf, User> users = new HashMap<>();

    private final Map<String, Store> stores = new HashMap<>();
    private boolean loginsChanged;

    SqlState(StatementRunner statements) {
        super(statements);
        // Without OR FAIL, SQLite copies each page that the statement changes, to be able to undo the statement alone.
        // A failure rolls back the whole transaction anyway.
        insertManyIfAbsent = (statements.isSqlite() ? "INSERT OR FAIL" : "INSERT")
                + INTO_SALES
                + (VALUES + ", ").repeat(ROWS_PER_INSERT - 1)
                + VALUES
                + SKIP_EXISTING;
    }

    @Override
    public Optional<User> findUser(Cpf cpf) {
        return getOrLoad(users, cpf, key -> super.findUser(key));
    }

    private static <K, V> Optional<V> getOrLoad(Map<K, V> cache, K key, Function<K, Optional<V>> load) {
        V cached = cache.get(key);
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<V> found = load.apply(key);
        if (cache.size() >= MAX_CACHED) {
            cache.clear();
        }
        found.ifPresent(value -> cache.put(key, value));
        return found;
    }

    @Override
    public Optional<Store> findStore(String id) {
        return getOrLoad(stores, id, key -> super.findStore(key));
    }

    @Override
    public void put(User user) {
        users.remove(user.cpf());
        loginsChanged = true;
        statements.executeUpdate(
                "INSERT INTO users (cpf, name, birth_year, role, password_hash) VALUES (?, ?, ?, ?, ?)"
                        + " ON CONFLICT (cpf) DO UPDATE SET name = excluded.name, birth_year = excluded.birth_year,"
                        + " role = excluded.role, password_hash = excluded.password_hash",
                user.cpf().digits(),
                user.name(),
                user.birthYear(),
                user.role().code(),
                user.passwordHash());
    }

    @Override
    public void put(Session session) {
        loginsChanged = true;
        statements.executeUpdate(
                "INSERT INTO sessions (token_hash, cpf, expires_millis) VALUES (?, ?, ?) ON CONFLICT (token_hash)"
                        + " DO UPDATE SET cpf = excluded.cpf, expires_millis = excluded.expires_millis",
                toHex(session.tokenHash()),
                session.cpf().digits(),
                session.expiresMillis());
    }

    @Override
    public void put(Chain chain) {
        statements.executeUpdate("INSERT INTO chains (id, name) VALUES (?, ?)", chain.id(), chain.name());
    }

    @Override
    public void put(Store store) {
        stores.remove(store.id());
        statements.executeUpdate(
                "INSERT INTO stores (id, name, cnpj, chain) VALUES (?, ?, ?, ?)",
                store.id(),
                store.name(),
                store.cnpj(),
                store.chain());
    }

    @Override
    public void add(Sale sale) {
        statements.executeUpdate(INSERT_ONE, toParameters(List.of(sale)));
        totals.add(sale, 1);
    }

    @Override
    public boolean addIfAbsent(Sale sale) {
        boolean added = statements.executeUpdate(INSERT_IF_ABSENT, toParameters(List.of(sale))) == 1;
        if (added) {
            totals.add(sale, 1);
        }
        return added;
    }

    @Override
    public boolean addAllIfAbsent(List<Sale> sales) {
        statements.executeUpdate("SAVEPOINT sales");
        int added = 0;
        for (int from = 0; from < sales.size() && added == from; ) {
            // Insert groups of 50 and then the rest one by one, so that two prepared statements serve batches of any
            // size.
            int to = from + ROWS_PER_INSERT <= sales.size() ? from + ROWS_PER_INSERT : from + 1;
            added += statements.executeUpdate(
                    to - from == 1 ? INSERT_IF_ABSENT : insertManyIfAbsent, toParameters(sales.subList(from, to)));
            from = to;
        }
        boolean all = added == sales.size();
        if (!all) {
            statements.executeUpdate("ROLLBACK TO SAVEPOINT sales");
        }
        statements.executeUpdate("RELEASE SAVEPOINT sales");
        if (all) {
            sales.forEach(sale -> totals.add(sale, 1));
        }
        return all;
    }

    private static String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static Object[] toParameters(List<Sale> sales) {
        Object[] values = new Object[COLUMNS * sales.size()];
        int at = 0;
        for (Sale sale : sales) {
            values[at++] = sale.id();
            values[at++] = sale.seller().digits();
            values[at++] = sale.store();
            values[at++] = sale.cents();
            values[at++] = sale.date().toString();
            values[at++] = sale.dateGiven() ? 1 : 0;
            values[at++] = sale.product();
            values[at++] = sale.note();
            values[at++] = emptyToNull(sale.details().original());
            values[at++] = emptyToNull(sale.details().payment());
            values[at++] = emptyToNull(sale.details().customer());
        }
        return values;
    }

    @Override
    public void markVoid(Sale voided) {
        Sale.Voiding by = voided.voided().orElseThrow();
        statements.executeUpdate(
                "UPDATE sales SET voided_by = ?, void_reason = ?, voided_at = ? WHERE id = ?",
                by.by().digits(),
                by.reason(),
                by.atMillis(),
                voided.id());
        totals.add(voided, -1);
    }

    @Override
    public void markValid(Sale sale) {
        statements.executeUpdate(
                "UPDATE sales SET voided_by = NULL, void_reason = NULL, voided_at = NULL WHERE id = ?", sale.id());
        totals.add(sale, 1);
    }

    @Override
    public void put(Import changed) {
        statements.executeUpdate(
                "INSERT INTO imports (id, file, by_whom, at_millis, voided_by, void_reason, voided_at)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET voided_by = excluded.voided_by,"
                        + " void_reason = excluded.void_reason, voided_at = excluded.voided_at",
                changed.id(),
                changed.file(),
                changed.by().digits(),
                changed.atMillis(),
                changed.voided().map(by -> by.by().digits()).orElse(null),
                changed.voided().map(Sale.Voiding::reason).orElse(null),
                changed.voided().map(Sale.Voiding::atMillis).orElse(null));
    }

    /**
     * Assigns the most recently added sales to the import {@code id}, by storing the range of their sequence numbers.
     * No other sale can lie in that range, because there is only one writer.
     */
    @Override
    public void addToImport(String id, int sales, long cents) {
        statements.executeUpdate(
                "INSERT INTO import_parts (import_id, first_seq, last_seq, count, cents)"
                        + " SELECT ?, MIN(seq), MAX(seq), COUNT(*), ? FROM (SELECT seq FROM sales ORDER BY seq DESC LIMIT ?) last",
                id,
                cents,
                sales);
    }

    @Override
    public void add(Batch batch) {
        statements.executeUpdate(
                "INSERT INTO batches (id, content_hash, recorded, repeated) VALUES (?, ?, ?, ?)",
                batch.id(),
                toHex(batch.contentHash()),
                batch.recorded(),
                batch.repeated());
    }

    @Override
    public void put(LoginFailures failures) {
        statements.executeUpdate(
                "INSERT INTO login_failures (cpf, count, last_millis, locked_until) VALUES (?, ?, ?, ?)"
                        + " ON CONFLICT (cpf) DO UPDATE SET count = excluded.count,"
                        + " last_millis = excluded.last_millis, locked_until = excluded.locked_until",
                failures.cpf().digits(),
                failures.count(),
                failures.lastMillis(),
                failures.lockedUntilMillis());
    }

    @Override
    public void clearLoginFailures(Cpf cpf) {
        statements.executeUpdate("DELETE FROM login_failures WHERE cpf = ?", cpf.digits());
    }

    @Override
    public void closeSessions(Cpf cpf, Optional<Value.Bytes> keep) {
        loginsChanged = true;
        statements.executeUpdate(
                "DELETE FROM sessions WHERE cpf = ? AND token_hash <> ?",
                cpf.digits(),
                keep.map(SalesView::toHex).orElse(""));
    }

    /** Writes the running totals. Call it before each commit. */
    void flushTotals() {
        totals.flush(statements);
    }

    /** Discards caches and totals after a rollback. */
    void onRollback() {
        totals.clear();
        users.clear();
        stores.clear();
        loginsChanged = false;
    }

    /** Returns whether accounts or sessions changed since the last call, and resets that flag. */
    boolean getAndClearLoginsChanged() {
        boolean changed = loginsChanged;
        loginsChanged = false;
        return changed;
    }

    @Override
    public void closeSession(Value.Bytes tokenHash) {
        loginsChanged = true;
        statements.executeUpdate("DELETE FROM sessions WHERE token_hash = ?", toHex(tokenHash));
    }

    @Override
    public void dropSessionsExpiredAt(long millis) {
        loginsChanged = true;
        statements.executeUpdate("DELETE FROM sessions WHERE expires_millis <= ?", millis);
    }

    @Override
    public void keepNewestSessions(Cpf cpf, int keep) {
        loginsChanged = true;
        // The token hash breaks ties, so that every node drops the same sessions.
        statements.executeUpdate(
                "DELETE FROM sessions WHERE token_hash IN (SELECT token_hash FROM sessions WHERE cpf = ?"
                        + " ORDER BY expires_millis DESC, token_hash LIMIT 1000000 OFFSET ?)",
                cpf.digits(),
                keep);
    }

    @Override
    public void appendAudit(Audit line) {
        statements.executeUpdate(
                "INSERT INTO audit (entry, what, subject, by_whom, reason, at_millis) VALUES (?, ?, ?, ?, ?, ?)",
                line.index(),
                line.what(),
                line.subject(),
                line.by(),
                line.reason(),
                line.atMillis());
    }
}
