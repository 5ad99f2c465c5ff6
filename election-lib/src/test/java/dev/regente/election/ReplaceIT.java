package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.election.observe.Health;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.HttpAnswer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule R13 over real sockets and disks: a voter that lost its disk has no vote until it is replaced. */
class ReplaceIT {

    @TempDir
    Path directory;

    private String peers;
    private String peersWithObserver;
    private final Map<Integer, AutoCloseable> running = new TreeMap<>();

    @BeforeEach
    void chooseAddresses() throws IOException {
        String all = LoopbackPorts.peers(4);
        peers = all.substring(0, all.lastIndexOf(','));
        peersWithObserver = all + "/observer";
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : running.values()) {
            each.close();
        }
    }

    private ElectionBuilder nodeBuilder(int id) {
        return Election.builder("replaced")
                .node(id)
                .peers(peers)
                .heartbeat(Duration.ofMillis(50))
                .timeout(Duration.ofMillis(300))
                .lease(Duration.ofMillis(300))
                .data(directory.resolve("n" + id));
    }

    private Election start(int id) throws ElectionStartException {
        Election node = nodeBuilder(id).build().start();
        running.put(id, node);
        return node;
    }

    private void stop(int id) throws Exception {
        running.remove(id).close();
    }

    private void wipe(int id) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("n" + id))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void awaitLeader(List<Election> nodes) throws Exception {
        await(
                () -> nodes.stream().anyMatch(Election::isLeader)
                        && nodes.stream()
                                .allMatch(each -> each.leadership()
                                        .leader()
                                        .equals(nodes.get(0).leadership().leader())),
                () -> nodes.stream().map(Election::explain).toList().toString());
    }

    private static String mute(Election election) {
        return election.explain().details().stream()
                .filter(detail -> detail.name().equals("mute"))
                .map(detail -> detail.value())
                .findFirst()
                .orElse("");
    }

    /** Somebody restores the directory of a node from a copy, while another node is down. */
    @Test
    void nodeWithCopiedDirectoryVotesWhenAllOthersHaveAnswered() throws Exception {
        Election first = start(1);
        Election second = start(2);
        Election third = start(3);
        awaitVoters(List.of(first, second, third));
        stop(1);
        copyFirstNode();
        restoreFirstNode();
        stop(2);
        Election again = start(1);
        await(() -> mute(again).contains("waits for the records of [n2]"), again::explain);
        assertThat(mute(again)).startsWith("its data directory returned from a copy");
        Election secondAgain = start(2);
        await(() -> mute(again).isEmpty(), again::explain);
        awaitVoters(List.of(again, secondAgain, third));
    }

    @Test
    void restartOfAWaitingCopyIsNotReportedAsAClone() throws Exception {
        Election third = start(3);
        awaitVoters(List.of(start(1), start(2), third));
        stop(1);
        stop(2);
        copyFirstNode();
        restoreFirstNode();
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            Election waiting = start(1);
            await(() -> mute(waiting).contains("waits for the records of [n2]"), waiting::explain);
            stop(1);

            Election again = start(1);
            await(() -> mute(again).contains("waits for the records of [n2]"), again::explain);

            assertThat(log.lines).noneMatch(line -> line.contains("If a clone of this node is running"));
        }
    }

    /** The copy is made after the installation, before the cluster forms. So it has no vote, but the node has voted since. */
    @Test
    void copyFromBeforeTheFirstVoteWaitsForAllOthers() throws Exception {
        start(1);
        stop(1);
        copyFirstNode();
        Election second = start(2);
        awaitVoters(List.of(start(1), second, start(3)));
        stop(1);
        stop(3);
        restoreFirstNode();
        Election again = start(1);
        // It waits as a new disk, and once node 2 has admitted that, as a restored one.
        await(() -> mute(again).matches(".*waits (to hear whether|for the records of) \\[n3].*"), again::explain);
        awaitVoters(List.of(again, second, start(3)));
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
        Election first = start(1);
        Election second = start(2);
        Election third = start(3);
        awaitVoters(List.of(first, second, third));
        long before = second.leadership().term();
        stop(1);
        wipe(1);
        Election again = start(1);
        await(() -> mute(again).startsWith("another disk was node 1 before"), again::explain);
        assertThat(mute(again)).endsWith("run node replace");
        // a rolling replacement must stop at this node
        try (ElectionHttp http = ElectionHttp.start(again, new Counters(), 0)) {
            String noVote = "This node cannot vote: its data directory was wiped or replaced";
            await(() -> get(http, "ready").matches("(?s)503 .*" + noVote + ".*"), again::explain);
            assertThat(get(http, "metrics")).contains("regente_mute{cluster=\"replaced\",node=\"1\"} 1\n");
        }
        // two of three nodes run, but one of them has no vote: there is no majority
        stop(2);
        for (Election each : List.of(third, again)) {
            await(() -> each.leadership().leader().isEmpty(), each::explain);
        }
        Election secondAgain = start(2);
        awaitLeader(List.of(secondAgain, third));

        assertThat(again.control().request(new ElectionRequest.Replace(false))).isTrue();
        await(() -> mute(again).isEmpty(), again::explain);
        awaitVoters(List.of(again, secondAgain, third));
        // the majority needs its vote now
        stop(third.isLeader() ? 3 : 2);
        awaitLeader(List.of(again, running.containsKey(3) ? third : secondAgain));
        assertThat(again.leadership().term()).isGreaterThan(before);
    }

    @Test
    void voterThatMissedAForcedReplacementIsReportedUntilItIsAskedAgain() throws Exception {
        Election third = start(3);
        awaitVoters(List.of(start(1), start(2), third));
        stop(1);
        stop(2);
        wipe(2);
        try (Election forced =
                nodeBuilder(2).replacesLostDiskRiskingRepeatedTokens().build().start()) {
            awaitVoters(List.of(forced, third));
        }
        // The setting has no effect on a directory that votes.
        Election second = nodeBuilder(2).replacesLostDisk().build().start();
        running.put(2, second);
        second.control().request(new ElectionRequest.Eligible(false, "a leader would be ready"));
        await(third::isLeader, third::explain);

        Election first;
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            first = start(1);
            await(() -> log.has("stop this node and run 'regente node replace --cluster "), () -> log.lines);
        }
        await(() -> Health.whyNotReady(second).orElse("").contains("it is ignored by node 1"), second::explain);
        await(() -> third.members().list().toString().contains("but is ignored by node 1"), third::explain);

        second.control().request(new ElectionRequest.Replace(false));
        await(() -> Health.whyNotReady(second).isEmpty(), second::explain);
        stop(3);
        await(first::isLeader, first::explain);
    }

    @Test
    void replacementsWaitForTheSurvivor() throws Exception {
        awaitVoters(List.of(start(1), start(2), start(3)));
        for (int id = 1; id <= 3; id++) {
            stop(id);
        }
        wipe(2);
        wipe(3);
        Election second = startReplacement(2);
        Election third = startReplacement(3);
        for (Election each : List.of(second, third)) {
            await(() -> each.control().reachableVoters().orElse(0) == 2, each::explain);
        }

        start(1);

        // After a founding, these nodes would have nothing to say about each other's disks.
        await(() -> mute(second).contains("which are lost too"), second::explain);
    }

    @Test
    void replacementsFoundAClusterIfAllAreNew() throws Exception {
        awaitVoters(List.of(startReplacement(1), startReplacement(2), startReplacement(3)));
    }

    private Election startReplacement(int id) throws ElectionStartException {
        Election node = nodeBuilder(id).replacesLostDisk().build().start();
        running.put(id, node);
        return node;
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
        List<Election> nodes = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            nodes.add(startVolatile(id));
        }
        awaitVoters(nodes);

        int other = 4 - survivor;
        stop(2);
        stop(other);
        nodes.set(1, startVolatile(2));
        nodes.set(other - 1, startVolatile(other));
        awaitLeader(nodes);
        for (Election each : nodes) {
            await(() -> each.whyMute().isEmpty(), each::explain);
        }
    }

    private Election startVolatile(int id) throws ElectionStartException {
        Election node = nodeBuilder(id).data(null).volatileData().build().start();
        running.put(id, node);
        return node;
    }

    /** An observer is not asked before a voter is replaced, so it must accept the new disk by itself. */
    @Test
    void observerFollowsReplacedVoter() throws Exception {
        peers = peersWithObserver;
        Election first = start(1);
        Election second = start(2);
        Election observer = start(4);
        Election third = start(3);
        awaitVoters(List.of(first, second, third));
        awaitLeader(List.of(first, second, third, observer));
        stop(3);
        wipe(3);
        awaitLeader(List.of(first, second, observer));
        Election again = start(3);
        await(() -> mute(again).startsWith("another disk was node 3 before"), again::explain);
        assertThat(again.control().request(new ElectionRequest.Replace(false))).isTrue();
        awaitLeader(List.of(first, second, again, observer));
        awaitState(again, replaced -> {
            // whichever leads now; the target of a transfer may still lose its election
            Stream.of(first, second).forEach(each -> each.handOff(3).join());
            return replaced.isLeader();
        });
        awaitLeader(List.of(again, observer));
    }

    @Test
    void replacementCoversAllElectionsOfNode() throws Exception {
        List<String> names = List.of("duty-1", "duty-2", "duty-3", "duty-4", "duty-5");
        Map<Integer, ElectionNode> nodes = new TreeMap<>();
        for (int id = 1; id <= 3; id++) {
            nodes.put(id, open(id, names));
        }
        for (String name : names) {
            awaitVoters(of(nodes, name));
        }
        stop(1);
        wipe(1);
        nodes.put(1, open(1, names));
        for (String name : names) {
            Election lost = nodes.get(1).find(name).orElseThrow();
            await(() -> mute(lost).startsWith("another disk was node 1 before"), lost::explain);
        }
        assertThat(nodes.get(1).request(new ElectionRequest.Replace(false))).isTrue();
        for (String name : names) {
            Election lost = nodes.get(1).find(name).orElseThrow();
            await(() -> mute(lost).isEmpty(), lost::explain);
        }
        stop(3);
        nodes.remove(3);
        for (String name : names) {
            awaitLeader(of(nodes, name));
        }
    }

    private ElectionNode open(int id, List<String> names) throws ElectionStartException {
        ElectionNode node = nodeBuilder(id).buildNode().start();
        running.put(id, node);
        names.forEach(name -> node.election(name).open());
        return node;
    }

    private static List<Election> of(Map<Integer, ElectionNode> nodes, String name) {
        return nodes.values().stream()
                .map(node -> node.find(name).orElseThrow())
                .toList();
    }
}
