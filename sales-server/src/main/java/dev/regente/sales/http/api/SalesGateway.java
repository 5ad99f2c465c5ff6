package dev.regente.sales.http.api;

import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesData;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.http.access.RateLimiter;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.LogException;
import dev.regente.sales.log.SalesLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Gives the routes access to the sales system: authenticates callers, reads the state, submits commands to the
 * replicated log. Callbacks that are added to the returned stages never run on the threads of the replicated log, so
 * they may block.
 */
public final class SalesGateway {
    private final RouteContext services;
    private final SalesData database;
    private final SalesLog log;
    private final RateLimiter limiter;
    private final Executor workers;
    private final Executor decisionExecutor;

    /**
     * Creates the gateway.
     *
     * @param workers runs database reads
     * @param decisionExecutor runs the stages that follow a command's decision
     */
    public SalesGateway(RouteContext services, RateLimiter limiter, Executor workers, Executor decisionExecutor) {
        this.services = services;
        this.database = services.database();
        this.log = services.log();
        this.limiter = limiter;
        this.workers = workers;
        this.decisionExecutor = work -> {
            try {
                decisionExecutor.execute(work);
            } catch (RejectedExecutionException e) {
                throw LogException.unknownOutcome("the node is shutting down");
            }
        };
    }

    long nowMillis() {
        return services.clock().millis();
    }

    // ---- authentication

    /**
     * Authenticates the caller of a write. An unknown session may just not have been replicated yet, so the lookup is
     * repeated once this node's data is up to date.
     */
    CompletionStage<AuthenticatedUser> authenticate(ClientExchange exchange) {
        Value.Bytes session = exchange.requireSessionTokenHash();
        Optional<SalesData.Login> known = database.findCachedLogin(session);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(validateSession(session, known));
        }
        return CompletableFuture.supplyAsync(() -> database.findLogin(session), workers)
                .thenCompose(login -> login.isPresent()
                        ? CompletableFuture.completedFuture(validateSession(session, login))
                        : readLinearizable(view -> validateSession(session, view.findLogin(session))));
    }

    /** Authenticates the caller of a write that only managers may make. */
    CompletionStage<AuthenticatedUser> authenticateManager(ClientExchange exchange, String action) {
        return authenticate(exchange).thenApply(caller -> {
            caller.requireManager(action);
            return caller;
        });
    }

    /**
     * Validates a session and returns its user. From then on, the session's requests count against its own rate limit.
     */
    public AuthenticatedUser validateSession(Value.Bytes session, Optional<SalesData.Login> login) {
        if (login.isEmpty()) {
            limiter.removeSession(session);
            throw Problem.of(401, "no-session", "the session is unknown or has ended; log in again");
        }
        if (login.get().expiresMillis() <= nowMillis()) {
            throw Problem.of(401, "session-expired", "the session has expired; log in again");
        }
        limiter.addSession(session);
        return new AuthenticatedUser(login.get().user(), session);
    }

    // ---- reading

    /** Reads one consistent state for a logged-in caller: up to date, unless the caller accepts stale data. */
    public <T> CompletionStage<T> read(ClientExchange exchange, BiFunction<SalesView, AuthenticatedUser, T> query) {
        Value.Bytes session = exchange.requireSessionTokenHash();
        Function<SalesView, T> work = view -> query.apply(view, validateSession(session, view.findLogin(session)));
        return exchange.staleDataAgeMillis().isPresent()
                ? CompletableFuture.supplyAsync(() -> database.read(work), workers)
                : readLinearizable(work);
    }

    /** Reads one consistent state as {@link #read} does, but only for managers. */
    <T> CompletionStage<T> readAsManager(ClientExchange exchange, String action, Function<SalesView, T> query) {
        return read(exchange, (view, caller) -> {
            caller.requireManager(action);
            return query.apply(view);
        });
    }

    /** Reads a state that contains everything that was acknowledged before this call. */
    <T> CompletionStage<T> readLinearizable(Function<SalesView, T> query) {
        return log.confirmRead().thenApplyAsync(any -> database.read(query), workers);
    }

    // ---- writing

    /**
     * Submits a command to the log. If the command is declined, the stage fails with a {@link Problem}.
     *
     * @param kind the type of the expected decision
     */
    <D extends Decision> CompletionStage<D> submit(Command command, Class<D> kind) {
        checkAllVotersCanRead(command);
        return submit(CommandCodec.encode(command)).thenApply(decision -> {
            if (decision instanceof Decision.Declined declined) {
                throw Problem.of(declined);
            }
            return kind.cast(decision);
        });
    }

    /** Submits an encoded command, and returns the decision. */
    CompletionStage<Decision> submit(Value.Bytes payload) {
        // The empty callback moves all later stages to {@code decisionExecutor}, even after a failure.
        return log.submit(payload).whenCompleteAsync((decision, failure) -> {}, decisionExecutor);
    }

    /**
     * Rejects a command that a voting node with an older release cannot read. Such a node would halt on applying the
     * command. The check is skipped if the log already has entries in the command's format, since every running node
     * has then read them.
     */
    void checkAllVotersCanRead(Command command) {
        findVoterUnableToRead(CommandCodec.requiredLayout(command)).ifPresent(node -> {
            throw Problem.of(
                    409,
                    "old-node",
                    "node " + node.id().number()
                            + (node.layout() == 0
                                    ? " has not yet reported that it supports"
                                    : " runs an older release that does not support")
                            + (CommandCodec.requiredLayout(command) == CommandCodec.CLOSED_ACCOUNTS
                                    ? " closed accounts"
                                    : " returns, payment methods, customers and voiding imports")
                            + "; run the newest release on every node");
        });
    }

    /** Returns a voter that cannot read this format version of log entries, or has not yet reported that it can. */
    Optional<ClusterStatus.Node> findVoterUnableToRead(long layout) {
        return layout <= CommandCodec.VERSION || database.read(SalesView::formatVersion) >= layout
                ? Optional.empty()
                : log.status().findVoterUnableToRead(layout);
    }
}
