package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lets a client pause the writes of a node, as a pause of its process would, at the worst moment. */
public final class Freezer {
    private final ClusterNode node;
    /** Writes wait for this future. */
    private volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

    /** Creates a freezer of this node's writes. */
    public Freezer(ClusterNode node) {
        this.node = node;
        node.beforeWrite(this::awaitEnd);
    }

    private void awaitEnd() {
        if (!end.isDone()) {
            node.log().writeMessage("log.frozen");
            end.join();
        }
    }

    /** Handles {@code ["CONGELAR",millis]}: holds all writes for this time; {@code "rede"} also cuts the network, 0 ends both. */
    public Line answer(Session session, Line request) {
        if (!request.verb().equals("CONGELAR")) {
            return node.answer(session, request);
        }
        String millis = request.text(1);
        Refusal.unless(millis.matches("[0-9]{1,5}"), "400", "freeze.millis");
        end.complete(null);
        if (!millis.equals("0")) {
            node.isolate(request.text(2, "").equals("rede"));
            end = new CompletableFuture<>();
            CompletableFuture<Void> unused = end.completeOnTimeout(null, Long.parseLong(millis), TimeUnit.MILLISECONDS)
                    .thenRun(() -> node.isolate(false));
        }
        return Line.ok(millis);
    }
}
