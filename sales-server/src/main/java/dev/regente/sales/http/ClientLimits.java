package dev.regente.sales.http;

import dev.regente.sales.domain.Role;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntPredicate;

/**
 * Limits what one client can take from all others: wrong passwords, passwords that are being hashed, new accounts. They
 * count at the node where the request arrives, because the coordinator cannot tell the clients of other nodes apart.
 */
final class ClientLimits {
    /** Wrong passwords of one client: 30 at once, afterwards 10 more each minute. */
    static final Rate WRONG_PASSWORDS = new Rate(10 / 60.0, 30);

    /** Requests of one client that wait for a password: from three nodes together fewer than {@link Passwords} queues. */
    static final int MAX_HASHING = 16;

    private final Services services;
    private final Clients clients;
    private final RateLimit<String> wrongPasswords = new RateLimit<>(WRONG_PASSWORDS);
    private final Optional<RateLimit<String>> newAccounts;
    private final ConcurrentMap<String, Integer> hashing = new ConcurrentHashMap<>();

    ClientLimits(Services services, Clients clients, Optional<Rate> newAccounts) {
        this.services = services;
        this.clients = clients;
        this.newAccounts = newAccounts.map(RateLimit::new);
    }

    /** A route that checks a password. */
    Routes.Route password(Routes.Route route) {
        return limited(route, wrongPasswords, status -> status == 401, "failed logins");
    }

    /** The route that creates accounts. Managers may create as many as they like. */
    Routes.Route newAccount(Routes.Route route) {
        if (newAccounts.isEmpty()) {
            return route;
        }
        // a taken CPF counts, too: nobody should find out quickly who has an account
        Routes.Route limited =
                limited(route, newAccounts.get(), status -> status == 201 || status == 409, "new accounts");
        return exchange -> (isManager(exchange) ? route : limited).answer(exchange);
    }

    private boolean isManager(Exchange exchange) {
        return exchange.optionalSession()
                .flatMap(services::loggedIn)
                .filter(user -> user.role() == Role.MANAGER)
                .isPresent();
    }

    /** @param counts whether a response with this status counts; until then the request does */
    private Routes.Route limited(Routes.Route route, RateLimit<String> limit, IntPredicate counts, String what) {
        return exchange -> {
            if (clients.isForwardedByNode(exchange)) {
                return route.answer(exchange);
            }
            String client = clients.of(exchange);
            limit.countAttempt(client, services.clock(), what + " from this address");
            int open = hashing.merge(client, 1, Integer::sum);
            exchange.answered().whenComplete((all, failure) -> {
                hashing.computeIfPresent(client, (key, count) -> count == 1 ? null : count - 1);
                if (!counts.test(exchange.status())) {
                    limit.giveBack(client);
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
