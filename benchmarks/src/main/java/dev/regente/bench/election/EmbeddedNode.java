package dev.regente.bench.election;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionControl;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.lease.LeaseStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;

/**
 * A program that embeds the election library as a typical application would, and prints each change of the leader as a
 * line of JSON.
 *
 * <p>Arguments: the node id, all addresses, the data directory, the algorithm, the safety level, the number of named
 * elections, and then heartbeat, timeout and lease in milliseconds.
 *
 * <p>To use a {@linkplain LeaseStore lease store}, pass its URL instead of the addresses, and the cluster name instead
 * of the directory. The program then reports only its own leadership, because the store assigns the node numbers, which
 * do not match the ids of the processes.
 */
public final class EmbeddedNode {
    /** The value of the "number of named elections" argument that selects a single unnamed election. */
    static final int ONE_ELECTION = 0;

    /**
     * The URL prefix that selects Kubernetes Lease objects as the lease store. The Leases are kept in the Kubernetes
     * cluster that {@code KUBECONFIG} names. The prefix may be followed by the path of a file with the nodes' shared
     * secret key.
     */
    static final String KUBERNETES = "kubernetes:";

    private static final String DATABASE = "jdbc:";

    private EmbeddedNode() {}

    /** Runs until it is killed. */
    public static void main(String[] args) throws ElectionStartException, InterruptedException {
        ElectionBuilder builder = createBuilder(args[0], args[1], args[2])
                .algorithm(Algorithm.valueOf(args[3].toUpperCase(Locale.ROOT)))
                .safety(Safety.valueOf(args[4].toUpperCase(Locale.ROOT)))
                .heartbeat(parseMillis(args[6]))
                .timeout(parseMillis(args[7]))
                .lease(parseMillis(args[8]));
        int elections = Integer.parseInt(args[5]);
        if (elections == ONE_ELECTION) {
            boolean usesLeaseStore = args[1].startsWith(DATABASE) || args[1].startsWith(KUBERNETES);
            Election election = builder.listener(
                            usesLeaseStore ? EmbeddedNode::printOwnLeadership : event -> printLeaderChange(0, event))
                    .build()
                    .start();
            if (usesLeaseStore) {
                System.out.println("{\"event\":\"joined\",\"nanos\":" + System.nanoTime() + "}");
            }
            Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        } else {
            ElectionNode node = builder.buildNode();
            ElectionControl.rehearse(Duration.ofMillis(150));
            node.start();
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            for (int i = 0; i < elections; i++) {
                int number = i;
                node.election("duty-" + i)
                        .spread()
                        .listener(event -> printLeaderChange(number, event))
                        .open();
            }
        }
        new CountDownLatch(1).await();
    }

    private static ElectionBuilder createBuilder(String id, String peers, String data) {
        if (peers.startsWith(KUBERNETES)) {
            String key = peers.substring(KUBERNETES.length());
            return Election.builder(data)
                    .register(KubernetesLeases.fromEnvironment())
                    .security(key.isEmpty() ? Security.NONE : Security.key(Path.of(key)))
                    .bind("127.0.0.1:0");
        }
        if (!peers.startsWith(DATABASE)) {
            return Election.builder("bench")
                    .node(Integer.parseInt(id))
                    .peers(peers)
                    .data(Path.of(data));
        }
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(peers);
        pool.setMaximumPoolSize(2);
        return Election.builder(data)
                .register(JdbcRegister.of(new HikariDataSource(pool)))
                .bind("127.0.0.1:0");
    }

    private static Duration parseMillis(String text) {
        return Duration.ofMillis(Long.parseLong(text));
    }

    private static void printOwnLeadership(ElectionEvent event) {
        if (event.kind() == ElectionEvent.Kind.ELECTED) {
            System.out.println("{\"event\":\"leads\",\"nanos\":" + event.nanos() + "}");
        }
    }

    private static void printLeaderChange(int election, ElectionEvent event) {
        if (event.kind() == ElectionEvent.Kind.LEADER) {
            int leader = event.node() == null ? 0 : event.node().number();
            System.out.println("{\"event\":\"leader\",\"election\":" + election + ",\"leader\":" + leader
                    + ",\"nanos\":" + event.nanos() + "}");
        }
    }
}
