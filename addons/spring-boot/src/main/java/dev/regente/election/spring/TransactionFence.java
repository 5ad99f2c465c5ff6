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
 * <p>The transaction must use the application's only or {@code @Primary} {@code DataSource}. Thread-safe.
 */
public interface TransactionFence {
    /**
     * Makes the current transaction commit only if no newer leader has used the resource. The check uses the fencing
     * token from {@link CurrentToken}, or else the token of this instance's current leadership. If a newer leader has
     * used the resource, this call or the commit throws {@link dev.regente.election.fencing.StaleTokenException}. After
     * a refusal the transaction is rolled back, even if the exception is caught.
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
