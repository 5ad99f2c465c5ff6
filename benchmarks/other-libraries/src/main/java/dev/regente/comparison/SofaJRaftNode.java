package dev.regente.comparison;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A benchmark node that runs SOFAJRaft, a Raft library, and reports which node is the leader of the Raft group. The
 * node appends no entries of its own to the Raft log. It stores the log and its vote on disk.
 */
public final class SofaJRaftNode {
    /** The maximum random delay that SOFAJRaft adds to the election timeout. SOFAJRaft's default is one second. */
    private static final int MAX_ELECTION_DELAY_MILLIS = 300;

    private SofaJRaftNode() {}

    private static final class LeaderReporter extends StateMachineAdapter {
        private final BenchmarkNode self;

        LeaderReporter(BenchmarkNode self) {
            this.self = self;
        }

        @Override
        public void onApply(Iterator entries) {
            while (entries.hasNext()) {
                entries.next();
            }
        }

        @Override
        public void onLeaderStart(long term) {
            self.reportLeader(self.id());
        }

        @Override
        public void onLeaderStop(Status status) {
            self.reportLeader(0);
        }

        @Override
        public void onStartFollowing(LeaderChangeContext change) {
            self.reportLeader(1
                    + self.addresses()
                            .indexOf(change.getLeaderId().getEndpoint().toString()));
        }

        @Override
        public void onStopFollowing(LeaderChangeContext change) {
            self.reportLeader(0);
        }
    }

    /** Runs the node. It takes the arguments described in {@link BenchmarkNode}. */
    public static void main(String[] args) throws Exception {
        BenchmarkNode self = BenchmarkNode.of(args);
        Path directory = Files.createDirectories(Path.of(self.directory()));
        Configuration group = new Configuration();
        group.parse(String.join(",", self.addresses()));
        RaftOptions raft = new RaftOptions();
        raft.setElectionHeartbeatFactor(Math.max(1, self.timeoutMillis() / self.heartbeatMillis()));
        raft.setMaxElectionDelayMs(MAX_ELECTION_DELAY_MILLIS);
        NodeOptions options = new NodeOptions();
        options.setRaftOptions(raft);
        options.setElectionTimeoutMs(self.timeoutMillis());
        options.setInitialConf(group);
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setSnapshotIntervalSecs(0);
        options.setFsm(new LeaderReporter(self));
        RaftGroupService service = new RaftGroupService("comparison", PeerId.parsePeer(self.address()), options);
        service.start();
        BenchmarkNode.blockUntilExit(service::shutdown);
    }
}
