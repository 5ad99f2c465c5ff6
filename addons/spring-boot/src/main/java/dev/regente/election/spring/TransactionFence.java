package dev.regente.election.spring;

/**
 * A bean that fences the current Spring transaction: it commits only if no newer leader has used the same resource.
 *
 * <pre>{@code
 * @Transactional
 * public void ship(long order) {
 *     fence.atCommit("orders");
 *     ...
 * }
 * }</pre>
 *
 * <p>Call {@code atCommit} before the transaction reads anything. The first call under a fencing token stores that
 * token, so that older leaders commit nothing afterwards; it waits for at most twice {@code regente.fence-timeout}. The
 * fence takes no lock until the commit, so the transaction may be idle for any length of time before it commits. A call
 * during the commit, as from a {@code BEFORE_COMMIT} listener, checks the token at once.
 *
 * <p>The fence does not order transactions, so yours must lock what it reads. Do not mix it with the methods of {@link
 * dev.regente.election.fencing.JdbcGuard} that lock first. A transaction that outlasts twice {@code
 * regente.fence-timeout} gets a warning, once for each token, because it may be waiting for a frozen leader's rows.
 *
 * <p>The transaction must use the application's only or {@code @Primary} {@code DataSource}. Thread-safe.
 *
 * <p>If the guard's row is deleted, one transaction fails, and the next one seals again if its token belongs to a
 * leadership that is still valid.
 *
 * <p>A successor that has waited for twice the timeout gets a {@code DataAccessException}. The health indicator
 * {@code electionJobs} is DOWN while a wait lasts longer than a second, and for up to a minute after it has failed.
 */
public interface TransactionFence {
    /**
     * Makes the current transaction commit only if no newer leader has used the resource. The check uses the fencing
     * token from {@link CurrentToken}, or else the token of this instance's current leadership. If a newer leader has
     * used the resource, this call or the commit throws {@link dev.regente.election.fencing.StaleTokenException}. After
     * a refusal the transaction is rolled back, even if the exception is caught.
     *
     * <p>In a read-only transaction, the call only stores the token. With H2 and MariaDB's driver, {@code readOnly} is
     * only a hint and does not prevent writes, so there the token is checked at the commit too.
     *
     * <p>Where no transaction is left to fence, as in an {@code AFTER_COMMIT} listener with JPA, use the propagation
     * {@code REQUIRES_NEW}.
     *
     * @param resource the name of the protected data, as in {@link dev.regente.election.fencing.JdbcGuard#of}; only one
     *     election or job group may use it
     * @throws dev.regente.election.NotLeaderException if there is no current token and this instance is not the leader
     * @throws IllegalStateException if no transaction is active
     */
    void atCommit(String resource);

    /** Does the same as {@link #atCommit(String)} with a token that the caller has kept or received. */
    void atCommit(String resource, long token);
}
