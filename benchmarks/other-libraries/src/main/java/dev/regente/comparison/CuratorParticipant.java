package dev.regente.comparison;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.utils.CloseableUtils;

/**
 * A benchmark node that takes part in Apache Curator's leader election, {@code LeaderLatch}. The configured timeout is
 * used as the ZooKeeper session timeout. The latch tells a participant only whether that participant itself is the
 * leader. To learn who leads, each participant watches the latch's entries in ZooKeeper, and queries the leader again
 * after each change.
 *
 * <p>The program takes the arguments of {@link BenchmarkNode}, followed by the addresses of {@link ZooKeeperServers}.
 */
public final class CuratorParticipant {
    private static final String PATH = "/leader";

    private final BenchmarkNode self;
    private final LeaderLatch latch;
    private int reported;

    private CuratorParticipant(BenchmarkNode self, CuratorFramework client) {
        this.self = self;
        this.latch = new LeaderLatch(client, PATH, Integer.toString(self.id()));
    }

    /**
     * Runs the participant. It takes the arguments of {@link BenchmarkNode}, followed by the addresses of the ZooKeeper servers.
     */
    public static void main(String[] args) throws Exception {
        BenchmarkNode self = BenchmarkNode.of(args);
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(args[5])
                .sessionTimeoutMs(self.timeoutMillis())
                .connectionTimeoutMs(self.timeoutMillis())
                .retryPolicy(new RetryForever(self.heartbeatMillis()))
                .build();
        client.start();
        client.blockUntilConnected();
        client.createContainers(PATH);
        new CuratorParticipant(self, client).participateUntilExit(client);
    }

    private void participateUntilExit(CuratorFramework client) throws Exception {
        ExecutorService queries = Executors.newSingleThreadExecutor();
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                reportIfChanged(self.id());
            }

            @Override
            public void notLeader() {
                reportIfChanged(0);
            }
        });
        CuratorCache nodes = CuratorCache.build(client, PATH);
        nodes.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forAll((type, before, after) -> queries.execute(this::queryAndReportLeader))
                        .build());
        nodes.start();
        latch.start();
        BenchmarkNode.blockUntilExit(() -> CloseableUtils.closeQuietly(latch));
    }

    private void queryAndReportLeader() {
        try {
            String leader = latch.getLeader().getId();
            // The latch's listener reports this participant's own leadership, so report only other leaders here.
            if (!leader.isEmpty() && Integer.parseInt(leader) != self.id()) {
                reportIfChanged(Integer.parseInt(leader));
            }
        } catch (Exception e) {
            // The error can be ignored, because the leader is read again after the next change.
        }
    }

    private synchronized void reportIfChanged(int leader) {
        if (leader != reported) {
            reported = leader;
            self.reportLeader(leader);
        }
    }
}
