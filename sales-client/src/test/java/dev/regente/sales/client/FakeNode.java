package dev.regente.sales.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.sales.client.model.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A fake server with scripted replies for each path. It repeats the last reply, and records all requests. */
final class FakeNode implements AutoCloseable {
    /** A received request. */
    record Asked(String method, String path, String authorization, String language, String key, String body) {}

    /** A scripted reply. */
    private record Reply(int status, String location, String retryAfter, String body) {}

    private record Rule(String method, String path, Deque<Reply> replies) {}

    private static final int NO_REPLY = -2;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Rule> rules = new ArrayList<>();
    private final List<Asked> asked = new ArrayList<>();
    private volatile String currency = "BRL";

    private volatile BooleanSupplier mayReply = () -> true;

    FakeNode() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    NodeAddress address() {
        return new NodeAddress("http", "127.0.0.1", server.getAddress().getPort());
    }

    /**
     * Adds the next reply for this method and path. A path that ends with * matches all paths with that prefix.
     *
     * @param body JSON, with single quotes instead of double ones to be easy to read
     */
    FakeNode on(String method, String path, int status, String body) {
        return add(method, path, new Reply(status, null, null, body));
    }

    FakeNode redirect(String method, String path, String location) {
        return add(method, path, new Reply(307, location, null, ""));
    }

    /** Adds a reply with status 429 and this number of seconds in {@code Retry-After}. */
    FakeNode busy(String method, String path, String seconds, String body) {
        return add(method, path, new Reply(429, null, seconds, body));
    }

    /** Closes the connection after the request, without a reply. */
    FakeNode closeConnection(String method, String path) {
        return add(method, path, new Reply(-1, null, null, ""));
    }

    /** Leaves the request without a reply, so that the client's timeout ends it. */
    FakeNode neverReply(String method, String path) {
        return add(method, path, new Reply(NO_REPLY, null, null, ""));
    }

    /** Holds back all replies until the condition is true. */
    FakeNode replyWhen(BooleanSupplier condition) {
        mayReply = condition;
        return this;
    }

    FakeNode cluster(NodeAddress... members) {
        StringBuilder nodes = new StringBuilder();
        for (NodeAddress member : members) {
            nodes.append(nodes.isEmpty() ? "" : ",")
                    .append("{'id':1,'address':'127.0.0.1:1','role':'voter','http':'" + member + "\"}");
        }
        return on("GET", "/api/cluster", 200, "{'self':1,'leader':1,'term':7,'serving':true,'nodes':[" + nodes + "]}");
    }

    private synchronized FakeNode add(String method, String path, Reply reply) {
        Rule rule = find(method, path);
        if (rule == null) {
            rule = new Rule(method, path, new ArrayDeque<>());
            rules.add(rule);
        }
        rule.replies().add(reply);
        return this;
    }

    private Rule find(String method, String path) {
        return rules.stream()
                .filter(rule -> rule.method().equals(method)
                        && (rule.path().equals(path)
                                || (rule.path().endsWith("*")
                                        && path.startsWith(rule.path()
                                                .substring(0, rule.path().length() - 1)))))
                .findFirst()
                .orElse(null);
    }

    void setCurrency(String code) {
        currency = code;
    }

    synchronized List<Asked> asked() {
        return List.copyOf(asked);
    }

    synchronized List<Asked> asked(String path) {
        return asked.stream().filter(one -> one.path().equals(path)).toList();
    }

    private synchronized Reply next(Asked one) {
        asked.add(one);
        Rule rule = find(one.method(), one.path());
        if (rule == null && one.method().equals("GET") && one.path().equals("/api/session")) {
            return new Reply(200, null, null, "{'zone':'" + ZoneId.systemDefault() + "'}");
        }
        if (rule == null) {
            return new Reply(404, null, null, "{'title':'not scripted','outcome':'not-done'}");
        }
        return rule.replies().size() > 1
                ? rule.replies().poll()
                : rule.replies().peek();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Reply reply = next(new Asked(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                exchange.getRequestHeaders().getFirst("Authorization"),
                exchange.getRequestHeaders().getFirst("Accept-Language"),
                exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                body));
        while (!mayReply.getAsBoolean() && !threads.isShutdown()) {
            LockSupport.parkNanos(10_000_000);
        }
        if (reply.status() == NO_REPLY) {
            return;
        }
        if (reply.status() == -1) {
            exchange.close();
            return;
        }
        exchange.getResponseHeaders().add("Regente-Currency", currency);
        if (reply.location() != null) {
            exchange.getResponseHeaders().add("Location", reply.location());
        }
        if (reply.retryAfter() != null) {
            exchange.getResponseHeaders().add("Retry-After", reply.retryAfter());
        }
        byte[] bytes = reply.body().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(reply.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
