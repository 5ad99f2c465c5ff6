package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.election.platform.Threads;
import dev.regente.sim.view.LiveServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server behind the demo controls on the nodes' cluster status page. It does what the nodes cannot do
 * themselves: it reports lost sales, replays elections, and kills and starts nodes.
 *
 * <pre>
 * GET  sales             the sale counts of the {@link BackgroundSeller}
 * POST sales?sells=true  starts or stops that client's sales
 * POST kill?node=3       kills a node with SIGKILL, which no process can do to itself
 * POST start?node=3      starts a killed node, even if no other node is running
 * GET  election?token=7  the election that issued fencing token 7, as an HTML page
 * GET  messages?token=7  the messages of that election
 * </pre>
 *
 * <p>It listens on loopback only. Its base path contains a random secret, which the nodes pass on to their own pages.
 */
final class DemoServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DemoServer.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int THREADS = 2;

    private final HttpServer server;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, work -> Threads.createDaemon("demo-http", work));
    private final String basePath;
    private final List<String> pages;
    private final DemoCluster nodes;
    private final BackgroundSeller client;
    private final ElectionReplay replay;

    DemoServer(DemoCluster nodes, BackgroundSeller client, ElectionReplay replay) throws IOException {
        this.nodes = nodes;
        this.client = client;
        this.replay = replay;
        pages = nodes.nodeIds().stream().map(id -> nodes.address(id).toString()).toList();
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        basePath = "/" + HexFormat.of().formatHex(random) + "/";
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(basePath, this::handleRequest);
        server.setExecutor(threads);
        server.start();
    }

    /**
     * Returns the base URL of this server, including the secret. The nodes get it as their option {@code
     * --demo-address}.
     */
    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + basePath;
    }

    /** Returns the HTTP addresses of all nodes. The nodes get this list as their option {@code --demo-pages}. */
    List<String> nodeAddresses() {
        return pages;
    }

    private void handleRequest(HttpExchange exchange) throws IOException {
        try (exchange) {
            String origin = exchange.getRequestHeaders().getFirst("Origin");
            if (origin != null && !pages.contains(origin.replace("//localhost:", "//127.0.0.1:"))) {
                sendText(exchange, 403, "requests are accepted only from the pages of this demo");
                return;
            }
            if (origin != null) {
                exchange.getResponseHeaders().set("Access-Control-Allow-Origin", origin);
            }
            try {
                routeRequest(exchange);
            } catch (RuntimeException e) {
                LOG.warn("The demo failed to handle the request {}: {}", exchange.getRequestURI(), e.toString());
                sendText(exchange, 500, "the request failed: " + e.getMessage());
            }
        }
    }

    private void routeRequest(HttpExchange exchange) throws IOException {
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        String path = exchange.getRequestURI().getPath().substring(basePath.length());
        switch (exchange.getRequestMethod() + " " + path) {
            case "GET sales" -> sendStatistics(exchange);
            case "POST sales" -> {
                client.setSelling(query.equals("sells=true"));
                sendStatistics(exchange);
            }
            case "POST kill", "POST start" -> killOrStart(exchange, path, query);
            case "GET election" -> sendElection(exchange, query, true);
            case "GET messages" -> sendElection(exchange, query, false);
            default -> sendText(exchange, 404, "not found");
        }
    }

    private void sendStatistics(HttpExchange exchange) throws IOException {
        LiveServer.sendResponse(exchange, 200, "application/json", JSON.writeValueAsString(client.statistics()));
    }

    private void killOrStart(HttpExchange exchange, String command, String query) throws IOException {
        Optional<Integer> asked = nodes.nodeIds().stream()
                .filter(id -> query.equals("node=" + id))
                .findFirst();
        if (asked.isEmpty()) {
            sendText(exchange, 400, "expected the id of a node, as in node=3");
            return;
        }
        boolean isRunning = nodes.isRunning(asked.get());
        if (isRunning && command.equals("kill")) {
            nodes.kill(asked.get());
        } else if (!isRunning && command.equals("start")) {
            nodes.start(asked.get());
        }
        LiveServer.sendResponse(exchange, 202, "application/json", "{\"accepted\":true}");
    }

    /**
     * Sends the election whose token is given in the query, either as an HTML page of the trace viewer or as a JSON
     * list of its messages.
     */
    private void sendElection(HttpExchange exchange, String query, boolean asPage) throws IOException {
        // The page itself reads the language from its address.
        if (!query.matches("token=[0-9]{1,18}(&lang=(en|pt))?")) {
            sendText(exchange, 400, "expected the token of an election, as in token=7");
            return;
        }
        long token = Long.parseLong(query.replaceAll("[^0-9]", ""));
        try {
            Optional<String> page = asPage ? replay.renderPage(token) : Optional.empty();
            if (page.isPresent()) {
                LiveServer.sendResponse(exchange, 200, "text/html", page.get());
            } else if (asPage) {
                sendText(
                        exchange,
                        404,
                        "this election cannot be replayed: it is not in the traces of the nodes, whose"
                                + " oldest files may have been deleted");
            } else {
                LiveServer.sendResponse(
                        exchange, 200, "application/json", JSON.writeValueAsString(replay.listMessages(token)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sendText(HttpExchange exchange, int status, String text) throws IOException {
        LiveServer.sendResponse(exchange, status, "text/plain", text + "\n");
    }

    @Override
    public void close() {
        client.close();
        server.stop(0);
        threads.shutdownNow();
    }
}
