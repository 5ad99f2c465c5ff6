package dev.regente.examples.kit.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.Messages;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterIT {
    /** A node that rejects its options. */
    static final class FailingNode {
        public static void main(String[] args) {
            System.out.println("--quota must be at least 1");
            System.exit(2);
        }
    }

    /** Otherwise another test could take the port of a node that is restarting. */
    @Test
    void allPortsStayReserved() throws Exception {
        int base = LocalCluster.findFreeBasePort(2);
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "regente-ports-" + System.getProperty("user.name"));
        try (FileChannel locks = FileChannel.open(file)) {
            for (int offset : List.of(0, 1, 1000, 1001)) {
                assertThatThrownBy(() -> locks.tryLock(base + offset, 1, true))
                        .isInstanceOf(OverlappingFileLockException.class);
            }
        }
    }

    @Test
    void clusterEndsIfNodeCannotStart(@TempDir Path dir) throws Exception {
        List<String> output = new CopyOnWriteArrayList<>();
        try (LocalCluster cluster = new LocalCluster(
                FailingNode.class,
                dir,
                1,
                LocalCluster.findFreeBasePort(1),
                node -> List.of(),
                output::add,
                new Messages("pt", FailingNode.class))) {
            cluster.restartExitedNodes(1);
        }
        assertThat(output).contains("--quota must be at least 1").noneMatch(line -> line.contains("terminou"));
    }
}
