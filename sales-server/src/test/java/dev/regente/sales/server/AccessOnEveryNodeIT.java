package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.Access;
import dev.regente.sales.log.ReplicatedLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the security page's access table on the coordinator, on a follower, and after a failover. */
class AccessOnEveryNodeIT {
    @TempDir
    Path dir;

    @Test
    void everyNodeRefusesTheSameCallers() throws Exception {
        Map<String, List<String>> documented = Access.documented();
        try (TestCluster cluster =
                new TestCluster(dir, 3, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--demo-controls"))) {
            cluster.startAll();
            cluster.transferTo(3);
            await(
                    "the nodes recognize what they forward to each other",
                    () -> cluster.node(3)
                            .log()
                            .isPeerSecret(cluster.node(1).log().secret()));
            assertAccess(cluster, 3, documented);
            assertAccess(cluster, 1, documented);
            cluster.stop(3);
            int coordinator = cluster.awaitLeader();
            assertAccess(cluster, coordinator, documented);
            assertAccess(cluster, 3 - coordinator, documented);
        }
    }

    private static void assertAccess(TestCluster cluster, int node, Map<String, List<String>> documented)
            throws Exception {
        String role = "node " + node + (cluster.serves(node) ? ", which coordinates" : ", a follower");
        Map<String, List<String>> found =
                new Access(TestCluster.CLIENT, cluster.uri(node, "/"), "forward=true").find(false);
        assertThat(found).as(role).isEqualTo(documented);
        Map<String, List<String>> stale =
                new Access(TestCluster.CLIENT, cluster.uri(node, "/"), "stale=true&forward=true").find(true);
        assertThat(stale).as(role + ", from its own copy").isNotEmpty();
        stale.forEach((route, callers) -> assertThat(callers)
                .as("%s at %s, from its own copy", route, role)
                .isEqualTo(documented.get(route)));
    }
}
