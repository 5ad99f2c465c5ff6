package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps Leases in memory, with the versions and conflicts of Kubernetes, for the quick build. The {@code *IT} use the real server. */
final class FakeApiServer implements AutoCloseable {
    private record Answer(int status, String body) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, ObjectNode> leases = new HashMap<>();
    private final Deque<Answer> refusals = new ArrayDeque<>();
    private final List<String> methods = new ArrayList<>();
    private int version;

    FakeApiServer() throws IOException {
        server.createContext("/apis/coordination.k8s.io/v1/namespaces/shop/leases", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Answers the next request with this status and message. */
    synchronized void refuseNext(int status, String message) {
        refusals.add(new Answer(
                status,
                LeaseApiClient.JSON.createObjectNode().put("message", message).toString()));
    }

    synchronized void delete(String name) {
        leases.remove(name);
    }

    /** Writes a holder, as another program would. */
    synchronized void setHolder(String name, String holder) {
        ((ObjectNode) leases.get(name).get("spec")).put("holderIdentity", holder);
        metadata(leases.get(name)).put("resourceVersion", Integer.toString(++version));
    }

    /** Returns the methods of the requests since the last call. */
    synchronized List<String> takeMethods() {
        List<String> taken = List.copyOf(methods);
        methods.clear();
        return taken;
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            methods.add(exchange.getRequestMethod());
            byte[] request = exchange.getRequestBody().readAllBytes();
            Answer answer = refusals.isEmpty() ? answer(exchange, request) : refusals.remove();
            byte[] body = answer.body().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Retry-After", "10");
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(HttpExchange exchange, byte[] request) {
        if (exchange.getRequestMethod().equals("GET")) {
            String path = exchange.getRequestURI().getPath();
            ObjectNode stored = leases.get(path.substring(path.lastIndexOf('/') + 1));
            return stored == null ? new Answer(404, "{}") : new Answer(200, stored.toString());
        }
        ObjectNode next = (ObjectNode) LeaseApiClient.parse(request);
        String name = metadata(next).get("name").asText();
        ObjectNode stored = leases.get(name);
        if (exchange.getRequestMethod().equals("POST")) {
            if (stored != null) {
                return new Answer(409, "{}");
            }
            metadata(next).put("uid", "uid-" + version);
        } else if (stored == null) {
            return new Answer(404, "{}");
        } else if (!metadata(stored)
                .get("resourceVersion")
                .equals(metadata(next).get("resourceVersion"))) {
            return new Answer(409, "{}");
        }
        metadata(next).put("resourceVersion", Integer.toString(++version));
        leases.put(name, next);
        return new Answer(stored == null ? 201 : 200, next.toString());
    }

    private static ObjectNode metadata(ObjectNode lease) {
        return (ObjectNode) lease.get("metadata");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
