package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a process pause, to demonstrate how fencing tokens stop a former leader from writing. When a client asks
 * for a pause, this class blocks the node's writes at the critical moment: after the node has checked that it is the
 * leader, but before the write reaches the database.
 */
public final class WritePauser {
    private final ClusterNode node;
    /** Completes when the current pause ends. Writes block until then. */
    private volatile CompletableFuture<Void> pauseEnd = CompletableFuture.completedFuture(null);

    /** Installs the hook that can block this node's writes. */
    public WritePauser(ClusterNode node) {
        this.node = node;
        node.setBeforeWriteHook(this::awaitPauseEnd);
    }

    private void awaitPauseEnd() {
        if (!pauseEnd.isDone()) {
            node.log().writeMessage("log.frozen");
            pauseEnd.join();
        }
    }

    /**
     * Handles the request {@code ["CONGELAR",millis]} ("freeze"), which blocks all writes for that many milliseconds.
     * With {@code "rede"} ("network") as a third element, it also disconnects the node from its peers. A duration of 0
     * ends the pause. {@code ["VOTA"]} ("votes") asks whether the node can vote, which the demonstration must know
     * before it pauses or kills another one. All other requests are passed to the node.
     */
    public Line answer(Session session, Line request) {
        if (request.verb().equals("VOTA")) {
            return Line.ok(String.valueOf(node.canVote()));
        } else if (!request.verb().equals("CONGELAR")) {
            return node.answer(session, request);
        }
        String millis = request.getText(1);
        Refusal.unless(millis.matches("[0-9]{1,5}"), "400", "freeze.millis");
        pauseEnd.complete(null);
        if (!millis.equals("0")) {
            node.isolate(request.getText(2, "").equals("rede"));
            pauseEnd = new CompletableFuture<>();
            CompletableFuture<Void> unused = pauseEnd.completeOnTimeout(
                            null, Long.parseLong(millis), TimeUnit.MILLISECONDS)
                    .thenRun(() -> node.isolate(false));
        }
        return Line.ok(millis);
    }
}
