package dev.regente.examples.atm;

import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/**
 * Reads and changes the bank's accounts within one database transaction, and enforces the bank's rules. The client
 * gives each operation an id, so a request that is repeated after a lost reply gets the original result and changes
 * nothing.
 */
record Accounts(Sql db, Clock clock) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd/MM/uuuu HH:mm:ss");
    private static final int MAX_ENTRIES = 50;
    private static final long MAX_ACCOUNTS = 100_000;

    /**
     * The kinds of operations, with their Portuguese protocol names: withdrawal, deposit, outgoing transfer, incoming
     * transfer and password change.
     */
    enum Kind {
        SAQUE,
        DEPOSITO,
        TRANSFERENCIA,
        RECEBIMENTO,
        TROCAR
    }

    record Account(String number, String name, String passwordHash, long cents) {}

    /**
     * An operation that a customer has requested. {@code other} is the other account of a transfer, and is empty for
     * all other operations.
     */
    record Order(String account, String id, Kind kind, long cents, String other) {
        Order {
            Refusal.unless(id.matches("[\\w.-]{1,64}"), "400", "id.invalid");
        }
    }

    /**
     * A completed operation. {@code other} is the other account of a transfer, {@code balance} is the balance in cents
     * after the operation, and {@code at} is the formatted date and time.
     */
    record Entry(Kind kind, long cents, String other, long balance, String at) {}

    /** Returns the given account number if it is valid, and throws a {@link Refusal} otherwise. */
    static String validateNumber(String typed) {
        Refusal.unless(typed.matches("[0-9]{4,14}"), "400", "account.invalid");
        return typed;
    }

    /** Returns the given account holder's name if it is valid, and throws a {@link Refusal} otherwise. */
    static String validateName(String typed) {
        Refusal.unless(typed.length() >= 2 && typed.length() <= 100, "400", "name.invalid");
        return typed;
    }

    void createTables() {
        db.update("""
                CREATE TABLE IF NOT EXISTS accounts (matricula VARCHAR(14) PRIMARY KEY, name VARCHAR(100) NOT NULL,
                    password VARCHAR(80) NOT NULL, cents BIGINT NOT NULL CHECK (cents >= 0))""");
        db.update("""
                CREATE TABLE IF NOT EXISTS operations (account VARCHAR(14) NOT NULL, number BIGINT NOT NULL,
                    id VARCHAR(80) NOT NULL, kind VARCHAR(20) NOT NULL, cents BIGINT NOT NULL, other VARCHAR(14) NOT NULL,
                    balance BIGINT NOT NULL, at VARCHAR(20) NOT NULL, day VARCHAR(10) NOT NULL,
                    PRIMARY KEY (account, id), UNIQUE (account, number))""");
    }

    boolean isEmpty() {
        return db.queryLong("SELECT COUNT(*) FROM accounts") == 0;
    }

    Optional<Account> find(String number) {
        return db.queryFirst(
                row -> new Account(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)),
                "SELECT matricula, name, password, cents FROM accounts WHERE matricula = ?",
                number);
    }

    long readBalance(String number) {
        return find(number).map(Account::cents).orElse(0L);
    }

    void openAccount(Account account) {
        Refusal.unless(find(account.number()).isEmpty(), "409", "account.taken");
        Refusal.unless(db.queryLong("SELECT COUNT(*) FROM accounts") < MAX_ACCOUNTS, "507", "bank.full");
        db.update(
                "INSERT INTO accounts VALUES (?, ?, ?, ?)",
                account.number(),
                account.name(),
                account.passwordHash(),
                account.cents());
    }

    /** Returns the bank statement of an account: its latest operations that moved money, the newest first. */
    List<Entry> readStatement(String number) {
        return queryEntries("cents > 0 ORDER BY number DESC LIMIT " + MAX_ENTRIES, number);
    }

    /** Returns the last withdrawal, deposit or outgoing transfer of an account, if there is any. */
    Optional<Entry> findLastOperation(String number) {
        return queryEntries("cents > 0 AND kind <> 'RECEBIMENTO' ORDER BY number DESC LIMIT 1", number).stream()
                .findFirst();
    }

    private List<Entry> queryEntries(String condition, Object... values) {
        String columns = "SELECT kind, cents, other, balance, at FROM operations WHERE account = ? AND ";
        return db.queryAll(Accounts::toEntry, columns + condition, values);
    }

    private static Entry toEntry(ResultSet row) throws SQLException {
        return new Entry(
                Kind.valueOf(row.getString(1)), row.getLong(2), row.getString(3), row.getLong(4), row.getString(5));
    }

    /**
     * Returns the result of an order that was already executed, or empty if the order is new.
     *
     * @throws Refusal if the order's id was already used for a different operation
     */
    Optional<Entry> findEarlierResult(Order order) {
        Optional<Entry> before =
                queryEntries("id = ?", order.account(), order.id()).stream().findFirst();
        before.ifPresent(entry -> Refusal.unless(
                entry.kind() == order.kind()
                        && entry.cents() == order.cents()
                        && entry.other().equals(order.other()),
                "409",
                "id.taken",
                order.id()));
        return before;
    }

    /** Executes an order, or returns its first result if it was executed before. */
    Entry execute(Order order, long dailyLimitCents) {
        return findEarlierResult(order).orElseGet(() -> switch (order.kind()) {
            case DEPOSITO -> post(order, order.cents());
            case SAQUE -> withdraw(order, dailyLimitCents);
            case TRANSFERENCIA -> transfer(order);
            case RECEBIMENTO, TROCAR ->
                throw new IllegalArgumentException(
                        order.kind() + " cannot be executed as an order; expected SAQUE, DEPOSITO or TRANSFERENCIA");
        });
    }

    /** Changes the password. This is an operation with an id like the others, though it moves no money. */
    Entry changePassword(Order order, String hash) {
        return findEarlierResult(order).orElseGet(() -> {
            db.update("UPDATE accounts SET password = ? WHERE matricula = ?", hash, order.account());
            return post(order, 0);
        });
    }

    private Entry withdraw(Order order, long dailyLimitCents) {
        long today = db.queryLong(
                "SELECT COALESCE(SUM(cents), 0) FROM operations WHERE account = ? AND day = ? AND kind = 'SAQUE'",
                order.account(),
                LocalDate.now(clock).toString());
        boolean allowed = today + order.cents() <= dailyLimitCents;
        Refusal.unless(allowed, "403", "limit", Money.formatForDisplay(dailyLimitCents - today));
        return post(order, -order.cents());
    }

    private Entry transfer(Order order) {
        String receiver = order.other();
        Refusal.unless(!receiver.equals(order.account()), "400", "account.same");
        Refusal.unless(find(receiver).isPresent(), "404", "account.missing");
        Entry sent = post(order, -order.cents());
        // Ids from clients cannot contain a slash, so this id cannot collide with one of them.
        String id = order.account() + "/" + order.id();
        post(new Entry(Kind.RECEBIMENTO, order.cents(), order.account(), 0, ""), receiver, id, order.cents());
        return sent;
    }

    private Entry post(Order order, long change) {
        return post(new Entry(order.kind(), order.cents(), order.other(), 0, ""), order.account(), order.id(), change);
    }

    /**
     * Adds {@code change} cents to the balance of an account, and records the operation. Throws a {@link Refusal} if
     * the balance would become negative.
     */
    private Entry post(Entry entry, String account, String id, long change) {
        long before = readBalance(account);
        Refusal.unless(before + change >= 0, "402", "balance.low", Money.formatForDisplay(before));
        db.update("UPDATE accounts SET cents = ? WHERE matricula = ?", before + change, account);
        String at = TIME.format(LocalDateTime.now(clock));
        db.update(
                """
                INSERT INTO operations SELECT ?, COALESCE(MAX(number), 0) + 1, ?, ?, ?, ?, ?, ?, ?
                FROM operations WHERE account = ?""",
                account,
                id,
                entry.kind().name(),
                entry.cents(),
                entry.other(),
                before + change,
                at,
                LocalDate.now(clock).toString(),
                account);
        return new Entry(entry.kind(), entry.cents(), entry.other(), before + change, at);
    }
}
