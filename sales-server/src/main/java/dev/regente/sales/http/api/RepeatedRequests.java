package dev.regente.sales.http.api;

import dev.regente.election.kernel.Value;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.exchange.ClientExchange;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Gives all attempts of a request one effect, for commands that have no id in the log. Attempts are recognized by an
 * equal {@code Idempotency-Key}, session, path and body. Only this node remembers them, and only the latest. Thread-safe.
 */
final class RepeatedRequests<T> {
    private static final int MAX_REMEMBERED = 1000;

    private final Map<Value.Bytes, CompletableFuture<T>> results = new LinkedHashMap<>();

    /** Starts the action, unless an earlier attempt has started it and has not failed. */
    CompletionStage<T> runOnce(ClientExchange exchange, Supplier<CompletionStage<T>> action) {
        String key = exchange.header("Idempotency-Key");
        if (key == null) {
            return action.get();
        }
        Value.Bytes request = AuthenticatedUser.hashText(String.join(
                "\n",
                key,
                exchange.header("Authorization"),
                exchange.path(),
                new String(exchange.body(), StandardCharsets.ISO_8859_1)));
        synchronized (results) {
            CompletableFuture<T> result = results.get(request);
            if (result == null || result.isCompletedExceptionally()) {
                result = action.get().toCompletableFuture();
                results.put(request, result);
            }
            if (results.size() > MAX_REMEMBERED) {
                results.remove(results.keySet().iterator().next());
            }
            return result;
        }
    }
}
