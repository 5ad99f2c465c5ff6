package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.table.ShopCurrency;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends HTTP requests to the {@linkplain SalesClient coordinator}. It follows redirects and retries across lost
 * connections and elections, until a request gets a definite answer or its deadline passes. A retry is identical to the
 * first attempt, so a sale is never recorded twice. {@link RetryState} decides when and where to retry.
 *
 * <p>Thread-safe; calls block. This class follows redirects itself, instead of leaving that to the JDK, because the
 * session token may be sent only to the trusted nodes in the {@link TrustedNodes}.
 */
final class ClusterHttpClient implements RetryState.Transport {
    private static final int MAX_REPLY_BYTES = 8 << 20;
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    private final ObjectMapper json = new ObjectMapper();
    private final TrustedNodes nodes;
    private final RetryPolicy retries;
    private final Locale language;
    private final boolean plainHttpAllowed;
    private final Connections connections;
    private volatile Currency currency = ShopCurrency.DEFAULT;
    private volatile FailoverListener listener = FailoverListener.NONE;

    ClusterHttpClient(
            TrustedNodes nodes,
            RetryPolicy retries,
            Locale language,
            boolean plainHttpAllowed,
            TrustedAuthorities trust) {
        this.nodes = nodes;
        this.retries = retries;
        this.language = language;
        this.plainHttpAllowed = plainHttpAllowed;
        this.connections = new Connections(trust);
    }

    /**
     * A successful response: a 2xx status and its JSON body.
     *
     * @param lostBefore whether an earlier attempt, whose response was lost, may have carried out this request
     */
    record Reply(int status, JsonNode body, boolean lostBefore) {}

    /** Sets the listener that is informed when a request has to search for another coordinator. */
    void setListener(FailoverListener newListener) {
        listener = newListener;
    }

    /** Sends a request, and retries until it gets a definite answer or its deadline passes. */
    Reply send(ApiRequest request) throws SalesException {
        return new RetryState(request, nodes, retries, listener, this, System::nanoTime).run();
    }

    /**
     * Sends one GET request to one node, without retries; {@code token} is null if no session is needed.
     *
     * @throws FileNotFoundException if the node responds with 404
     */
    JsonNode getFromNode(NodeAddress node, String path, String token, Duration timeout)
            throws IOException, InterruptedException {
        if (token != null && !maySendSecrets(node)) {
            throw new IOException("refusing to send the session token over unencrypted HTTP");
        }
        HttpResponse<byte[]> response =
                awaitResponse(sendOnce(node, ApiRequest.forRead(path, token), () -> {}), timeout);
        if (response.statusCode() == 404) {
            throw new FileNotFoundException(path);
        }
        if (response.statusCode() != 200) {
            throw new IOException("HTTP status " + response.statusCode());
        }
        return json.readTree(response.body());
    }

    /**
     * Asks the known nodes, starting with the coordinator, for the cluster's member list, and adds the listed nodes to
     * the known ones. It stops at the first node that knows a coordinator, and skips unreachable nodes. A node that
     * knows no coordinator is not enough, because it may have been removed from the cluster and have an outdated list.
     */
    @Override
    public void discoverNodes() throws InterruptedException {
        for (NodeAddress node : nodes.listInPreferredOrder()) {
            try {
                JsonNode cluster = getFromNode(node, "/api/cluster", null, DISCOVERY_TIMEOUT);
                addMembers(cluster, node);
                if (cluster.path("leader").isNumber()) {
                    return;
                }
            } catch (IOException e) {
                // Try the next node. If no node responds, the client keeps using the nodes that the user gave.
            }
        }
    }

    /** Adds the nodes that a node's view of the cluster lists to the known ones. */
    void addMembers(JsonNode cluster, NodeAddress reporter) {
        nodes.addMembers(parseMembers(cluster, reporter));
    }

    @Override
    public void raiseConnectTimeout(Duration timeout) {
        connections.raiseConnectTimeout(timeout);
    }

    @Override
    public long fetchTermBehindProxy(NodeAddress address) throws InterruptedException {
        try {
            JsonNode cluster = getFromNode(
                    address, "/api/cluster", null, retries.minAttemptTime().dividedBy(2));
            boolean isOneNode = Collections.frequency(parseMembers(cluster, address), address) == 1;
            return cluster.path("nodes").size() > 1 && !isOneNode
                    ? cluster.path("term").asLong()
                    : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public void await(CountDownLatch event, long nanos) throws InterruptedException {
        event.await(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean maySendSecrets(NodeAddress node) {
        return plainHttpAllowed || !node.isReadableByOthers();
    }

    private static List<NodeAddress> parseMembers(JsonNode cluster, NodeAddress reporter) {
        List<NodeAddress> found = new ArrayList<>();
        for (JsonNode node : cluster.path("nodes")) {
            // The field "http" holds a node's address for client requests, while "address" is only for election
            // traffic. "http" is null until the node has announced that address.
            String text = node.path("http").asText("");
            try {
                found.add(NodeAddress.parse(text.contains("://") ? text : reporter.scheme() + "://" + text));
            } catch (IllegalArgumentException e) {
                // This node is added later, when it has announced its address.
            }
        }
        return found;
    }

    @Override
    public CompletableFuture<HttpResponse<byte[]>> sendOnce(NodeAddress node, ApiRequest request, Runnable onBytes) {
        HttpRequest.Builder message = HttpRequest.newBuilder(node.resolve(request.path()))
                .header("Accept", "application/json, application/problem+json")
                .header("Accept-Language", language.getLanguage());
        if (request.token() != null) {
            message.header("Authorization", "Bearer " + request.token());
        }
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.noBody();
        if (request.body() != null) {
            message.header("Content-Type", "application/json");
            body = HttpRequest.BodyPublishers.ofString(request.body());
        }
        if (request.idempotencyKey() != null) {
            message.header("Idempotency-Key", request.idempotencyKey().toString());
        }
        message.method(request.method(), body);
        return connections.client().sendAsync(message.build(), info -> {
            info.headers().firstValue(ShopCurrency.HEADER).ifPresent(this::learnCurrency);
            return new BoundedBodySubscriber(MAX_REPLY_BYTES, onBytes);
        });
    }

    /** A code that this JVM does not know becomes XXX, "no currency", so that no amount passes as another currency's. */
    private void learnCurrency(String code) {
        try {
            currency = Currency.getInstance(code);
        } catch (IllegalArgumentException unknown) {
            currency = Currency.getInstance("XXX");
        }
    }

    Currency currency() {
        return currency;
    }

    static HttpResponse<byte[]> awaitResponse(CompletableFuture<HttpResponse<byte[]>> answer, Duration timeout)
            throws IOException, InterruptedException {
        try {
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + timeout.toMillis() + " ms", e);
        } catch (CancellationException e) {
            throw new IOException("the request was cancelled", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException trouble) {
                throw trouble;
            }
            throw new IOException(e.getCause());
        } finally {
            answer.cancel(true);
        }
    }
}
