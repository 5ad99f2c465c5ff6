package dev.regente.election.founding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what {@link FoundingSimulationTest} cannot, because all its nodes run this release. */
class FoundingKernelTest {
    private static final NodeId LEADER = NodeId.of(3);
    private static final Voters VOTERS = new Voters(Stream.of(1, 2, 3)
            .map(each -> EditedCluster.member(each, Roster.Role.VOTER))
            .toList());

    private final Host<NodeReport> host = new IdleHost();

    @Test
    void upgradedMajorityGetsALineageWhileARelease06Leads() {
        FoundingKernel first = startFollower(1);
        assertThat(first.report().lineage()).isEqualTo(Lineage.UNKNOWN);

        connect(first, startFollower(2).report());

        assertThat(first.report().lineage()).isEqualTo(Lineage.foundedBy(VOTERS));
    }

    private FoundingKernel startFollower(int number) {
        FoundingKernel kernel = new FoundingKernel(new FoundingSettings(
                NodeId.of(number),
                VOTERS.members(),
                false,
                FoundingSettings.Changes.BY_LEADER,
                false,
                FoundingSettings.Disk.ORDINARY,
                false,
                false,
                FoundingKernel.ASK_NANOS,
                FoundingKernel.ASK_NANOS));
        kernel.on(new Event.Asked<>(new FoundingAsk.VotedBefore(Set.of(LEADER))), host);
        kernel.on(new Event.Started<>(Restored.NOTHING, number), host);
        connect(kernel, NodeReport.ofEarlierRelease(LEADER, VOTERS, LEADER));
        kernel.on(new Event.Asked<>(new FoundingAsk.Progress(LEADER, false, Voters.UNKNOWN, 1)), host);
        return kernel;
    }

    private void connect(FoundingKernel kernel, NodeReport peer) {
        kernel.on(new Event.LinkUp<>(peer.node()), host);
        kernel.on(new Event.Asked<>(new FoundingAsk.Answer(peer)), host);
    }

    private static final class IdleHost implements Host<NodeReport> {
        @Override
        public long now() {
            return 0;
        }

        @Override
        public void send(NodeId to, NodeReport report) {}

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {}

        @Override
        public void stopTimer(String timer) {}

        @Override
        public long persist(String store, Value record) {
            return 1;
        }

        @Override
        public int choose(String label, int n) {
            return 0;
        }

        @Override
        public void publish(Notice notice) {}

        @Override
        public void explain(Explanation explanation) {}
    }
}
