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
 * A participant of Curator's leader latch, in a session with the given timeout. A latch tells a participant only whether
 * it leads itself. To learn the leader, the others watch the latch's nodes in ZooKeeper and ask again after each change.
 *
 * <p>Has one argument more than {@link Peer}: the addresses of {@link ZooKeeperServers}.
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

    /** Arguments: those of {@link Peer}, and the addresses of the ZooKeeper servers. */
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
                report(self.id());
            }

            @Override
            public void notLeader() {
                report(0);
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
            // this participant's own leadership is reported by the latch's listener
            if (!leader.isEmpty() && Integer.parseInt(leader) != self.id()) {
                report(Integer.parseInt(leader));
            }
        } catch (Exception e) {
            // ignored: the leader is read again after the next change
        }
    }

    private synchronized void report(int leader) {
        if (leader != reported) {
            reported = leader;
            self.reportLeader(leader);
        }
    }
}
