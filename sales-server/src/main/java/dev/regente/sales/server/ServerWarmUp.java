package dev.regente.sales.server;

import dev.regente.election.ElectionControl;
import dev.regente.election.HandOffResult;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.http.access.PasswordHasher;
import dev.regente.sales.log.DaemonThreads;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Warms up the JVM before a node reports that it is ready. Three temporary nodes, on free ports and in a temporary
 * directory, elect a {@linkplain dev.regente.sales.log.SalesLog coordinator} and handle logins, sales and a report over
 * HTTP, with several leadership transfers. The classes are then loaded and compiled, so that the first sale after a
 * failover is fast.
 */
final class ServerWarmUp implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(ServerWarmUp.class);
    private static final int NODES = 3;
    private static final int SALES_BETWEEN_HAND_OFFS = 4;
    private static final int HAND_OFFS = 6;
    private static final int PASSWORD_COST = 4;
    private static final String TOO_LONG = "it took too long";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ELECTION_TIME = Duration.ofMillis(200);
    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([A-Za-z0-9_-]+)\"");

    private final Path directory;
    private final ZoneId zone;
    private final long deadlineNanos;
    private final HttpClient client;
    private final List<SalesNode> nodes = new ArrayList<>();
    /**
     * Released whenever a node starts or stops serving or an awaited future completes, so that waiting needs no
     * polling.
     */
    private final Semaphore changed = new Semaphore(0);

    private ServerWarmUp(Path directory, ZoneId zone, long deadlineNanos) {
        this.directory = directory;
        this.zone = zone;
        this.deadlineNanos = deadlineNanos;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
    }

    /** Runs the warm-up. If it fails or takes too long, for example on a busy machine, the node starts anyway. */
    static void warmUpJvm(ZoneId zone) {
        warmUpJvm(zone, TIMEOUT);
    }

    /**
     * Runs the warm-up and returns whether it finished in time. The caller never waits longer than the timeout, because
     * the cluster may need this node. An unfinished warm-up stops by itself in the background.
     */
    static boolean warmUpJvm(ZoneId zone, Duration timeout) {
        CompletableFuture<Void> warmUp = CompletableFuture.runAsync(
                () -> warmUpOrThrow(zone, timeout),
                task -> DaemonThreads.newDaemon("rehearsal", task).start());
        String reason;
        try {
            warmUp.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            reason = TOO_LONG;
        } catch (ExecutionException e) {
            reason = e.getCause().getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        LOG.info("The JVM warm-up stopped early ({}). The first requests may be slower", reason);
        return false;
    }

    private static void warmUpOrThrow(ZoneId zone, Duration timeout) {
        Path directory = null;
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            directory = Files.createTempDirectory("regente-rehearsal");
            ElectionControl.rehearse(ELECTION_TIME.compareTo(timeout) < 0 ? ELECTION_TIME : timeout);
            try (ServerWarmUp warmUp = new ServerWarmUp(directory, zone, deadlineNanos)) {
                warmUp.runWorkload();
            }
        } catch (StartException | IOException | InterruptedException e) {
            throw new CompletionException(e.getMessage(), e);
        } finally {
            deleteRecursively(directory);
        }
    }

    private void runWorkload() throws IOException, InterruptedException, StartException {
        for (int id = 1; id <= NODES; id++) {
            // Throws if the deadline has passed, so that no further node is started.
            await(() -> true);
            nodes.add(SalesNode.start(createSettings(id), Optional.of(changed::release)));
        }
        loadSampleData();
        String seller = logIn("45678901234");
        for (int i = 0; i <= HAND_OFFS; i++) {
            for (int j = 0; j < SALES_BETWEEN_HAND_OFFS; j++) {
                // Any node will do: it answers the request, forwards it, or holds it until a coordinator serves.
                String sale = "{\"id\":\"r-" + i + "-" + j + "\",\"store\":\"martins-1\",\"amount\":\"1,00\"}";
                sendRequest(nodes.get((i + j) % NODES), "POST", "/api/sales", seller, sale);
            }
            if (i < HAND_OFFS) {
                transferLeadership();
            }
        }
        String manager = logIn("56789012345");
        sendRequest(awaitCoordinator(), "GET", "/api/reports/best-seller", manager, "");
        sendRequest(awaitCoordinator(), "GET", "/api/cluster", manager, "");
    }

    private void loadSampleData() throws IOException, InterruptedException {
        Value.Bytes seed = CommandCodec.encode(DemoData.createLoadCommandWithFixedDates(
                PasswordHasher.hashBlocking(PASSWORD_COST, DemoData.PASSWORD)));
        CompletableFuture<Decision> seeded;
        do {
            seeded = awaitCoordinator().log().submit(seed).toCompletableFuture();
            await(seeded);
        } while (seeded.isCompletedExceptionally());
    }

    /**
     * Asks the coordinator to transfer its leadership, and waits for the outcome. If no other node is ready, the
     * coordinator stays the same.
     */
    private void transferLeadership() throws IOException, InterruptedException {
        SalesNode leaving = awaitCoordinator();
        long token = leaving.log().status().token();
        CompletableFuture<HandOffResult> handedOff = leaving.election().handOff();
        await(handedOff);
        if (handedOff.join().done()) {
            // Wait for the token to change rather than for the node to stop leading, because the node may already lead
            // again with another token.
            await(() -> leaving.log().status().token() != token);
        }
    }

    /**
     * Returns a node's settings. Nodes with higher ids open the connections to nodes with lower ids, so each node needs
     * only the ports of the nodes started before it.
     */
    private NodeSettings createSettings(int self) {
        String peers = IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> id + "=127.0.0.1:"
                        + (id < self ? nodes.get(id - 1).election().port() : id == self ? 0 : id))
                .collect(Collectors.joining(","));
        return NodeSettings.parse(
                "--id=" + self,
                "--peers=" + peers,
                "--http=127.0.0.1:0",
                "--data=" + directory.resolve("n" + self),
                "--cluster=rehearsal",
                "--zone=" + zone,
                "--heartbeat=50ms",
                "--timeout=250ms",
                "--lease=250ms",
                "--preemption=manual");
    }

    private SalesNode awaitCoordinator() throws IOException, InterruptedException {
        await(() -> nodes.stream().anyMatch(node -> node.log().isServing()));
        return nodes.stream().filter(node -> node.log().isServing()).findFirst().orElse(nodes.get(0));
    }

    private void await(CompletableFuture<?> future) throws IOException, InterruptedException {
        // Wait for the original future, because the future that whenComplete returns is not done yet when the callback
        // runs.
        CompletableFuture<?> unused = future.whenComplete((value, failure) -> changed.release());
        await(future::isDone);
    }

    private void await(BooleanSupplier condition) throws IOException, InterruptedException {
        // The deadline is checked even if the condition already holds, so that no caller can loop forever.
        boolean inTime = System.nanoTime() - deadlineNanos < 0;
        while (inTime && !condition.getAsBoolean()) {
            inTime = changed.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        if (!inTime) {
            throw new IOException(TOO_LONG);
        }
    }

    private String logIn(String cpf) throws IOException, InterruptedException {
        String body = "{\"cpf\":\"" + cpf + "\",\"password\":\"" + DemoData.PASSWORD + "\"}";
        Matcher token = TOKEN.matcher(sendRequest(awaitCoordinator(), "POST", "/api/session", "", body));
        if (!token.find()) {
            throw new IOException("the login response contained no token");
        }
        return token.group(1);
    }

    /** Sends a request, and repeats it until a coordinator answers. */
    private String sendRequest(SalesNode node, String method, String path, String token, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + node.httpPort() + path + "?forward=true"))
                .timeout(Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime())))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() == 503) {
            return sendRequest(awaitCoordinator(), method, path, token, body);
        }
        if (answer.statusCode() / 100 != 2) {
            throw new IOException(path + " returned HTTP status " + answer.statusCode());
        }
        return answer.body();
    }

    @Override
    public void close() {
        // Mark the nodes as failed, so that they skip the leadership transfer of a graceful shutdown.
        nodes.forEach(node -> node.whenFailed().complete("the warm-up is over"));
        nodes.forEach(SalesNode::close);
    }

    private static void deleteRecursively(Path directory) {
        if (directory == null) {
            return;
        }
        try {
            AtomicFiles.deleteTree(directory);
        } catch (IOException e) {
            // A virus scanner may have a file open. Leftover files are harmless, because the operating system cleans
            // its temporary directory.
            directory.toFile().deleteOnExit();
        }
    }
}
