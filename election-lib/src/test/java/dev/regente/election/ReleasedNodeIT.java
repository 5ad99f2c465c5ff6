package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.security.SharedKeyFile;
import dev.regente.election.tcp.LoopbackPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node 2 runs this build, and each other node an earlier release of the library. Each of them leads in turn. */
@Timeout(value = 30, unit = TimeUnit.MINUTES) // with an empty cache, the first test compiles every release
class ReleasedNodeIT {
    private static final int THIS_BUILD = 2;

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
        List<Class<?>> versions = new ArrayList<>();
        for (String version : ReleasedLibraries.OF_CHECKOUT.listVersions()) {
            versions.add(ReleasedLibraries.OF_CHECKOUT.load(version, ReleasedNode.class));
        }
        versions.add(THIS_BUILD - 1, ReleasedNode.class);
        assertThat(versions).doesNotHaveDuplicates();
        String peers = LoopbackPorts.peers(versions.size());
        try {
            for (int id = 1; id <= versions.size(); id++) {
                nodes.put(id, (AutoCloseable) versions.get(id - 1)
                        .getConstructor(int.class, String.class, Path.class, Path.class)
                        .newInstance(id, peers, dir.resolve("n" + id), key));
            }
            for (int id : nodes.keySet()) {
                lead(id);
                lead(THIS_BUILD);
            }
        } finally {
            for (AutoCloseable node : nodes.values()) {
                node.close();
            }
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
