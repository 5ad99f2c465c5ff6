package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a process pause for the fencing demonstration. On a client's request, it blocks the node's writes after the
 * leadership check and before they reach the database.
 */
public final class WritePauser {
    private final ClusterNode node;
    /** Writes wait for this future. */
    private volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

    /** Installs the hook that can block this node's writes. */
    public WritePauser(ClusterNode node) {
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
