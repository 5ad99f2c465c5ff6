package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.security.SharedKeyFile;
import dev.regente.election.tcp.LoopbackPorts;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Node 2 runs this build, and each other node an earlier release of the library. Each of them leads in turn. */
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
        String peers = LoopbackPorts.peers(12);
        try (URLClassLoader first = release("0.1");
                URLClassLoader second = release("0.2");
                URLClassLoader third = release("0.3");
                URLClassLoader fourth = release("0.4");
                URLClassLoader fifth = release("0.5");
                URLClassLoader sixth = release("0.6");
                URLClassLoader seventh = release("0.7");
                URLClassLoader eighth = release("0.8");
                URLClassLoader ninth = release("0.9");
                URLClassLoader tenth = release("0.10");
                URLClassLoader eleventh = release("0.11")) {
            List<Class<?>> versions = List.of(
                    first.loadClass(ReleasedNode.class.getName()),
                    ReleasedNode.class,
                    second.loadClass(ReleasedNode.class.getName()),
                    third.loadClass(ReleasedNode.class.getName()),
                    fourth.loadClass(ReleasedNode.class.getName()),
                    fifth.loadClass(ReleasedNode.class.getName()),
                    sixth.loadClass(ReleasedNode.class.getName()),
                    seventh.loadClass(ReleasedNode.class.getName()),
                    eighth.loadClass(ReleasedNode.class.getName()),
                    ninth.loadClass(ReleasedNode.class.getName()),
                    tenth.loadClass(ReleasedNode.class.getName()),
                    eleventh.loadClass(ReleasedNode.class.getName()));
            assertThat(versions).doesNotHaveDuplicates();
            try {
                for (int id = 1; id <= versions.size(); id++) {
                    nodes.put(id, (AutoCloseable) versions.get(id - 1)
                            .getConstructor(int.class, String.class, Path.class, Path.class)
                            .newInstance(id, peers, dir.resolve("n" + id), key));
                }
                for (int next : new int[] {1, 2, 3, 2, 4, 2, 5, 2, 6, 2, 7, 2, 8, 2, 9, 2, 10, 2, 11, 2, 12, 2}) {
                    lead(next);
                }
            } finally {
                for (AutoCloseable node : nodes.values()) {
                    node.close();
                }
            }
        }
    }

    /** Only the test's own class and the logger's interfaces are shared with this build. */
    private static URLClassLoader release(String version) {
        URL[] classes = {
            ReleasedNodeIT.class.getResource("/released/" + version + "/library.jar"),
            locationOf(ReleasedNode.class),
            locationOf(Logger.class)
        };
        return new URLClassLoader(classes, ClassLoader.getPlatformClassLoader());
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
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
