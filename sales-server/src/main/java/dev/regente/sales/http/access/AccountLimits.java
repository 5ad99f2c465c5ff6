package dev.regente.sales.http.access;

import dev.regente.sales.domain.Role;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.node.RouteContext;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntPredicate;

/**
 * Limits each client's failed logins, concurrent password checks and new accounts. The limits apply on the node where a
 * request first arrives, because the coordinator (the leader) cannot tell which client sent a forwarded request.
 */
public final class AccountLimits {
    /** The limit on one client's wrong passwords: a burst of 30, then 10 per minute. */
    public static final RateLimit WRONG_PASSWORDS = new RateLimit(10 / 60.0, 30);

    /**
     * The maximum concurrent password checks per client. The limit is so low that one client cannot fill the queue of
     * {@link PasswordHasher}, even by sending requests through three nodes.
     */
    static final int MAX_HASHING = 16;

    private final RouteContext services;
    private final ClientIdentifier clients;
    private final TokenBuckets<String> wrongPasswords = new TokenBuckets<>(WRONG_PASSWORDS);
    private final Optional<TokenBuckets<String>> newAccounts;
    private final ConcurrentMap<String, Integer> hashing = new ConcurrentHashMap<>();

    public AccountLimits(RouteContext services, ClientIdentifier clients, Optional<RateLimit> newAccounts) {
        this.services = services;
        this.clients = clients;
        this.newAccounts = newAccounts.map(TokenBuckets::new);
    }

    /** Adds the limits to a route that checks a password. */
    public RouteTable.Route limitPasswordChecks(RouteTable.Route route) {
        return withLimit(route, wrongPasswords, status -> status == 401, "failed logins");
    }

    /** Adds the limits to the route that creates accounts. Managers are exempt. */
    public RouteTable.Route limitNewAccounts(RouteTable.Route route) {
        if (newAccounts.isEmpty()) {
            return route;
        }
        // A CPF that is already taken counts too, so that nobody can quickly find out who has an account.
        RouteTable.Route limited =
                withLimit(route, newAccounts.get(), status -> status == 201 || status == 409, "new accounts");
        return exchange -> (isManager(exchange) ? route : limited).answer(exchange);
    }

    private boolean isManager(ClientExchange exchange) {
        return exchange.findSessionTokenHash()
                .flatMap(services::findSessionUser)
                .filter(user -> user.role() == Role.MANAGER)
                .isPresent();
    }

    /**
     * Wraps a route so that each request counts against {@code limit} when it starts. The count is undone if the
     * response has a status that should not count.
     *
     * @param counts returns whether a response with this status counts against the limit
     */
    private RouteTable.Route withLimit(
            RouteTable.Route route, TokenBuckets<String> limit, IntPredicate counts, String what) {
        return exchange -> {
            if (clients.isForwardedByNode(exchange)) {
                return route.answer(exchange);
            }
            String client = clients.identify(exchange);
            limit.countAttempt(client, services.clock(), what + " from this address");
            int open = hashing.merge(client, 1, Integer::sum);
            exchange.whenResponseSent().whenComplete((all, failure) -> {
                hashing.computeIfPresent(client, (key, count) -> count == 1 ? null : count - 1);
                if (!counts.test(exchange.status())) {
                    limit.refund(client);
                }
            });
            if (open > MAX_HASHING) {
                throw Problem.retryLater(
                        429, "too-many-requests", 1, "too many logins from this address at the same time; try again");
            }
            return route.answer(exchange);
        };
    }
}
