package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.sale;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Session;
import dev.regente.sales.http.HttpFixture.Answer;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.routing.CoordinatorRouter;
import dev.regente.sales.http.routing.RequestForwarder;
import dev.regente.sales.log.SalesLogException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how a follower handles requests: it redirects them, forwards them once, or answers with stale data. */
class FollowerIT {
    @TempDir
    Path one;

    @TempDir
    Path two;

    private HttpFixture coordinator;
    private HttpFixture follower;
    private String ana;

    @BeforeEach
    void start() {
        coordinator = new HttpFixture(one);
        follower = new HttpFixture(two);
        ana = coordinator.logIn(ANA);
        follower.log.follow(coordinator.uri("/"));
    }

    @AfterEach
    void stop() {
        follower.close();
        coordinator.close();
    }

    private static CompletableFuture<Answer> sendAndAwaitHold(HttpFixture node, Supplier<Answer> request) {
        CompletableFuture<Answer> answer = CompletableFuture.supplyAsync(request, Thread.ofPlatform()::start);
        await("the request is held", () -> node.http.countHeldRequests() == 1 || answer.isDone());
        assertThat(answer).isNotDone();
        return answer;
    }

    /** The only test with the real limit. A stall can only prolong the wait. */
    @Test
    void requestIsRefusedAfterOneSecondWithoutCoordinator(@TempDir Path three) {
        HttpSettings real = new HttpSettings(
                "127.0.0.1",
                0,
                "127.0.0.1",
                Optional.empty(),
                Optional.empty(),
                HttpFixture.UNLIMITED,
                List.of(),
                false,
                HttpSettings.DEFAULT_MAX_HOLD);
        try (HttpFixture alone = new HttpFixture(three, real)) {
            alone.log.follow(null);
            long start = System.nanoTime();

            Answer answer = alone.get("/api/stores", ana);

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.reason()).isEqualTo("no-coordinator");
            assertThat(answer.outcome()).isEqualTo("not-done");
        }
    }

    /** A request that arrives while no coordinator is known waits, and is redirected as soon as there is one. */
    @Test
    void requestWaitsForNextCoordinator() throws Exception {
        follower.log.follow(null);
        var asked = sendAndAwaitHold(follower, () -> follower.post("/api/sales", ana, sale("held", "martins-1", "1")));
        follower.log.follow(coordinator.uri("/"));
        Answer answer = asked.get(5, TimeUnit.MINUTES);
        assertThat(answer.status()).isEqualTo(307);
        assertThat(answer.response().headers().firstValue("Location"))
                .contains(coordinator.uri("/api/sales").toString());
    }

    /** During a hand-off, the old coordinator redirects requests that it no longer accepts. */
    @Test
    void requestDuringHandOffIsRedirected() throws Exception {
        coordinator.log.failWith(SalesLogException.leadershipMoving("handing off"));
        var asked = sendAndAwaitHold(
                coordinator, () -> coordinator.post("/api/sales", ana, sale("moving", "martins-1", "1")));
        coordinator.log.follow(follower.uri("/"));
        Answer answer = asked.get(5, TimeUnit.MINUTES);
        assertThat(answer.status()).isEqualTo(307);
        assertThat(answer.response().headers().firstValue("Location"))
                .contains(follower.uri("/api/sales").toString());
    }

    /** A client that accepts old data gets it from this node, even if its lead ends at that moment. */
    @Test
    void staleReadIsNeverRedirected() throws Exception {
        coordinator.log.failWith(SalesLogException.leadershipMoving("handing off"));
        var asked = sendAndAwaitHold(coordinator, () -> coordinator.get("/api/stores?stale=true", ana));
        coordinator.log.follow(follower.uri("/"));
        Answer answer = asked.get(5, TimeUnit.MINUTES);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.response().headers().firstValue(CoordinatorRouter.AGE_HEADER))
                .contains("42");
    }

    @Test
    void requestIsRedirectedToCoordinator() {
        Answer answer = follower.post("/api/sales", ana, sale("a", "martins-1", "1"));
        assertThat(answer.status()).isEqualTo(307);
        assertThat(answer.response().headers().firstValue("Location"))
                .contains(coordinator.uri("/api/sales").toString());
        Answer query = follower.get("/api/reports/network?from=2023-01-01&to=2023-12-31", null);
        assertThat(query.response().headers().firstValue("Location"))
                .contains(coordinator
                        .uri("/api/reports/network?from=2023-01-01&to=2023-12-31")
                        .toString());
    }

    @Test
    void requestIsForwardedIfClientAsksForIt() {
        Answer first = follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"));
        assertThat(first.status()).isEqualTo(201);
        assertThat(follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"))
                        .status())
                .isEqualTo(200);
        Answer refused = follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "2"));
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.outcome()).isEqualTo("not-done");
        assertThat(refused.response().headers().firstValue("Content-Type").orElse(""))
                .startsWith("application/problem+json");
        assertThat(follower.get("/api/sales/a?forward=true", ana)
                        .json()
                        .path("amount")
                        .asText())
                .isEqualTo("1.00");
    }

    @Test
    void forwardedRequestIsNotForwardedAgain() {
        Answer answer = follower.send(HttpRequest.newBuilder(follower.uri("/api/stores?forward=true"))
                .header(RequestForwarder.HOPS_HEADER, "1")
                .header("Authorization", "Bearer " + ana)
                .build());
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.reason()).isEqualTo("coordinator-moved");
        assertThat(answer.outcome()).isEqualTo("not-done");
    }

    /** If a proxy has one address for all nodes, the request may have reached the wrong one again. */
    @Test
    void forwardedRequestIsForwardedAgainIfNodesShareAddress() {
        follower.log.advertise(coordinator.uri("/"));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(follower.uri("/api/stores")).header("Authorization", "Bearer " + ana);
        assertThat(follower.send(request.setHeader(RequestForwarder.HOPS_HEADER, "8")
                                .build())
                        .status())
                .isEqualTo(200);
        assertThat(follower.send(request.setHeader(RequestForwarder.HOPS_HEADER, "9")
                                .build())
                        .reason())
                .isEqualTo("coordinator-moved");
    }

    @Test
    void refusedConnectionToCoordinatorMeansNotDone() throws Exception {
        int free = FreePorts.find(1).get(0);
        follower.log.follow(URI.create("http://127.0.0.1:" + free));
        Answer answer = follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.outcome()).isEqualTo("not-done");
    }

    @Test
    void lostConnectionToCoordinatorMeansUnknownOutcome() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread vanishing = new Thread(() -> {
                try (var accepted = socket.accept()) {
                    accepted.getInputStream().read();
                } catch (java.io.IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            vanishing.start();
            follower.log.follow(URI.create("http://127.0.0.1:" + socket.getLocalPort()));
            Answer answer = follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1"));
            vanishing.join();
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.outcome()).isEqualTo("unknown");
        }
    }

    /** As when the coordinator is cut off, and the others have elected another one. */
    @Test
    void forwardedRequestGoesToNewCoordinator() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            URI cutOff = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            Answer sold = whileCoordinatorMoves(
                    silent, cutOff, () -> follower.post("/api/sales?forward=true", ana, sale("a", "martins-1", "1")));
            assertThat(sold.status()).isEqualTo(201);
            Answer read = whileCoordinatorMoves(silent, cutOff, () -> follower.get("/api/sales/a?forward=true", ana));
            assertThat(read.status()).isEqualTo(200);
            // the old coordinator may have done it, and a second time it would be refused
            Answer loggedOut = whileCoordinatorMoves(
                    silent,
                    cutOff,
                    () -> follower.send(HttpRequest.newBuilder(follower.uri("/api/session?forward=true"))
                            .header("Authorization", "Bearer " + ana)
                            .DELETE()
                            .build()));
            assertThat(loggedOut.status()).isEqualTo(503);
            assertThat(loggedOut.outcome()).isEqualTo("unknown");
        }
    }

    /** Sends a request that reaches a silent coordinator, then makes the fixture's one the coordinator. */
    private Answer whileCoordinatorMoves(ServerSocket silent, URI cutOff, Supplier<Answer> request) throws Exception {
        follower.log.follow(cutOff);
        CompletableFuture<Answer> answer = CompletableFuture.supplyAsync(request, Thread.ofPlatform()::start);
        silent.setSoTimeout((int) TimeUnit.MINUTES.toMillis(5));
        try (Socket forwarded = silent.accept()) {
            forwarded.setSoTimeout(silent.getSoTimeout());
            assertThat(forwarded.getInputStream().read()).isPositive();
            follower.log.follow(coordinator.uri("/"));
            return answer.get(5, TimeUnit.MINUTES);
        }
    }

    @Test
    void staleResponseStatesItsAge() {
        String own = openSessionOnFollower();
        Answer answer = follower.get("/api/stores?stale=true", own);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().path("ageMillis").asLong()).isEqualTo(42);
        assertThat(answer.response().headers().firstValue(CoordinatorRouter.AGE_HEADER))
                .contains("42");
        assertThat(answer.json().path("stores")).hasSize(6);
        assertThat(follower.get("/api/stores?stale=true", ana).status())
                .as("a session that this copy does not contain yet")
                .isEqualTo(401);
    }

    /** Follows the advice of the page on the API. */
    @Test
    void staleReadThatGot401SucceedsWithTheSameTokenOnceTheSessionIsReplicated() {
        assertThat(follower.get("/api/stores?stale=true", "known").status()).isEqualTo(401);

        assertThat(follower.get("/api/stores?stale=true", openSessionOnFollower())
                        .status())
                .isEqualTo(200);
    }

    /** Opens a session in the follower's own copy, as replication would. */
    private String openSessionOnFollower() {
        long now = follower.clock.millis();
        Session session = new Session(AuthenticatedUser.hashText("known"), new Cpf(ANA), now + 1000);
        follower.log
                .submit(CommandCodec.encode(new Command.OpenSession(session, now)))
                .toCompletableFuture()
                .join();
        return "known";
    }

    @Test
    void unconfirmedSessionIsUnavailableNotUnauthorized() {
        coordinator.log.failWith(SalesLogException.notDone("no majority"));
        Answer answer = coordinator.post("/api/sales", "unknown-here", sale("a", "martins-1", "1"));
        assertThat(answer.status())
                .as("not 401: the session may be newer than this node's data")
                .isEqualTo(503);
    }

    @Test
    void invalidQueryIsBadRequest() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), follower.http.port())) {
            String request = "GET /api/stores?forward=true&x=a|b HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 400")
                    .contains("not-done");
        }
    }
}
