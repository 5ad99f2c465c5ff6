package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.election.observe.Health;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.ClusterTimes;
import dev.regente.support.HttpAnswer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule R13 over real sockets and disks: a voter that lost its disk has no vote until it is replaced. */
class ReplaceIT {

    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    /** A replacement waits for the end of a lease, and repeats its requests after a timeout, so the times are short. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("replaced", directory, 3);
        cluster.useTimes(ClusterTimes.SHORT);
    }

    private void wipe(int id) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("n" + id))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static String mute(Election election) {
        return election.explain().detail(Explanation.NON_VOTING).orElse("");
    }

    /** Somebody restores the directory of a node from a copy, while another node is down. */
    @Test
    void nodeWithCopiedDirectoryVotesWhenAllOthersHaveAnswered() throws Exception {
        cluster.startAll();
        cluster.stop(1);
        copyFirstNode();
        restoreFirstNode();
        cluster.stop(2);
        Election again = cluster.start(1);
        await(() -> mute(again).contains("waits for the records of [n2]"), again::explain);
        assertThat(mute(again)).startsWith("its data directory returned from a copy");
        cluster.start(2);
        await(() -> mute(again).isEmpty(), again::explain);
        cluster.awaitLeader();
    }

    @Test
    void restartOfAWaitingCopyIsNotReportedAsAClone() throws Exception {
        cluster.startAll();
        cluster.stop(1);
        cluster.stop(2);
        copyFirstNode();
        restoreFirstNode();
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            Election waiting = cluster.start(1);
            await(() -> mute(waiting).contains("waits for the records of [n2]"), waiting::explain);
            cluster.stop(1);

            Election again = cluster.start(1);
            await(() -> mute(again).contains("waits for the records of [n2]"), again::explain);

            assertThat(log.lines).noneMatch(line -> line.contains("If a clone of this node is running"));
        }
    }

    /** The copy is made after the installation, before the cluster forms. So it has no vote, but the node has voted since. */
    @Test
    void copyFromBeforeTheFirstVoteWaitsForAllOthers() throws Exception {
        cluster.start(1);
        cluster.stop(1);
        copyFirstNode();
        cluster.startAll();
        cluster.stop(1);
        cluster.stop(3);
        restoreFirstNode();
        Election again = cluster.start(1);
        // It waits as a new disk, and once node 2 has admitted that, as a restored one.
        await(() -> mute(again).matches(".*waits (to hear whether|for the records of) \\[n3].*"), again::explain);
        cluster.start(3);
        cluster.awaitLeader();
    }

    private void copyFirstNode() throws IOException {
        Path copy = Files.createDirectory(directory.resolve("copy"));
        try (Stream<Path> files = Files.list(directory.resolve("n1"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private void restoreFirstNode() throws IOException {
        Files.move(directory.resolve("n1"), directory.resolve("original"));
        Files.move(directory.resolve("copy"), directory.resolve("n1"));
    }

    @Test
    void nodeWithWipedDiskVotesOnlyAfterReplacement() throws Exception {
        cluster.startAll();
        Election third = cluster.node(3);
        long before = third.leadership().term();
        cluster.stop(1);
        wipe(1);
        Election again = cluster.start(1);
        await(() -> mute(again).startsWith("another disk was node 1 before"), again::explain);
        assertThat(mute(again)).endsWith("run node replace");
        // a rolling replacement must stop at this node
        try (ElectionHttp http = ElectionHttp.start(again, new Counters(), 0)) {
            String noVote = "This node cannot vote: its data directory was wiped or replaced";
            await(() -> get(http, "ready").matches("(?s)503 .*" + noVote + ".*"), again::explain);
            assertThat(get(http, "metrics")).contains("regente_mute{cluster=\"replaced\",node=\"1\"} 1\n");
        }
        // two of three nodes run, but one of them has no vote: there is no majority
        cluster.stop(2);
        for (Election each : List.of(third, again)) {
            await(() -> each.leadership().leader().isEmpty(), each::explain);
        }
        cluster.start(2);
        cluster.awaitLeader(2, 3);

        assertThat(again.control().request(new ElectionRequest.Replace(false))).isTrue();
        await(() -> mute(again).isEmpty(), again::explain);
        cluster.awaitLeader();
        // the majority needs its vote now
        cluster.stop(third.isLeader() ? 3 : 2);
        cluster.awaitLeader();
        awaitState(again, node -> node.leadership().term() > before);
    }

    @Test
    void voterThatMissedAForcedReplacementIsReportedUntilItIsAskedAgain() throws Exception {
        cluster.startAll();
        Election third = cluster.node(3);
        cluster.stop(1);
        cluster.stop(2);
        wipe(2);
        try (Election forced = cluster.builder(2)
                .replacesLostDiskRiskingRepeatedTokens()
                .build()
                .start()) {
            awaitVoters(List.of(forced, third));
        }
        // The setting has no effect on a directory that votes.
        Election second = startReplacement(2);
        second.control().request(new ElectionRequest.Eligible(false, "a leader would be ready"));
        await(third::isLeader, third::explain);

        Election first;
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            first = cluster.start(1);
            await(() -> log.has("stop this node and run 'regente node replace --cluster "), () -> log.lines);
        }
        await(() -> Health.whyNotReady(second).orElse("").contains("it is ignored by node 1"), second::explain);
        await(() -> third.members().list().toString().contains("but is ignored by node 1"), third::explain);

        second.control().request(new ElectionRequest.Replace(false));
        await(() -> Health.whyNotReady(second).isEmpty(), second::explain);
        cluster.stop(3);
        await(first::isLeader, first::explain);
    }

    @Test
    void replacementsWaitForTheSurvivor() throws Exception {
        cluster.startAll();
        for (int id = 1; id <= 3; id++) {
            cluster.stop(id);
        }
        wipe(2);
        wipe(3);
        Election second = startReplacement(2);
        Election third = startReplacement(3);
        for (Election each : List.of(second, third)) {
            await(() -> each.control().reachableVoters().orElse(0) == 2, each::explain);
        }

        cluster.start(1);

        // After a founding, these nodes would have nothing to say about each other's disks.
        await(() -> mute(second).contains("which are lost too"), second::explain);
    }

    @Test
    void replacementsFoundAClusterIfAllAreNew() throws Exception {
        cluster.configure((_, node) -> node.replacesLostDisk());
        cluster.startAll();
    }

    private Election startReplacement(int id) throws ElectionStartException {
        return cluster.start(cluster.builder(id).replacesLostDisk());
    }

    private static String get(ElectionHttp http, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + http.address().getPort() + "/" + path);
        HttpAnswer answer = HttpAnswer.get(uri);
        return answer.statusCode() + " " + answer.body();
    }

    /** As when containers without persistent disks are moved, a majority of them at once. Node 3 dials the others, so it connects last. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void volatileClusterRecoversAfterRestartOfMajority(int survivor) throws Exception {
        cluster.configure((_, node) -> node.data(null).volatileData());
        cluster.startAll();

        int other = 4 - survivor;
        cluster.stop(2, other);
        cluster.start(2);
        cluster.start(other);

        cluster.awaitLeader();
        for (Election each : cluster.nodes().values()) {
            await(() -> each.whyMute().isEmpty(), each::explain);
        }
    }

    /** An observer is not asked before a voter is replaced, so it must accept the new disk by itself. */
    @Test
    void observerFollowsReplacedVoter() throws Exception {
        String peers = cluster.peers(1, 2, 3, -4);
        for (int id : new int[] {1, 2, 4, 3}) {
            cluster.start(id, peers);
        }
        cluster.awaitLeader();

        cluster.stop(3);
        wipe(3);
        cluster.awaitLeader();
        Election again = cluster.start(3, peers);
        await(() -> mute(again).startsWith("another disk was node 3 before"), again::explain);
        assertThat(again.control().request(new ElectionRequest.Replace(false))).isTrue();
        cluster.awaitLeader();

        await("the observer follows node 3", () -> {
            // whichever leads now; the target of a transfer may still lose its election
            Stream.of(1, 2).forEach(id -> cluster.node(id).handOff(3).join());
            return cluster.node(4).leadership().leader().equals(Optional.of(NodeId.of(3)));
        });
    }

    @Test
    void replacementCoversAllElectionsOfNode() throws Exception {
        List<String> names = List.of("duty-1", "duty-2", "duty-3", "duty-4", "duty-5");
        for (int id = 1; id <= 3; id++) {
            open(id, names);
        }
        for (String name : names) {
            cluster.awaitLeader(name, 1, 2, 3);
        }
        cluster.stop(1);
        wipe(1);
        open(1, names);
        for (String name : names) {
            Election lost = cluster.host(1).find(name).orElseThrow();
            await(() -> mute(lost).startsWith("another disk was node 1 before"), lost::explain);
        }
        assertThat(cluster.host(1).request(new ElectionRequest.Replace(false))).isTrue();
        for (String name : names) {
            Election lost = cluster.host(1).find(name).orElseThrow();
            await(() -> mute(lost).isEmpty(), lost::explain);
        }
        cluster.stop(3);
        for (String name : names) {
            cluster.awaitLeader(name, 1, 2);
        }
    }

    private void open(int id, List<String> names) throws ElectionStartException {
        ElectionNode node = cluster.startHost(cluster.builder(id));
        names.forEach(name -> node.election(name).open());
    }
}
