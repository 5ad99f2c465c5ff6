package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Optional;

/**
 * The users, stores, sales and other data that {@link SalesMachine} reads and changes when it applies the entries of
 * the replicated log. Only that class changes the data, and only on one thread. Each {@code put} method stores an
 * object, replacing any object with the same key.
 *
 * <p>A sale is called valid unless it is {@linkplain Sale void}.
 */
public interface SalesState {
    Optional<User> findUser(Cpf cpf);

    Optional<Chain> findChain(String id);

    Optional<Store> findStore(String id);

    /** Returns the sale with this id, void or not. */
    Optional<Sale> findSale(String id);

    Optional<Batch> findBatch(String id);

    /** Returns the recent failed logins to this account. */
    Optional<LoginFailures> findLoginFailures(Cpf cpf);

    /** Returns whether there is a manager whose account has not been closed. */
    boolean hasManager();

    /** Returns whether this {@linkplain Cpf CPF} belongs to a manager whose account has not been closed. */
    default boolean isManager(Cpf cpf) {
        return findUser(cpf)
                .filter(user -> user.role() == Role.MANAGER && !user.isClosed())
                .isPresent();
    }

    /** Returns whether there are no chains, no stores and no sales. Users do not count. */
    boolean isEmpty();

    void put(User user);

    void put(Session session);

    void put(Chain chain);

    void put(Store store);

    /** Adds a sale with a new id. */
    void add(Sale sale);

    /** Adds a sale if its id is new, and returns whether the sale was added. */
    default boolean addIfAbsent(Sale sale) {
        if (findSale(sale.id()).isPresent()) {
            return false;
        }
        add(sale);
        return true;
    }

    /** Adds all sales if their ids are new and distinct, otherwise none; returns whether it added them. */
    default boolean addAllIfAbsent(List<Sale> sales) {
        boolean free = sales.stream().map(Sale::id).distinct().count() == sales.size()
                && sales.stream().noneMatch(sale -> findSale(sale.id()).isPresent());
        if (free) {
            sales.forEach(this::add);
        }
        return free;
    }

    /** Marks an existing sale as void. */
    void markVoid(Sale voided);

    /** Marks a voided sale as valid. */
    void markValid(Sale sale);

    /** Returns the amount refunded for returned goods of the given sale, in cents. Voided returns do not count. */
    long sumReturns(String sale);

    Optional<Import> findImport(String id);

    void put(Import changed);

    /**
     * Assigns the most recently added sales to an import.
     *
     * @param sales the number of these sales
     * @param cents their sum
     */
    void addToImport(String id, int sales, long cents);

    /**
     * Returns up to {@code limit} sales of the import with the given id, in the order in which they were recorded.
     *
     * @param voided selects the sales: if empty, those that are not voided; otherwise those that were voided by this
     *     user, for this reason and at this time
     * @param limit the maximum number of sales
     */
    List<Sale> listImportSales(String id, Optional<Sale.Voiding> voided, int limit);

    /** Adds a batch with a new id. */
    void add(Batch batch);

    void put(LoginFailures failures);

    /** Resets the count of failed logins to this account, and unlocks it. */
    void clearLoginFailures(Cpf cpf);

    void closeSession(Value.Bytes tokenHash);

    /** Removes the sessions that had expired at this time. */
    void dropSessionsExpiredAt(long millis);

    /** Removes the sessions of this user that expire first, until at most {@code keep} are left. */
    void keepNewestSessions(Cpf cpf, int keep);

    /** Removes the sessions of this user, except the session whose token hash is {@code keep}. */
    void closeSessions(Cpf cpf, Optional<Value.Bytes> keep);

    /** Appends a line to the audit trail. Existing lines are never changed. */
    void appendAudit(Audit line);

    /**
     * A line of the audit trail.
     *
     * @param index the index of the log entry
     * @param what {@code register-user}, {@code first-manager}, {@code change-password}, {@code lock-account}, {@code
     *     close-account}, {@code void-sale}, {@code void-import}, {@code restore-import}, {@code import-batch}, {@code
     *     add-chain}, {@code add-store} or {@code seed}
     * @param subject the id of the changed object
     * @param by the CPF of the user who made the change; empty for a seller who signed up and for an operator
     * @param reason the given reason, if the change requires one
     */
    record Audit(long index, String what, String subject, String by, String reason, long atMillis) {
        /** Creates an audit line for voiding or restoring. */
        Audit(long index, String what, String subject, Sale.Voiding by) {
            this(index, what, subject, by.by().digits(), by.reason(), by.atMillis());
        }
    }

    /**
     * An imported file.
     *
     * @param file its name
     * @param by the user who imported it
     * @param atMillis wall-clock time of its first batch, in milliseconds since 1970
     * @param voided who voided it, why and when; empty for a valid import
     */
    record Import(String id, String file, Cpf by, long atMillis, Optional<Sale.Voiding> voided) {}

    /**
     * A recorded batch.
     *
     * @param recorded how many of its sales were new
     * @param repeated how many were already recorded
     */
    record Batch(String id, Value.Bytes contentHash, int recorded, int repeated) {}

    /**
     * The recent failed logins to an account.
     *
     * @param count the number of consecutive failed logins. The count starts again after a successful login, when the
     *     account is locked, and after a long time without a failed login
     * @param lastMillis wall-clock time of the last failed login, in milliseconds since 1970
     * @param lockedUntilMillis the wall-clock time until which the account is locked; 0 if the account is not locked
     */
    record LoginFailures(Cpf cpf, int count, long lastMillis, long lockedUntilMillis) {}
}
