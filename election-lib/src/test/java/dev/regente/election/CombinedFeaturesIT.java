package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.Roster;
import dev.regente.election.runtime.AutomaticMemberChanges;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change of members meets a long lease or a restored disk, over real sockets and disks. */
class CombinedFeaturesIT {
    private static final Duration LONGER_THAN_THE_TEST = Duration.ofHours(1);

    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("combined", directory, 3);
    }

    /** Returns a node whose peers are the nodes from 1 to {@code lastPeer}. */
    private ElectionBuilder node(int id, int lastPeer) {
        return cluster.builder(
                id, cluster.peers(IntStream.rangeClosed(1, lastPeer).toArray()));
    }

    private static long countVoters(Election election) throws Exception {
        return election.members().list().stream()
                .filter(member -> member.role() == Role.VOTER)
                .count();
    }

    /** With a vote for node 3, nodes 2 and 3 could elect a leader after their ten minutes, while node 1 leads for an hour. */
    @Test
    void thirdVoterWaitsWhileTheLeaseRestsOnTheFirstAlone() throws Exception {
        Duration shorter = Duration.ofMinutes(10);
        Election first = cluster.start(node(1, 1).lease(LONGER_THAN_THE_TEST));
        awaitState(first, Election::isLeader);
        Election second = cluster.start(node(2, 2).lease(shorter).joinIfRunning());
        cluster.awaitLeader();
        await(() -> countVoters(first) == 2);

        try (CapturedLog log = new CapturedLog(AutomaticMemberChanges.class, "LOG")) {
            cluster.start(node(3, 3).lease(shorter).joinIfRunning());
            await(() -> log.has("must first grant what remains of the leader's lease") || countVoters(first) == 3);
        }
        assertThat(countVoters(first)).isEqualTo(2);
        assertThat(first.lead().orElseThrow().remaining()).isGreaterThan(shorter);

        first.handOff(2).get();
        await(() -> countVoters(second) == 3);
    }

    /** The sales log consents to a removal only while the remaining voters have all that it has committed. */
    @Test
    void noEventComesBetweenTheConsentOfAnAttachedKernelAndTheChange() throws Exception {
        AttachedStore store = new AttachedStore();
        List<Integer> changesAtNextEvent = new CopyOnWriteArrayList<>();
        store.attachment.followsMembers(new MemberChanges() {
            @Override
            public List<Ask> changed(Roster members, boolean isFirstDisk) {
                return List.of(AttachedStore.Request.MEMBERS_CHANGED);
            }

            @Override
            public String whyNotYet(Roster next) {
                store.attachment.request(() -> {
                    changesAtNextEvent.add(store.memberChanges());
                    return AttachedStore.Request.WRITE;
                });
                return "";
            }
        });
        Election first = cluster.start(node(1, 1).lease(LONGER_THAN_THE_TEST).attach(store.attachment));
        awaitState(first, Election::isLeader);

        first.members().add(2, cluster.address(2) + "/observer", step -> {});

        // The first change stores the list of the settings.
        assertThat(changesAtNextEvent).containsExactly(1, 2);
    }

    @Test
    void nodeThatBeganWithABackupCanStillReplaceItsDiskInAChangedCluster() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.startAll();
        cluster.node(3).members().add(4, cluster.address(4) + "/observer", step -> {});
        cluster.stop(1);
        awaitExplanation(cluster.start(node(1, 3).data(directory.resolve("new")).restored()), "nodes 2 and 3");
        cluster.stop(1);

        cluster.start(node(1, 3).data(directory.resolve("new")).restored().replacesLostDisk());

        cluster.awaitLeader();
    }

    @Test
    void restoredVoterRepeatsNoTokenOfAListThatItsOnlyPeerHasMissed() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        // The long timeout lets node 2 lead on for a while without node 1.
        cluster.start(
                node(1, 2).safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST).priority(ElectionBuilder.NEVER));
        Election second = cluster.start(node(2, 2).safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST));
        cluster.awaitLeader();
        Path backup = ElectionCluster.copy(directory.resolve("n2"), directory.resolve("backup"));
        addThirdVoterWithoutTheFirst(second);
        cluster.stop(2, 3);
        cluster.start(node(2, 2).safety(Safety.TOKENS));
        cluster.start(node(3, 3).safety(Safety.TOKENS));
        long forgotten = awaitToken();
        cluster.stop(2, 3);

        Files.move(directory.resolve("n2"), directory.resolve("lost"));
        ElectionCluster.copy(backup, directory.resolve("n2"));
        cluster.start(node(1, 2).safety(Safety.TOKENS));
        cluster.start(node(2, 2).safety(Safety.TOKENS));

        assertThat(awaitToken()).isGreaterThan(forgotten);
    }

    @Test
    void newNodeThatHasMetAVotersEarlierDiskSaysHowItGetsItsVote() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.start(node(2, 5).data(directory.resolve("erased")));
        cluster.start(node(5, 5));
        cluster.nodes().values().forEach(node -> awaitNonVotingReason(node, ".*from nodes 1, 3 and 4.*"));
        cluster.stop(2, 5);
        for (int id = 1; id <= 4; id++) {
            cluster.start(node(id, 5));
        }
        List<Election> founders = List.copyOf(cluster.nodes().values());
        // With another safety level, node 5 answers that it is new, but gets no connection.
        cluster.start(node(5, 5).data(directory.resolve("unconnected")).safety(Safety.TOKENS));
        await(() -> founders.stream().anyMatch(Election::isLeader));
        cluster.stop(5);

        Election late = cluster.start(node(5, 5));

        awaitNonVotingReason(
                late, ".*another data directory of node 2 .*move its data directory away.*replace --cluster .*'");
        awaitNonVotingReason(cluster.node(4), "");
        cluster.stop(5);
        cluster.start(node(5, 5).data(directory.resolve("new")).replacesLostDisk());
        cluster.awaitLeader();
    }

    private static void awaitNonVotingReason(Election election, String pattern) {
        awaitState(election, node -> node.whyMute().orElse("").matches(pattern));
    }

    private void addThirdVoterWithoutTheFirst(Election leader) throws Exception {
        String address = cluster.address(3);
        leader.members().add(3, address + "/observer", step -> {});
        cluster.stop(1);
        cluster.start(node(3, 2).peers(cluster.peers(-3)).safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST));
        leader.members().add(3, address, step -> {});
    }

    private long awaitToken() {
        long[] token = {0};
        await(
                () -> {
                    cluster.nodes().values().forEach(each -> each.lead().ifPresent(lead -> token[0] = lead.token()));
                    return token[0] > 0;
                },
                () -> cluster.nodes().values().stream().map(Election::explain).toList());
        return token[0];
    }
}
