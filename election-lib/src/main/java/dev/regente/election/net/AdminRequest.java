package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import java.io.IOException;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends one admin request, such as a change of the cluster's member list, to a node and waits for the answer. The
 * connection is authenticated like those between nodes.
 */
public final class AdminRequest implements Mesh.Listener, EventLoop.Owner {
    /** The node id that admin clients use. No real node has it. */
    public static final NodeId ASKER = NodeId.of(Integer.MAX_VALUE - 1);

    /**
     * The identity of an admin client, as seen by the node that receives its request.
     *
     * @param certified the nodes that the client's certificate names; empty if the cluster uses no certificates
     * @param host the IP address from which the client connects
     */
    public record AdminClientIdentity(Set<NodeId> certified, String host) {
        @Override
        public String toString() {
            return (certified.isEmpty() ? "somebody" : "the certificate of " + certified) + " at " + host;
        }
    }

    private final CompletableFuture<String> answer = new CompletableFuture<>();

    private AdminRequest() {}

    /**
     * Sends a request to the only peer in this configuration, and waits for the answer.
     *
     * @return the answer
     * @throws MeshException if no answer arrives; the message says why
     */
    public static String send(MeshConfig config, String text) throws MeshException, InterruptedException {
        AdminRequest question = new AdminRequest();
        // Longer than the deadline of an inquiry, whose failure says more.
        long seconds = TimeUnit.NANOSECONDS.toSeconds(2 * config.times().greetingNanos()) + 1;
        try {
            EventLoop loop = new EventLoop("regente-question", question);
            try {
                Mesh mesh = new Mesh(loop, config, new SplittableRandom(), question);
                mesh.keyring.load();
                loop.start();
                loop.execute(() -> config.peers()
                        .forEach((node, address) -> mesh.ask(
                                node,
                                address,
                                text,
                                question.answer::complete,
                                problem -> question.onFailure(new MeshException(problem)))));
                return question.answer.get(seconds, TimeUnit.SECONDS);
            } finally {
                loop.stop();
            }
        } catch (CredentialException | IOException e) {
            throw new MeshException(e.getMessage(), e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MeshException it
                    ? it
                    : new MeshException(e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new MeshException("no answer within " + seconds + " s");
        }
    }

    @Override
    public Mesh.Disk compareDataDirectory(NodeId peer, long identity) {
        return Mesh.Disk.KNOWN;
    }

    @Override
    public void onLinkUp(NodeId peer, String profile) {
        // Never called: a node answers an admin request and closes the connection, which never becomes a link between
        // peers.
    }

    @Override
    public void onLinkDown(NodeId peer) {
        // Never called, like onLinkUp.
    }

    @Override
    public void onFailure(Throwable e) {
        answer.completeExceptionally(e);
    }
}
