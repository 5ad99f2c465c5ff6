package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.support.ReleasedLibraries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes go from the previous release to this build and back, one at a time. Each leads in every mixture. */
class ReleasedNodeIT {
    @TempDir
    Path dir;

    private final Map<Integer, AutoCloseable> nodes = new TreeMap<>();

    @Test
    void releasedAndNewNodesElectWithRing() throws Exception {
        eachNodeLeadsInTurn(null);
    }

    @Test
    void releasedAndNewNodesElectOneOfManyWithSharedKey() throws Exception {
        Path key = dir.resolve("key");
        new SharedKeyFile(key).create();
        eachNodeLeadsInTurn(key);
    }

    private void eachNodeLeadsInTurn(Path key) throws Exception {
        Class<?> previous = ReleasedLibraries.OF_CHECKOUT.loadPrevious(ReleasedNode.class);
        assertThat(previous).isNotEqualTo(ReleasedNode.class);
        String peers = LoopbackPorts.peers(3);
        try {
            for (int id = 1; id <= 3; id++) {
                start(previous, id, peers, key);
            }
            leadInTurn();
            for (Class<?> build : List.of(ReleasedNode.class, previous)) {
                for (int id = 1; id <= 3; id++) {
                    nodes.remove(id).close();
                    start(build, id, peers, key);
                    leadInTurn();
                }
            }
        } finally {
            for (AutoCloseable node : nodes.values()) {
                node.close();
            }
        }
    }

    private void start(Class<?> build, int id, String peers, Path key) throws Exception {
        nodes.put(id, (AutoCloseable) build.getConstructor(int.class, String.class, Path.class, Path.class)
                .newInstance(id, peers, dir.resolve("n" + id), key));
    }

    private void leadInTurn() throws InterruptedException {
        for (int id : nodes.keySet()) {
            lead(id);
        }
    }

    /** Asks the current leader to hand over, until all nodes follow this one. */
    private void lead(int next) throws InterruptedException {
        long end = System.nanoTime() + 300_000_000_000L;
        int leader = 0;
        while (leader != next) {
            assertThat(System.nanoTime()).as("node %s leads", next).isLessThan(end);
            Thread.sleep(20);
            leader = agreed();
            if (leader != 0 && leader != next) {
                ((IntConsumer) nodes.get(leader)).accept(next);
            }
        }
    }

    private int agreed() {
        int[] leaders = nodes.values().stream()
                .mapToInt(node -> ((IntSupplier) node).getAsInt())
                .distinct()
                .toArray();
        return leaders.length == 1 ? leaders[0] : 0;
    }
}
