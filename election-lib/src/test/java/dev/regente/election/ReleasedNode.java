package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/**
 * A node that is used through JDK types only, so that it can run with the library of another class loader. Returns the
 * leader that it knows, or 0, and hands its lead over to another node.
 */
public final class ReleasedNode implements IntSupplier, IntConsumer, AutoCloseable {
    private final Election election;
    private final Runnable end;

    /** Starts a node: with a key, one of many elections of the node; without a key, a single election. */
    public ReleasedNode(int id, String peers, Path data, Path key) throws ElectionStartException {
        ElectionBuilder builder = Election.builder("mixed")
                .node(id)
                .peers(peers)
                .data(data)
                .heartbeat(Duration.ofMillis(100))
                .timeout(Duration.ofSeconds(1))
                .lease(Duration.ofSeconds(1));
        if (key == null) {
            builder.advertise("https://n" + id);
            election = builder.algorithm(Algorithm.RING).build();
            election.start();
            end = election::close;
        } else {
            ElectionNode many = builder.security(Security.key(key)).buildNode();
            many.start();
            end = many::close;
            election = many.election("duty").open();
        }
    }

    @Override
    public int getAsInt() {
        return election.leadership().leader().map(NodeId::number).orElse(0);
    }

    @Override
    public void accept(int target) {
        election.handOff(target).join();
    }

    @Override
    public void close() {
        end.run();
    }
}
