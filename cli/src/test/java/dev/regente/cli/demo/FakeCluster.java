package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.kit.FreePorts;
import dev.regente.sales.client.model.NodeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Three fake servers in this process that share their data and elect at once. Faulty ones lose the first sale of one
 * seller and count the first of another twice, so that tests can show that the check finds this.
 */
final class FakeCluster implements DemoCluster, AutoCloseable {
    private static final String LOST = "12345678901";
    private static final String DOUBLED = "23456789012";

    private record Sold(String cpf, long cents) {}

    private final ObjectMapper json = new ObjectMapper();
    private final Set<String> faulty = new TreeSet<>();
    private final List<Integer> ports;
    private final Map<Integer, HttpServer> servers = new TreeMap<>();
    private final Map<String, Sold> sales = new TreeMap<>();
    private final List<Sold> counted = new ArrayList<>();
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private long takeoverNanos = 300_000_000;
    /** A started node takes over from a running leader only after it was polled, however busy the machine is. */
    private final Set<Integer> unseen = new TreeSet<>();

    private long electAtNanos;
    private int leader;
    private long term;
    private int logins;

    FakeCluster(boolean isFaulty) throws IOException {
        if (isFaulty) {
            faulty.addAll(List.of(LOST, DOUBLED, BackgroundSeller.CPF));
        }
        this.ports = FreePorts.find(3);
        for (int id : nodeIds()) {
            start(id);
        }
    }

    @Override
    public List<Integer> nodeIds() {
        return List.of(1, 2, 3);
    }

    @Override
    public NodeAddress address(int id) {
        return new NodeAddress("http", "127.0.0.1", ports.get(id - 1));
    }

    @Override
    public synchronized boolean isRunning(int id) {
        return servers.containsKey(id);
    }

    @Override
    public long pid(int id) {
        return 1000L + id;
    }

    @Override
    public synchronized void start(int id) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(id - 1)), 50);
        server.createContext("/", exchange -> handle(id, exchange));
        server.setExecutor(requests);
        server.start();
        servers.put(id, server);
        unseen.add(id);
        electAtNanos = System.nanoTime() + takeoverNanos;
    }

    @Override
    public void kill(int id) {
        HttpServer server;
        synchronized (this) {
            server = servers.remove(id);
            if (leader == id) {
                leader = 0;
            }
            electAtNanos = System.nanoTime() + 50_000_000;
        }
        server.stop(0);
    }

    /** Called at each request. The demonstration sends requests all the time. */
    private void electIfDue() {
        if (System.nanoTime() - electAtNanos < 0) {
            return;
        }
        int best = servers.keySet().stream().mapToInt(id -> id).max().orElse(0);
        if (best != leader && (leader == 0 || takeoverNanos == 0 || !unseen.contains(best))) {
            leader = best;
            term++;
        }
    }

    /** Makes a restarted principal take over before anybody can see it as a follower. */
    synchronized void takeOverAtOnce() {
        takeoverNanos = 0;
    }

    synchronized int logins() {
        return logins;
    }

    private void handle(int id, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String path = exchange.getRequestURI().getPath();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        Answer answer =
                answer(id, path, query, body, exchange.getRequestHeaders().getFirst("Authorization"));
        if (answer.status() == 307) {
            exchange.getResponseHeaders().add("Location", answer.body());
        }
        byte[] bytes = answer.status() == 307 ? new byte[0] : answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private record Answer(int status, String body) {}

    private synchronized Answer answer(int id, String path, String query, String body, String authorization)
            throws IOException {
        electIfDue();
        if (path.equals("/api/cluster")) {
            unseen.remove(id);
            return new Answer(200, cluster(id));
        }
        if (query.contains("stale=true")) {
            return path.startsWith("/api/sales/") ? sale(path.substring("/api/sales/".length())) : report(query);
        }
        if (leader == 0) {
            return new Answer(503, "{\"outcome\":\"not-done\"}");
        }
        if (leader != id) {
            return new Answer(307, address(leader) + path);
        }
        if (path.equals("/api/session")) {
            logins++;
            String cpf = json.readTree(body).path("cpf").asText();
            return new Answer(200, "{\"token\":\"" + cpf + "\",\"name\":\"x\",\"role\":\"seller\"}");
        }
        if (path.equals("/api/stores")) {
            return new Answer(200, "[{\"id\":\"s1\",\"name\":\"S1\"}]");
        }
        if (path.equals("/api/users")) {
            return new Answer(200, "{\"users\":[]}");
        }
        if (path.equals("/api/reports/seller")) {
            return report(query);
        }
        if (path.equals("/api/sales") && body.isEmpty()) {
            return new Answer(200, "{\"sales\":[],\"next\":null}");
        }
        return record(json.readTree(body), authorization.substring("Bearer ".length()));
    }

    private String cluster(int id) {
        StringBuilder nodes = new StringBuilder();
        for (int node : nodeIds()) {
            nodes.append(nodes.isEmpty() ? "" : ",")
                    .append("{\"id\":" + node + ",\"http\":\"" + address(node) + "\",\"lastIndex\":" + counted.size()
                            + "}");
        }
        return "{\"self\":" + id + ",\"leader\":" + (leader == 0 ? "null" : leader) + ",\"term\":" + term
                + ",\"serving\":" + (leader == id) + ",\"nodes\":[" + nodes + "]}";
    }

    private Answer record(JsonNode sale, String cpf) {
        String id = sale.path("id").asText();
        if (sales.containsKey(id)) {
            return new Answer(200, "{}");
        }
        Sold sold = new Sold(
                cpf,
                new BigDecimal(sale.path("amount").asText().replace(',', '.'))
                        .movePointRight(2)
                        .longValueExact());
        if (faulty.remove(cpf)) {
            if (!cpf.equals(DOUBLED)) {
                return new Answer(201, "{}");
            }
            counted.add(sold);
        }
        sales.put(id, sold);
        counted.add(sold);
        return new Answer(201, "{}");
    }

    private Answer sale(String id) {
        Sold sold = sales.get(id);
        return sold == null
                ? new Answer(404, "{}")
                : new Answer(200, "{\"amount\":\"" + BigDecimal.valueOf(sold.cents(), 2) + "\"}");
    }

    private Answer report(String query) {
        String cpf = query.replaceAll(".*cpf=([0-9]+).*", "$1");
        boolean isNew = cpf.equals(BackgroundSeller.CPF);
        List<Sold> theirs =
                counted.stream().filter(sold -> sold.cpf().equals(cpf)).toList();
        long cents = theirs.stream().mapToLong(Sold::cents).sum() + (isNew ? 0 : 560_00);
        return new Answer(
                200,
                "{\"count\":" + (theirs.size() + (isNew ? 0 : 3)) + ",\"total\":\"" + BigDecimal.valueOf(cents, 2)
                        + "\"}");
    }

    @Override
    public synchronized void close() {
        servers.values().forEach(server -> server.stop(0));
        servers.clear();
        requests.shutdownNow();
    }
}
