package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.runtime.AutomaticMemberChanges;
import dev.regente.election.runtime.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change of members meets a long lease or a restored disk, over real sockets and disks. */
class CombinedFeaturesIT {
    private static final Duration LONGER_THAN_THE_TEST = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final Map<Integer, Election> running = new TreeMap<>();
    private List<String> peers;

    @BeforeEach
    void chooseAddresses() throws IOException {
        peers = List.of(LoopbackPorts.peers(5).split(","));
    }

    @AfterEach
    void closeAll() {
        running.values().forEach(Election::close);
    }

    /** Returns a node whose peers are the nodes from 1 to {@code lastPeer}. */
    private ElectionBuilder node(int id, int lastPeer) {
        return Election.builder("combined")
                .node(id)
                .peers(String.join(",", peers.subList(0, lastPeer)))
                .withoutWarmUp()
                .data(directory.resolve("n" + id));
    }

    private Election start(ElectionBuilder node) throws ElectionStartException {
        Election election = node.build().start();
        running.put(election.config().self().number(), election);
        return election;
    }

    private String address(int id) {
        return peers.get(id - 1).split("=", 2)[1];
    }

    private void stop(int... ids) {
        IntStream.of(ids).forEach(id -> running.remove(id).close());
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
        Election first = start(node(1, 1).lease(LONGER_THAN_THE_TEST));
        awaitState(first, Election::isLeader);
        Election second = start(node(2, 2).lease(shorter).joinIfRunning());
        awaitVoters(List.of(first, second));
        await(() -> countVoters(first) == 2);

        try (CapturedLog log = new CapturedLog(AutomaticMemberChanges.class, "LOG")) {
            start(node(3, 3).lease(shorter).joinIfRunning());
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
        Election first = start(node(1, 1).lease(LONGER_THAN_THE_TEST).attach(store.attachment));
        awaitState(first, Election::isLeader);

        first.members().add(2, address(2) + "/observer", step -> {});

        // The first change stores the list of the settings.
        assertThat(changesAtNextEvent).containsExactly(1, 2);
    }

    @Test
    void nodeThatBeganWithABackupCanStillReplaceItsDiskInAChangedCluster() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(node(id, 3));
        }
        awaitVoters(List.copyOf(running.values()));
        running.get(3).members().add(4, address(4) + "/observer", step -> {});
        stop(1);
        awaitExplanation(start(node(1, 3).data(directory.resolve("new")).restored()), "nodes 2 and 3");
        stop(1);

        start(node(1, 3).data(directory.resolve("new")).restored().replacesLostDisk());

        awaitVoters(List.copyOf(running.values()));
    }

    @Test
    void restoredVoterRepeatsNoTokenOfAListThatItsOnlyPeerHasMissed() throws Exception {
        // The long timeout lets node 2 lead on for a while without node 1.
        start(node(1, 2).safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST).priority(ElectionBuilder.NEVER));
        Election second = start(node(2, 2).safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST));
        awaitVoters(List.copyOf(running.values()));
        Path backup = copy(directory.resolve("n2"), directory.resolve("backup"));
        addThirdVoterWithoutTheFirst(second);
        stop(2, 3);
        start(node(2, 2).safety(Safety.TOKENS));
        start(node(3, 3).safety(Safety.TOKENS));
        long forgotten = awaitToken();
        stop(2, 3);

        Files.move(directory.resolve("n2"), directory.resolve("lost"));
        copy(backup, directory.resolve("n2"));
        start(node(1, 2).safety(Safety.TOKENS));
        start(node(2, 2).safety(Safety.TOKENS));

        assertThat(awaitToken()).isGreaterThan(forgotten);
    }

    @Test
    void newNodeThatHasMetAVotersEarlierDiskSaysHowItGetsItsVote() throws Exception {
        start(node(2, 5).data(directory.resolve("erased")));
        start(node(5, 5));
        running.values().forEach(node -> awaitNonVotingReason(node, ".*from nodes 1, 3 and 4.*"));
        stop(2, 5);
        for (int id = 1; id <= 4; id++) {
            start(node(id, 5));
        }
        List<Election> founders = List.copyOf(running.values());
        // With another safety level, node 5 answers that it is new, but gets no connection.
        start(node(5, 5).data(directory.resolve("unconnected")).safety(Safety.TOKENS));
        await(() -> founders.stream().anyMatch(Election::isLeader));
        stop(5);

        Election late = start(node(5, 5));

        awaitNonVotingReason(
                late, ".*another data directory of node 2 .*move its data directory away.*replace --cluster .*'");
        awaitNonVotingReason(running.get(4), "");
        stop(5);
        start(node(5, 5).data(directory.resolve("new")).replacesLostDisk());
        awaitVoters(List.copyOf(running.values()));
    }

    private static void awaitNonVotingReason(Election election, String pattern) {
        awaitState(election, node -> node.whyMute().orElse("").matches(pattern));
    }

    private void addThirdVoterWithoutTheFirst(Election leader) throws Exception {
        String address = address(3);
        leader.members().add(3, address + "/observer", step -> {});
        stop(1);
        start(node(3, 2).peers(peers.get(2) + "/observer").safety(Safety.TOKENS).timeout(LONGER_THAN_THE_TEST));
        leader.members().add(3, address, step -> {});
    }

    private long awaitToken() {
        long[] token = {0};
        await(
                () -> {
                    running.values().forEach(each -> each.lead().ifPresent(lead -> token[0] = lead.token()));
                    return token[0] > 0;
                },
                () -> running.values().stream().map(Election::explain).toList());
        return token[0];
    }

    private static Path copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
        return to;
    }
}
