package dev.regente.bench.sales;

import dev.regente.bench.tool.Sleeper;
import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SalesHistory;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client of the chaos benchmark, which injects random faults into sales servers. The client records, reads and counts
 * sales on any node that responds, and adds each request and response to a history. The benchmark later checks that
 * this history is linearizable, which means that a single server could have given the same responses.
 */
final class ChaosClient implements Runnable {
    private static final int TRIES = 2_000;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final Pattern COUNT = Pattern.compile("\"count\":([0-9]+)");
    private static final HttpConnection.Answer NOT_SENT = new HttpConnection.Answer(0, "\"outcome\":\"not-done\"", "");

    /** The session tokens of a seller, who records and reads sales, and of a manager, who reads totals. */
    record Tokens(String seller, String manager) {}

    private final ChaosCluster cluster;
    private final Tokens tokens;
    private final SalesHistory history;
    /** The number of sales that existed before the run. */
    private final long initialCount;

    private final int number;
    private final AtomicBoolean stop;
    private final Random random;
    private long notDone;
    private long sessionsEnded;
    private HttpConnection connection;
    private int node;

    /** Creates a client that runs until {@code stop} becomes true. */
    ChaosClient(
            ChaosCluster cluster,
            Tokens tokens,
            SalesHistory history,
            long initialCount,
            int number,
            AtomicBoolean stop) {
        this.cluster = cluster;
        this.tokens = tokens;
        this.history = history;
        this.initialCount = initialCount;
        this.number = number;
        this.stop = stop;
        this.random = new Random(number);
        this.node = number;
    }

    @Override
    public void run() {
        try {
            while (!stop.get()) {
                // All clients choose among a few ids at a time, so that their requests conflict.
                String sale = "chaos-" + System.nanoTime() / 200_000_000 % 100_000 + "-" + random.nextInt(4);
                int action = random.nextInt(12);
                if (action == 0) {
                    long startNanos = System.nanoTime();
                    fetchCount()
                            .ifPresent(count -> history.add(SaleCall.ofTotal(
                                    "client " + number,
                                    count - initialCount,
                                    SaleCall.UNKNOWN_AMOUNT,
                                    startNanos,
                                    System.nanoTime())));
                } else if (action < 5) {
                    tryReadSale(sale);
                } else {
                    recordSale(sale);
                }
                Sleeper.sleepMillis(random.nextInt(20));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            disconnect();
        }
    }

    /**
     * Returns how many attempts to record a sale certainly failed. These attempts are left out of the history, so the
     * linearizability check reports a violation if such an attempt recorded a sale after all.
     */
    long rejectedSaleCount() {
        return notDone;
    }

    /**
     * Returns how many requests were refused because the client's login session had expired. A session lasts longer
     * than a benchmark run, so any count above 0 shows a bug.
     */
    long expiredSessionCount() {
        return sessionsEnded;
    }

    private void recordSale(String sale) throws InterruptedException {
        long startNanos = System.nanoTime();
        HttpConnection.Answer answer = send("/api/sales", tokens.seller(), SalesLoadClients.buildSaleJson(sale));
        long endNanos = System.nanoTime();
        if (answer != null && (answer.status() == 307 || answer.body().contains("\"outcome\":\"not-done\""))) {
            notDone++;
            return;
        }
        int status = answer == null ? 0 : answer.status();
        Answer saw = status == 201 ? Answer.DONE : status == 200 ? Answer.REPEAT : Answer.NONE;
        history.add(SaleCall.ofRecord("client " + number, sale, SalesLoadClients.CENTS, saw, startNanos, endNanos));
    }

    /**
     * Reads a sale and adds the result to the history. Returns false, and adds nothing, if the node did not say whether
     * the sale exists.
     */
    private boolean tryReadSale(String sale) throws InterruptedException {
        long startNanos = System.nanoTime();
        HttpConnection.Answer answer = send("/api/sales/" + sale, tokens.seller(), null);
        long endNanos = System.nanoTime();
        if (answer == null || (answer.status() != 200 && !answer.body().contains("unknown-sale"))) {
            return false;
        }
        Answer saw = answer.status() == 200 ? Answer.STANDS : Answer.ABSENT;
        history.add(SaleCall.ofRead("client " + number, sale, saw, SaleCall.UNKNOWN_AMOUNT, startNanos, endNanos));
        return true;
    }

    private OptionalLong fetchCount() throws InterruptedException {
        return parseCount(send("/api/reports/network", tokens.manager(), null));
    }

    /**
     * Returns the number of sales in a node's local database, or empty if the node does not answer.
     *
     * @param port the HTTP port of the node
     * @param manager the session token of a manager
     * @param period extra query parameters, such as {@code &from=2026-01-01}, or an empty string
     */
    static OptionalLong fetchCountOnNode(int port, String manager, String period) {
        try (HttpConnection node = new HttpConnection(port, TIMEOUT_MILLIS)) {
            return parseCount(node.get("/api/reports/network?stale=true" + period, manager));
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    private static OptionalLong parseCount(HttpConnection.Answer answer) {
        Matcher count = COUNT.matcher(answer == null || answer.status() != 200 ? "" : answer.body());
        return count.find() ? OptionalLong.of(Long.parseLong(count.group(1))) : OptionalLong.empty();
    }

    /** Retries reading a sale until a node responds. Returns false if no node responds in {@link #TRIES} attempts. */
    boolean readSaleWithRetries(String sale) throws InterruptedException {
        for (int i = 0; i < TRIES; i++) {
            if (tryReadSale(sale)) {
                return true;
            }
            Sleeper.sleepMillis(20);
        }
        return false;
    }

    /** Retries fetching the number of sales until a node responds. Returns empty if no node responds to any retry. */
    OptionalLong fetchCountWithRetries() throws InterruptedException {
        OptionalLong count = fetchCount();
        for (int i = 0; i < TRIES && count.isEmpty(); i++) {
            Sleeper.sleepMillis(20);
            count = fetchCount();
        }
        return count;
    }

    /**
     * Sends a request to the current node, follows at most one redirect, and returns the response. Returns {@link
     * #NOT_SENT} if no connection could be opened, and null if the request may have arrived but its response was lost.
     * After a failure, the client switches to the next node for its next request.
     */
    private HttpConnection.Answer send(String path, String token, String body) throws InterruptedException {
        boolean sent = false;
        try {
            if (connection == null) {
                List<Integer> members = cluster.memberIds();
                int id = members.get(Math.floorMod(node, members.size()));
                connection = new HttpConnection(cluster.proxyPort(id), TIMEOUT_MILLIS);
            }
            sent = true;
            HttpConnection.Answer answer = sendOnce(path, token, body);
            if (answer.status() == 307) {
                // The node only redirected the request to the coordinator. Until the request is sent again, it cannot
                // have had any effect.
                sent = false;
                disconnect();
                connection = new HttpConnection(URI.create(answer.location()).getPort(), TIMEOUT_MILLIS);
                sent = true;
                answer = sendOnce(path, token, body);
            }
            if (answer.status() == 401) {
                sessionsEnded++;
            }
            if (answer.status() == 503 || answer.status() == 307) {
                useNextNode();
            }
            return answer;
        } catch (IOException e) {
            useNextNode();
            Sleeper.sleepMillis(20);
            return sent ? null : NOT_SENT;
        }
    }

    private HttpConnection.Answer sendOnce(String path, String token, String body) throws IOException {
        return body == null ? connection.get(path, token) : connection.post(path, token, body);
    }

    private void useNextNode() {
        disconnect();
        node++;
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
