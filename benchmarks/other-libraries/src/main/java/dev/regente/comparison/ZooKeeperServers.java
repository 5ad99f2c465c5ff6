package dev.regente.comparison;

import java.util.ArrayList;
import java.util.List;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;

/**
 * Runs three ZooKeeper servers in one process for {@link CuratorParticipant}, and prints their addresses. One process
 * is enough, because the benchmark kills only Curator's participants, never a ZooKeeper server. The only argument is
 * ZooKeeper's {@code tickTime} in milliseconds.
 */
public final class ZooKeeperServers {
    private static final int SERVERS = 3;
    private static final int ANY = -1;

    private ZooKeeperServers() {}

    /** Runs until it is killed, or until its standard input ends. */
    public static void main(String[] args) throws Exception {
        List<InstanceSpec> servers = new ArrayList<>();
        for (int id = 1; id <= SERVERS; id++) {
            servers.add(new InstanceSpec(null, ANY, ANY, ANY, true, id, Integer.parseInt(args[0]), ANY));
        }
        TestingCluster cluster = new TestingCluster(servers);
        cluster.start();
        System.out.println(cluster.getConnectString());
        BenchmarkNode.exitAtEndOfInput();
    }
}
