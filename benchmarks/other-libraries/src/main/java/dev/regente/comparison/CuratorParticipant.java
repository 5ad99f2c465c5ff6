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
 * A benchmark node that takes part in Apache Curator's {@code LeaderLatch}, with the configured timeout as its
 * ZooKeeper session timeout. A latch tells a participant only whether that participant is the leader. To learn who
 * leads, the other participants watch the latch's nodes in ZooKeeper and ask again after each change.
 *
 * <p>The program takes the arguments of {@link Peer}, followed by the addresses of {@link ZooKeeperServers}.
 */
public final class CuratorParticipant {
    private static final String PATH = "/leader";

    private final Peer self;
    private final LeaderLatch latch;
    private int reported;

    private CuratorParticipant(Peer self, CuratorFramework client) {
        this.self = self;
        this.latch = new LeaderLatch(client, PATH, Integer.toString(self.id()));
    }

    /**
     * Runs the participant. It takes the arguments of {@link Peer}, followed by the addresses of the ZooKeeper servers.
     */
    public static void main(String[] args) throws Exception {
        Peer self = Peer.of(args);
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(args[5])
                .sessionTimeoutMs(self.timeoutMillis())
                .connectionTimeoutMs(self.timeoutMillis())
                .retryPolicy(new RetryForever(self.heartbeatMillis()))
                .build();
        client.start();
        client.blockUntilConnected();
        client.createContainers(PATH);
        new CuratorParticipant(self, client).run(client);
    }

    private void run(CuratorFramework client) throws Exception {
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
                        .forAll((type, before, after) -> queries.execute(this::queryLeader))
                        .build());
        nodes.start();
        latch.start();
        Peer.run(() -> CloseableUtils.closeQuietly(latch));
    }

    private void queryLeader() {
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
