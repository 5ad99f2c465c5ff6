package dev.regente.examples.kit.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Messages;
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
