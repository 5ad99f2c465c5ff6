package dev.regente.sales.http.pages;

import dev.regente.election.kernel.NodeId;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.node.DemoControls;
import dev.regente.sales.http.routing.RequestForwarder;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.SalesLog;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The routes {@code POST /api/demo/...}, which pause, kill and restart nodes. They exist only with {@code
 * --demo-controls}. A request for another node is forwarded to that node.
 */
public record DemoRoutes(SalesLog log, DemoControls demo, RequestForwarder forwarding) {
    private static final int MAX_PAUSE_SECONDS = 60;

    /** How long this node waits before it pauses or kills itself, so that the response is sent first. */
    private static final long RESPONSE_MILLIS = 100;

    public void addTo(RouteTable routes) {
        routes.addPost("/api/demo/pause", this::pause)
                .addPost("/api/demo/kill", exchange -> runOnTargetNode(exchange, demo::kill))
                .addPost("/api/demo/restart", this::restart);
    }

    /** {@code POST /api/demo/pause?node= {seconds}}: pauses a node for the given time. */
    private CompletionStage<?> pause(ClientExchange exchange) {
        long seconds = JsonBody.of(exchange, "seconds").requireNumber("seconds");
        if (seconds < 1 || seconds > MAX_PAUSE_SECONDS) {
            throw Problem.of(400, "bad-seconds", "a pause must last 1 to " + MAX_PAUSE_SECONDS + " seconds");
        }
        return runOnTargetNode(exchange, () -> demo.pause(Duration.ofSeconds(seconds)));
    }

    /** {@code POST /api/demo/restart?node=}: restarts a killed node. Any running node accepts the request. */
    private CompletionStage<?> restart(ClientExchange exchange) {
        demo.requestRestart(findTargetNode(exchange, log.status()).id().number());
        return sendAccepted(exchange);
    }

    private static CompletionStage<?> sendAccepted(ClientExchange exchange) {
        exchange.sendResponse(202, ResponseJson.newObject().put("accepted", true));
        return exchange.whenResponseSent();
    }

    /**
     * Runs the action after a short delay if the request's parameter {@code node} names this node or is missing.
     * Otherwise forwards the request to the named node.
     */
    private CompletionStage<?> runOnTargetNode(ClientExchange exchange, Runnable action) {
        ClusterStatus status = log.status();
        ClusterStatus.Node target = findTargetNode(exchange, status);
        if (status.self().equals(target.id())) {
            CompletableFuture.delayedExecutor(RESPONSE_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(action);
            return sendAccepted(exchange);
        }
        URI address = target.http()
                .orElseThrow(() -> Problem.of(404, "unknown-node", "the address of " + target.id() + " is not known"));
        if (exchange.header(RequestForwarder.HOPS_HEADER) != null) {
            throw Problem.of(404, "unknown-node", "the request was forwarded to the wrong node; check --advertise");
        }
        return forwarding.forward(exchange, address, () -> false);
    }

    private static ClusterStatus.Node findTargetNode(ClientExchange exchange, ClusterStatus status) {
        String text = exchange.queryParam("node");
        NodeId target = text == null
                ? status.self()
                : NodeId.of(text.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(text) : Integer.MAX_VALUE);
        return status.findNode(target)
                .orElseThrow(() -> Problem.of(404, "unknown-node", "there is no such node; see /api/cluster"));
    }
}
