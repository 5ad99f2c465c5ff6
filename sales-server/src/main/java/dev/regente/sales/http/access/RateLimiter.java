package dev.regente.sales.http.access;

import dev.regente.election.kernel.Value;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.node.ServerMetrics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Rejects clients that exceed their request rate with 429 and {@code Retry-After}, before any other work is done. A
 * request counts against the limit of its login session, if this node knows that session to be valid. Requests with an
 * invalid session or without one count against the client's IP address, so a client cannot evade the limit with made-up
 * session tokens. Health checks are never rejected. Thread-safe.
 */
public final class RateLimiter {
    private final ServerMetrics metrics;
    private final ClientIdentifier clients;
    private final Optional<TokenBuckets<Value.Bytes>> sessions;
    private final Optional<TokenBuckets<String>> addresses;
    private final Optional<TokenBuckets<String>> logins;

    public RateLimiter(RequestLimits limits, ClientIdentifier clients, ServerMetrics metrics) {
        this.metrics = metrics;
        this.clients = clients;
        this.sessions = limits.session().map(TokenBuckets::new);
        this.addresses = limits.address().map(TokenBuckets::new);
        this.logins = limits.login().map(TokenBuckets::new);
    }

    /**
     * Counts a request against the limits of its client, and rejects the request if a limit is exceeded.
     *
     * @throws Problem with status 429 if the client has exceeded a limit
     */
    public void enforceLimits(ClientExchange exchange) {
        String path = exchange.path();
        if (path.startsWith("/health/")) {
            return;
        }
        boolean forwarded = clients.isForwardedByNode(exchange);
        if (!forwarded && requiresPasswordHashing(exchange.method(), path)) {
            // A request that hashes a password counts against the login limit of its address even if it has a session.
            // Anybody can get a session, and hashing is just as expensive with a session as without.
            enforceLimit(logins, clients.identify(exchange), "login", "to log in from this address");
        }
        Optional<Value.Bytes> session = exchange.findSessionTokenHash();
        if (session.isPresent() && sessions.isPresent() && sessions.get().contains(session.get())) {
            enforceLimit(sessions, session.get(), "session", "with this session");
        } else if (!forwarded && addresses.isPresent()) {
            enforceLimit(addresses, clients.identify(exchange), "address", "from this address");
        }
    }

    /**
     * Returns whether a request hashes a password: a login, new account or new password. Paths are compared by prefix,
     * so that a trailing slash does not bypass the limit.
     */
    private static boolean requiresPasswordHashing(String method, String path) {
        return method.equals("POST") && (path.startsWith("/api/session") || path.startsWith("/api/users"));
    }

    private <K> void enforceLimit(Optional<TokenBuckets<K>> limit, K caller, String name, String scope) {
        long waitNanos =
                limit.map(it -> it.tryAcquire(caller, System.nanoTime())).orElse(0L);
        if (waitNanos > 0) {
            metrics.countRateLimited(name);
            throw Problem.rateLimited(
                    "too-many-requests", TimeUnit.NANOSECONDS.toMillis(waitNanos), "too many requests " + scope);
        }
    }

    /** Marks a session as valid, so that its requests count against its own limit from now on. */
    public void addSession(Value.Bytes session) {
        sessions.ifPresent(limit -> limit.add(session, System.nanoTime()));
    }

    /** Forgets an ended session, so that its requests count against the client's address from now on. */
    public void removeSession(Value.Bytes session) {
        sessions.ifPresent(limit -> limit.remove(session));
    }
}
