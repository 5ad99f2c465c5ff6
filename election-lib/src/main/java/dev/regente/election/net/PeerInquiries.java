package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LoopTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends admin requests from a {@link Mesh}, each over a connection of its own, and at most one to each node at a time.
 * Used on the event loop only.
 */
final class PeerInquiries {
    /** The requests to one node. The object is kept, so that a host name is not resolved for each request. */
    final class Inquiry {
        private final Peer peer;
        private final LoopTimer deadline = mesh.loop.createTimer(() -> fail("no answer in time"));
        private @Nullable Request pending;
        /** The latest request that was made while another was pending. */
        private @Nullable Request next;

        private Inquiry(NodeId id, Address address) {
            peer = new Peer(id, List.of(address));
            peer.inquiry = this;
            peer.isForgotten = true;
        }

        String text() {
            return pending.text();
        }

        private void send(Request request) {
            if (pending != null) {
                next = request;
                return;
            }
            pending = request;
            peer.isForgotten = false;
            // A connection has a deadline of its own. This one ends a request that does not get that far.
            deadline.start(2 * mesh.config.times().greetingNanos());
            mesh.dialler().dial(peer);
        }

        void onAnswer(String answer) {
            finish(request -> request.onAnswer().accept(answer));
        }

        void onLinkEnded(Link link, String reason) {
            if (peer.attempt == link) {
                fail(reason);
            }
        }

        void fail(String reason) {
            boolean hangs = peer.attempt != null && peer.attempt.hasFallenSilent();
            boolean wasAccepted = peer.attempt != null && peer.attempt.wasAccepted();
            boolean hasResponded = peer.attempt != null && peer.attempt.hasResponded();
            finish(request ->
                    request.onFailure().accept(new Mesh.Unanswered(reason, wasAccepted, hangs, hasResponded)));
        }

        private void finish(Consumer<Request> outcome) {
            Request ended = pending;
            Request following = next;
            Link link = peer.attempt;
            pending = null;
            next = null;
            peer.attempt = null;
            peer.isForgotten = true;
            deadline.stop();
            if (link != null) {
                mesh.closeLink(link, "the request has ended");
            }
            if (ended != null && !mesh.isClosing()) {
                if (following != null) {
                    send(following);
                }
                outcome.accept(ended);
            }
        }
    }

    private record Request(String text, Consumer<String> onAnswer, Consumer<Mesh.Unanswered> onFailure) {}

    private final Mesh mesh;
    private final Map<NodeId, Inquiry> byNode = new HashMap<>();

    PeerInquiries(Mesh mesh) {
        this.mesh = mesh;
    }

    void ask(
            NodeId node, Address address, String text, Consumer<String> onAnswer, Consumer<Mesh.Unanswered> onFailure) {
        Inquiry inquiry = byNode.get(node);
        if (inquiry == null || !inquiry.peer.hasPrimaryAddress(address)) {
            inquiry = new Inquiry(node, address);
            byNode.put(node, inquiry);
        }
        inquiry.send(new Request(text, onAnswer, onFailure));
    }
}
