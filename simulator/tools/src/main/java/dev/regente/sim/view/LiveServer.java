package dev.regente.sim.view;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.regente.election.protocol.JsonLine;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.live.InteractiveRun;
import dev.regente.sim.live.InteractiveRunSession;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.PlainText;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.YamlTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * The web server of the command {@code sim serve}. It serves a local page on which the user chooses what happens next
 * in a simulated run.
 *
 * <p>The server listens on loopback only. Each request needs a random token, which is part of the address printed at
 * the start. The {@code Host} header must name this machine, which prevents DNS rebinding. The {@code Origin} header,
 * if present, must name this server. Requests are handled one after the other.
 */
public final class LiveServer implements AutoCloseable {
    private static final int MAX_BYTES = 1 << 24;
    private static final String HEADER = "X-Regente-Token";

    private final HttpServer server;
    private final InteractiveRunSession session;
    private final Path folder;
    private final String token;

    /**
     * Starts the server.
     *
     * @param fromNanos the simulated time up to which the run proceeds by itself, and from which the user controls it
     * @param port the port; 0 for any free port
     * @param folder where runs are saved
     * @throws IOException if the port is taken
     */
    public LiveServer(Scenario scenario, long fromNanos, int port, Path folder) throws IOException {
        this.folder = folder;
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        token = HexFormat.of().formatHex(random);
        session = new InteractiveRunSession(new InteractiveRun(scenario, fromNanos), this::saveRun);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 16);
        server.createContext("/", this::handleRequest);
        server.start();
    }

    /** Returns the address of the page, with the token. */
    public String url() {
        return "http://" + formatHostAndPort() + "/?token=" + token;
    }

    private String formatHostAndPort() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void handleRequest(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!isSameOrigin(exchange)) {
                sendResponse(exchange, 403, "text/plain", "request refused: use the address that sim serve printed\n");
                return;
            }
            String what =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            switch (what) {
                case "GET /" -> sendPage(exchange);
                case "GET /run", "POST /do", "POST /open", "POST /describe" -> handleApi(exchange, what);
                default -> sendResponse(exchange, 404, "text/plain", "page not found\n");
            }
        }
    }

    private boolean isSameOrigin(HttpExchange exchange) {
        String port = ":" + server.getAddress().getPort();
        List<String> hosts = List.of("127.0.0.1" + port, "localhost" + port);
        String host = exchange.getRequestHeaders().getFirst("Host");
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        return host != null
                && hosts.contains(host.toLowerCase(Locale.ROOT))
                && (origin == null || origin.equals("http://" + host));
    }

    private boolean isValidToken(String given) {
        return given != null
                && MessageDigest.isEqual(
                        given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    private void sendPage(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getRawQuery();
        String given = query != null && query.startsWith("token=") ? query.substring("token=".length()) : null;
        if (!isValidToken(given)) {
            sendResponse(exchange, 403, "text/plain", "use the address that sim serve printed\n");
            return;
        }
        sendResponse(
                exchange,
                200,
                "text/html",
                PlaygroundPage.renderForServer(session.run().scenario().name(), token));
    }

    private void handleApi(HttpExchange exchange, String what) throws IOException {
        if (!isValidToken(exchange.getRequestHeaders().getFirst(HEADER))) {
            sendResponse(
                    exchange,
                    403,
                    "text/plain",
                    "the header " + HEADER + " is missing or wrong; open the address that sim serve printed\n");
            return;
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BYTES + 1);
        String request = new String(body, StandardCharsets.UTF_8);
        try {
            if (body.length > MAX_BYTES) {
                throw new IllegalArgumentException("the request has more than " + MAX_BYTES + " bytes");
            }
            String answer = switch (what) {
                case "POST /do" -> session.performAction(request);
                case "POST /open" -> session.openRun(request);
                case "POST /describe" ->
                    InteractiveRunSession.describe(
                            YamlTree.parse("the request", request).text());
                default -> session.reportState();
            };
            sendResponse(exchange, 200, "application/json", answer);
        } catch (InteractiveRunSession.StaleVersionException e) {
            sendResponse(exchange, 409, "text/plain", e.getMessage() + "\n");
        } catch (IllegalArgumentException | ScenarioException | ArithmeticException e) {
            sendResponse(exchange, 400, "text/plain", e.getMessage() + "\n");
        } catch (UncheckedIOException e) {
            sendResponse(exchange, 500, "text/plain", "not saved: " + e.getCause() + "\n");
        }
    }

    private String saveRun(RunFile run, JsonLine answer) {
        String name = PlainText.toFileName(run.scenario().name());
        try {
            Files.createDirectories(folder);
            int number = 1;
            Path file = folder.resolve(name + "-" + number + ".run");
            while (Files.exists(file)) {
                file = folder.resolve(name + "-" + ++number + ".run");
            }
            RunFiles.save(run, file);
            answer.withWholeText("saved", file.toString()).withWholeText("replay", GeneratedRun.replayCommand(file));
            return file.getFileName().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends a text response, with headers that forbid browsers to cache it, show it in a frame or guess its content
     * type.
     */
    public static void sendResponse(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
        exchange.getResponseHeaders().set("X-Frame-Options", "DENY");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
