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
 * request first arrives, because the {@linkplain dev.regente.sales.log.SalesLog coordinator} cannot tell which client
 * sent a forwarded request.
 */
public final class AccountLimits {
    /** The limit on one client's wrong passwords: a burst of 30, then 10 per minute. */
    public static final RateLimit WRONG_PASSWORDS = new RateLimit(10 / 60.0, 30);

    /**
     * The maximum number of password checks that one client may have in progress. The limit is low enough that a single
     * client cannot fill the queue of {@link PasswordHasher}, even by sending requests through three nodes.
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

    /** Wraps a route that checks a password, so that each client's failed logins and concurrent checks are limited. */
    public RouteTable.Route limitPasswordChecks(RouteTable.Route route) {
        return wrapWithLimit(route, wrongPasswords, status -> status == 401, "failed logins");
    }

    /**
     * Wraps the route that creates accounts, so that each client can create accounts only at a limited rate. Managers
     * are exempt.
     */
    public RouteTable.Route limitNewAccounts(RouteTable.Route route) {
        if (newAccounts.isEmpty()) {
            return route;
        }
        // A request for a CPF that already has an account (status 409) counts too. Otherwise a client could try many
        // CPFs quickly to find out who has an account.
        RouteTable.Route limited =
                wrapWithLimit(route, newAccounts.get(), status -> status == 201 || status == 409, "new accounts");
        return exchange -> (isManager(exchange) ? route : limited).answer(exchange);
    }

    private boolean isManager(ClientExchange exchange) {
        return exchange.findSessionTokenHash()
                .flatMap(services::findSessionUser)
                .filter(user -> user.role() == Role.MANAGER)
                .isPresent();
    }

    /**
     * Wraps a route so that each request counts against the client's {@code limit} when the request starts. Once the
     * response is sent, the count is undone unless {@code counts} accepts the response's status. The wrapper also
     * rejects a client that has more than {@link #MAX_HASHING} such requests in progress.
     *
     * @param counts returns whether a response with this status counts against the limit
     * @param what describes the counted requests in the error message, such as "failed logins"
     */
    private RouteTable.Route wrapWithLimit(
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
