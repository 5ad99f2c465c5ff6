package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Receives the events of the cluster from one node, as server-sent events. If that node fails, freezes or refuses the
 * connection, the stream reconnects to the next node and resumes after the last sale received. {@link #listen} blocks
 * until the listener asks to stop, or until {@link #close} is called from another thread.
 */
public final class EventStream implements AutoCloseable {
    /** A node counts as failed if it sends nothing for this long. A healthy node sends its state every second. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final Duration BUSY_PAUSE = Duration.ofSeconds(2);
    private static final int LINE_LIMIT = 256 * 1024;
    private static final int MAX_SEEN_EVENTS = 2_000;
    private static final int MAX_ROUNDS = 3;

    private final ObjectMapper json = new ObjectMapper();
    private final TrustedNodes nodes;
    private final Predicate<NodeAddress> maySendSecrets;
    private final Connections connections;
    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "event-watchdog");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<String> seenEvents = new LinkedHashSet<>();
    private String token;
    private String lastId;
    private int unauthorizedInARow;
    private boolean busy;
    private volatile boolean closed;
    private volatile InputStream openStream;

    EventStream(TrustedNodes nodes, String token, Predicate<NodeAddress> maySendSecrets, TrustedAuthorities trust) {
        this.connections = new Connections(trust);
        this.nodes = nodes;
        this.token = token;
        this.maySendSecrets = maySendSecrets;
    }

    /** Receives events on the thread that called {@link #listen}. */
    public interface Listener {
        /**
         * Called for each event.
         *
         * @param from the node that sent the event
         * @param name the event type: {@code cluster} (the node's view of the cluster), {@code election}, {@code sale},
         *     or {@code skipped} (the number of sales that the stream has left out)
         * @return false to stop listening
         */
        boolean onEvent(NodeAddress from, String name, JsonNode data);

        /** Called when the stream has connected to a node. */
        default void onConnected(NodeAddress to) {}

        /** Called when a node has stopped sending events. The stream then tries the next node. */
        default void onDisconnected(NodeAddress from) {}

        /**
         * Called when the server refuses to send sale events to the user's session. All other events are still
         * delivered.
         */
        default void onSalesRefused() {}
    }

    /**
     * Passes the events to {@code listener}, and blocks until the listener returns false or {@link #close} is called.
     * Election events that a node replays after a reconnection are not reported again.
     */
    public void listen(Listener listener) throws InterruptedException {
        NodeAddress node = nodes.firstToTry();
        while (!closed) {
            boolean stopped = false;
            boolean connected = false;
            try {
                InputStream body = connect(node, listener);
                if (body != null) {
                    connected = true;
                    listener.onConnected(node);
                    stopped = readEvents(node, body, listener);
                }
            } catch (HttpConnectTimeoutException _) {
                connections.raiseConnectTimeout(SILENCE_TIMEOUT);
            } catch (IOException e) {
                // The next node may respond.
                connected |= openStream != null;
            } finally {
                openStream = null;
            }
            if (stopped || closed) {
                return;
            }
            if (connected) {
                listener.onDisconnected(node);
            }
            node = nodes.nextAfter(node);
            Thread.sleep((busy ? BUSY_PAUSE : PAUSE).toMillis());
        }
    }

    /** Opens the event stream of a node. Returns null if the node refused the request. */
    private InputStream connect(NodeAddress node, Listener listener) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(node.resolve("/api/events")).timeout(SILENCE_TIMEOUT);
        if (token != null && maySendSecrets.test(node)) {
            request.header("Authorization", "Bearer " + token);
        }
        if (lastId != null) {
            request.header("Last-Event-ID", lastId);
        }
        HttpResponse<InputStream> response =
                connections.client().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() == 200) {
            busy = false;
            openStream = response.body();
            return response.body();
        }
        response.body().close();
        busy = response.statusCode() == 429;
        boolean unknown = token != null && response.statusCode() == 401;
        unauthorizedInARow = unknown ? unauthorizedInARow + 1 : 0;
        // A follower may not have replicated a new session yet, so status 401 counts as permanent only if it persists.
        boolean isPermanent =
                unauthorizedInARow >= MAX_ROUNDS * nodes.listInPreferredOrder().size();
        if (token != null && (response.statusCode() == 403 || isPermanent)) {
            token = null;
            listener.onSalesRefused();
        }
        return null;
    }

    /**
     * Passes the events of one connection to the listener. Returns true if the listener asked to stop, and false if the
     * connection ended.
     */
    private boolean readEvents(NodeAddress node, InputStream body, Listener listener) throws IOException {
        ScheduledFuture<?> timeout = startTimeout(body);
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            String name = "";
            String data = "";
            String id = null;
            int self = 0;
            for (String line = readLine(reader); line != null; line = readLine(reader)) {
                timeout.cancel(false);
                timeout = startTimeout(body);
                if (line.startsWith("event:")) {
                    name = line.substring(6).strip();
                } else if (line.startsWith("data:")) {
                    data = line.substring(5).strip();
                } else if (line.startsWith("id:")) {
                    id = line.substring(3).strip();
                } else if (line.isEmpty() && !data.isEmpty()) {
                    JsonNode event = json.readTree(data);
                    self = name.equals("cluster") ? event.path("self").asInt() : self;
                    lastId = id == null ? lastId : id;
                    if (recordIfNew(name, self, event) && !listener.onEvent(node, name, event)) {
                        return true;
                    }
                    name = "";
                    data = "";
                    id = null;
                }
            }
            return false;
        } finally {
            timeout.cancel(false);
        }
    }

    private ScheduledFuture<?> startTimeout(InputStream body) {
        return watchdog.schedule(() -> closeQuietly(body), SILENCE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String readLine(BufferedReader reader) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = reader.read(); next != '\n'; next = reader.read()) {
            if (next == -1) {
                return null;
            }
            if (line.length() >= LINE_LIMIT) {
                throw new IOException("the server sent an event longer than " + LINE_LIMIT + " characters");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    /**
     * Remembers an election event and returns whether it is new. This check is needed because a node replays its latest
     * election events on every new connection. Events of all other types always count as new.
     */
    private boolean recordIfNew(String name, int self, JsonNode event) {
        if (!name.equals("election")) {
            return true;
        }
        boolean fresh = seenEvents.add(self + "/" + event.path("number").asLong() + "/"
                + event.path("at").asText());
        if (seenEvents.size() > MAX_SEEN_EVENTS) {
            seenEvents.remove(seenEvents.iterator().next());
        }
        return fresh;
    }

    private static void closeQuietly(InputStream body) {
        try {
            body.close();
        } catch (IOException e) {
            // The stream was closed already.
        }
    }

    @Override
    public void close() {
        closed = true;
        watchdog.shutdownNow();
        InputStream body = openStream;
        if (body != null) {
            closeQuietly(body);
        }
    }
}
