package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Counters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ElectionIT {
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    Path directory;

    private String peers;
    private final Map<Integer, Election> nodes = new TreeMap<>();
    private final Map<Integer, List<String>> calls = new TreeMap<>();
    private Safety safety = Safety.TOKENS;
    private Duration timeout = Duration.ofMillis(300);

    @BeforeEach
    void chooseAddresses() throws IOException {
        peers = LoopbackPorts.peers(3);
    }

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Election::close);
    }

    private ElectionBuilder nodeBuilder(int id) {
        List<String> recorded = calls.computeIfAbsent(id, any -> new CopyOnWriteArrayList<>());
        return Election.builder("orders")
                .node(id)
                .peers(peers)
                .safety(safety)
                .heartbeat(Duration.ofMillis(50))
                .timeout(timeout)
                .lease(timeout)
                .data(directory.resolve("n" + id))
                .onElected(lead -> recorded.add("elected " + lead.tokenOrZero()))
                .onRevoked((lead, reason) -> recorded.add("revoked " + lead.tokenOrZero() + " " + reason));
    }

    private Election start(int id) throws ElectionStartException {
        Election node = nodeBuilder(id).build().start();
        nodes.put(id, node);
        return node;
    }

    private void startAll() throws ElectionStartException {
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
    }

    /** Starts all nodes with a lease that outlasts the pauses of a busy machine, and returns their leader. */
    private int startWithLastingLeader() throws Exception {
        timeout = Duration.ofSeconds(10);
        startAll();
        int leader = awaitAgreement(1, 2, 3);
        keepOnlyPresentLead(leader);
        return leader;
    }

    /** Waits for the leader's {@code onElected}, and forgets earlier calls: a contested first election may give it several tokens. */
    private void keepOnlyPresentLead(int leader) throws Exception {
        List<String> told = calls.get(leader);
        String elected = "elected " + nodes.get(leader).leadership().term();
        await(() -> told.contains(elected), () -> "n" + leader + " was told " + told);
        List.copyOf(told).stream().takeWhile(call -> !call.equals(elected)).forEach(told::remove);
    }

    private Integer[] nodesExcept(int leader) {
        List<Integer> others = new ArrayList<>(List.of(1, 2, 3));
        others.remove(Integer.valueOf(leader));
        return others.toArray(new Integer[0]);
    }

    private int awaitAgreement(Integer... ids) throws Exception {
        awaitVoters(Stream.of(ids).map(nodes::get).toList());
        int[] leader = new int[1];
        await(
                () -> {
                    leader[0] = 0;
                    for (int id : ids) {
                        int known = nodes.get(id)
                                .leadership()
                                .leader()
                                .map(NodeId::number)
                                .orElse(-1);
                        if (leader[0] != 0 && leader[0] != known) {
                            return false;
                        }
                        leader[0] = known;
                    }
                    return leader[0] > 0
                            && List.of(ids).contains(leader[0])
                            && nodes.get(leader[0]).isLeader();
                },
                () -> {
                    StringBuilder all = new StringBuilder("no agreement:");
                    nodes.forEach((id, node) ->
                            all.append("\n  n").append(id).append(": ").append(node.explain()));
                    return all.toString();
                });
        return leader[0];
    }

    @ParameterizedTest
    @EnumSource(Safety.class)
    void clusterFailsOverAndIsolatedLeaderRejoins(Safety level) throws Exception {
        safety = level;
        startAll();
        int first = awaitAgreement(1, 2, 3);
        long older = nodes.get(first).leadership().term();
        keepOnlyPresentLead(first);
        nodes.get(first).control().isolate(true);
        int second = awaitAgreement(nodesExcept(first));
        assertThat(second).isNotEqualTo(first);
        List<String> callsOfFirst = calls.get(first);
        if (level != Safety.CLASSIC) {
            assertThat(nodes.get(second).lead().orElseThrow().token()).isGreaterThan(older);
            await(() -> callsOfFirst.size() == 2, () -> "n" + first + " was told " + callsOfFirst);
            assertThat(callsOfFirst).containsExactly("elected " + older, "revoked " + older + " QUORUM_LOST");
            assertThat(nodes.get(first).isLeader()).isFalse();
        }
        nodes.get(first).control().isolate(false);
        awaitAgreement(1, 2, 3);
    }

    @Test
    void joiningNodeAnnouncesItsPriorityAndTakesLead() throws Exception {
        startAll();
        awaitVoters(List.copyOf(nodes.values()));
        nodes.remove(1).close();
        awaitAgreement(2, 3);
        Preemption policy = Preemption.afterStable(Duration.ofMillis(350));
        nodes.put(1, nodeBuilder(1).priority(10).preemption(policy).build().start());
        awaitState(nodes.get(1), Election::isLeader);
        assertThat(awaitAgreement(1, 2, 3)).isEqualTo(1);
    }

    @Test
    void witnessVotesButDoesNotLead() throws Exception {
        peers = peers.replaceFirst(",2=[^,]*", "");
        start(1);
        nodes.put(3, nodeBuilder(3).role(Role.WITNESS).build().start());
        assertThat(awaitAgreement(1, 3)).isEqualTo(1);
    }

    @Test
    void closedLeaderIsRevokedAndReplaced() throws Exception {
        safety = Safety.LEASED;
        int leader = startWithLastingLeader();
        nodes.get(leader).close();
        assertThat(calls.get(leader)).hasSize(2);
        assertThat(calls.get(leader).get(1)).endsWith(" CLOSED");
        assertThat(nodes.get(leader).isLeader()).isFalse();
        awaitAgreement(nodesExcept(leader));
        nodes.get(leader).close();
    }

    @Test
    void tokenIncreasesAcrossRestart() throws Exception {
        int leader = startWithLastingLeader();
        long token = nodes.get(leader).lead().orElseThrow().token();
        closeAll();
        nodes.clear();
        startAll();
        leader = awaitAgreement(1, 2, 3);
        assertThat(nodes.get(leader).lead().orElseThrow().token()).isGreaterThan(token);
    }

    @Test
    void handOffMovesLeadOrReturnsReason() throws Exception {
        int leader = startWithLastingLeader();
        int target = nodesExcept(leader)[0];
        int other = nodesExcept(leader)[1];
        HandOffResult refused = nodes.get(other).handOff(target).get(5, TimeUnit.MINUTES);
        assertThat(refused.done()).isFalse();
        assertThat(refused.reason()).isNotEmpty();
        assertThat(nodes.get(other).handOff().get(5, TimeUnit.MINUTES).reason()).isEqualTo("does-not-lead");
        HandOffResult done = handOffAfterFirstAnswer(nodes.get(leader), target);
        assertThat(done).isEqualTo(new HandOffResult(true, NodeId.of(target), done.reason()));
        awaitState(nodes.get(target), Election::isLeader);
        await(() -> calls.get(leader).size() == 2, () -> "the old leader was told " + calls.get(leader));
        assertThat(calls.get(leader).get(1)).endsWith("HANDED_OFF");
        nodes.get(other).close();
        assertThat(nodes.get(other).handOff(target).get(5, TimeUnit.MINUTES).reason())
                .isIn("stopped", "closed");
    }

    @Test
    void callbackMayWaitForResultOfHandOff() throws Exception {
        AtomicReference<Election> self = new AtomicReference<>();
        CompletableFuture<HandOffResult> result = new CompletableFuture<>();
        try (Election alone = SingleNode.builder("orders")
                .volatileData()
                .onElected(lead -> result.complete(self.get()
                        .handOff()
                        .completeOnTimeout(null, 5, TimeUnit.MINUTES)
                        .join()))
                .build()) {
            self.set(alone);
            alone.start();
            assertThat(result.get(5, TimeUnit.MINUTES))
                    .isEqualTo(new HandOffResult(false, null, "nobody-to-hand-over-to"));
        }
    }

    /** Repeats the hand-off until the leader has an answer of the target, which may follow it before that. */
    private static HandOffResult handOffAfterFirstAnswer(Election leader, int target) throws Exception {
        AtomicReference<HandOffResult> result = new AtomicReference<>();
        await(
                () -> {
                    result.set(leader.handOff(target).join());
                    return !result.get().reason().equals("not-heard-lately");
                },
                () -> "the leader: " + leader.explain());
        return result.get();
    }

    @Test
    void anotherNodeLeadsAfterStepDown() throws Exception {
        int leader = startWithLastingLeader();
        nodes.get(leader).stepDown(ChronoUnit.FOREVER.getDuration());
        await(
                () -> nodes.get(1).leadership().leader().map(NodeId::number).orElse(leader) != leader,
                () -> "n1: " + nodes.get(1).explain());
        await(() -> calls.get(leader).size() == 2, () -> "the old leader was told " + calls.get(leader));
        assertThat(calls.get(leader).get(1)).endsWith("STEPPED_DOWN");
    }

    @Test
    void exceptionsOfListenersDoNotStopElection() throws Exception {
        timeout = Duration.ofSeconds(10);
        for (int id = 1; id <= 3; id++) {
            Election node = nodeBuilder(id)
                    .trace(line -> {
                        throw new IllegalStateException("trace");
                    })
                    .listener(event -> {
                        throw new IllegalStateException("listener");
                    })
                    .metrics(new ElectionMetrics() {
                        @Override
                        public void electionBegan(String cause) {
                            throw new NoClassDefFoundError("metrics");
                        }
                    })
                    .build();
            nodes.put(id, node.start());
        }
        int leader = awaitAgreement(1, 2, 3);
        assertThat(nodes.get(leader).explain().key()).isEqualTo("leads");
    }

    /** The election works, but the application of the leader cannot start its work. */
    @Test
    void leaderStepsDownIfOnElectedFails() throws Exception {
        peers = peers.substring(peers.indexOf("2="));
        Counters counters = new Counters();
        List<String> failed = calls.computeIfAbsent(3, any -> new CopyOnWriteArrayList<>());
        nodes.put(
                3,
                nodeBuilder(3)
                        .metrics(counters)
                        .onElected(lead -> {
                            failed.add("elected " + lead.token());
                            throw new IllegalStateException("cannot open the queue");
                        })
                        .build()
                        .start());
        // Either node could win the first election.
        ElectionBuilder successor = nodeBuilder(2)
                .eligibleWhen(
                        () -> failed.isEmpty() ? Eligibility.notEligible("node 3 leads first") : Eligibility.eligible(),
                        Duration.ofMillis(20),
                        Duration.ofMinutes(5));
        nodes.put(2, successor.build().start());
        await(() -> failed.size() >= 2, () -> "n3 was told " + failed);
        assertThat(failed.get(1)).endsWith(" STEPPED_DOWN");
        awaitState(nodes.get(2), Election::isLeader);
        assertThat(nodes.get(3).explain().toString())
                .contains("onElectedFailed=java.lang.IllegalStateException: cannot open the queue");
        assertThat(counters.callbackFailures()).containsOnlyKeys("onElected");
    }

    @Test
    void ineligibleFollowerExplainsReasonAndGetsNoHandOff() throws Exception {
        int leader = startWithLastingLeader();
        int cold = nodesExcept(leader)[0];
        assertThat(nodes.get(cold).control().request(new ElectionRequest.Eligible(false, "cold cache")))
                .isTrue();
        assertThat(nodes.get(cold).explain().toString())
                .startsWith("follows, leader=n" + leader)
                .contains("mayNotLead=not-eligible: cold cache");
        await(
                () -> nodes.get(leader).handOff(cold).join().reason().equals("says-that-it-cannot-lead"),
                () -> "the leader: " + nodes.get(leader).explain());
    }

    /** The election works, but the database of the leader is down. */
    @Test
    void leaderStepsDownWhileEligibilityCheckFails() throws Exception {
        AtomicReference<Eligibility> database = new AtomicReference<>(Eligibility.eligible());
        nodes.put(
                3,
                nodeBuilder(3)
                        .priority(10)
                        .preemption(Preemption.afterStable(Duration.ofMillis(350)))
                        .eligibleWhen(database::get, Duration.ofMillis(20), Duration.ofSeconds(5))
                        .build()
                        .start());
        start(1);
        start(2);
        awaitState(nodes.get(3), Election::isLeader);

        database.set(Eligibility.notEligible("cold cache"));
        awaitExplanation(nodes.get(3), "mayNotLeadAgain=not-eligible: cold cache");
        assertThat(nodes.get(3).isLeader()).as("it goes on").isTrue();

        database.set(Eligibility.mustNotLead("no database"));
        assertThat(awaitAgreement(1, 2)).isNotEqualTo(3);
        await(
                () -> calls.get(3).stream().anyMatch(call -> call.endsWith(" STEPPED_DOWN")),
                () -> "n3 was told " + calls.get(3));
        awaitExplanation(nodes.get(3), "mayNotLead=not-eligible: no database");

        database.set(Eligibility.eligible());
        awaitState(nodes.get(3), Election::isLeader);
        assertThat(awaitAgreement(1, 2, 3)).isEqualTo(3);
    }

    /** A single voter would lead at once; only the check delays it. */
    @Test
    void nodeDoesNotLeadBeforeEligibilityCheckAnswers() throws Exception {
        CountDownLatch asked = new CountDownLatch(1);
        CountDownLatch answers = new CountDownLatch(1);
        Election alone = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .eligibleWhen(() -> {
                    asked.countDown();
                    answers.await();
                    return Eligibility.eligible();
                })
                .build()
                .start();
        nodes.put(1, alone);
        assertThat(asked.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        awaitExplanation(alone, "cannot-stand");
        assertThat(alone.explain().toString()).contains("its eligibility check has not answered yet");
        answers.countDown();
        awaitState(alone, Election::isLeader);
    }

    @Test
    void eligibilityCheckIsRejectedAtLevelClassic() {
        safety = Safety.CLASSIC;
        assertThatThrownBy(
                        () -> nodeBuilder(1).eligibleWhen(Eligibility::eligible).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("eligibleWhen")
                .hasMessageContaining("use tokens or leased");
    }

    @Test
    void builderCanBeReusedWithOtherCallbacks() throws Exception {
        ElectionBuilder builder = nodeBuilder(1);
        // the leader is not the node that was built last
        for (int id = 3; id >= 1; id--) {
            List<String> recorded = new CopyOnWriteArrayList<>();
            calls.put(id, recorded);
            nodes.put(
                    id,
                    builder.node(id)
                            .data(directory.resolve("n" + id))
                            .onElected(lead -> recorded.add("elected " + lead.tokenOrZero()))
                            .build());
        }
        for (Election node : nodes.values()) {
            node.start();
        }
        int leader = awaitAgreement(1, 2, 3);
        await(() -> !calls.get(leader).isEmpty(), () -> "told " + calls);
    }

    /** A server that exits in a callback, and closes its election in a shutdown hook. */
    static final class ExitsInCallback {
        public static void main(String[] args) throws Exception {
            Election election = Election.builder("orders")
                    .node(1)
                    .peers("1=127.0.0.1:0")
                    .volatileData()
                    .onElected(lead -> System.exit(7))
                    .build();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                long start = System.nanoTime();
                election.close();
                System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            }));
            election.start();
            Thread.sleep(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        }
    }

    @Test
    void callbackMayExitProcess() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExitsInCallback.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String millis = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).isEqualTo(7);
        // waiting for the callback, which waits for the hook, would take five seconds
        assertThat(Long.parseLong(millis)).isLessThan(4_000);
    }

    /** An interrupted main thread often ends the process next, so close() must leave no work to other threads. */
    @Test
    void closeCompletesOnInterruptedThread() throws Exception {
        startAll();
        int leader = awaitAgreement(1, 2, 3);
        Thread.currentThread().interrupt();
        try {
            nodes.get(leader).close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        // the port and the data directory are free again
        start(leader);
    }

    /** The message must name the interrupt, not the file whose access failed because of it. */
    @Test
    void interruptedStartIsReportedAndCanBeRepeated() throws Exception {
        Election node = nodeBuilder(1).build();
        Thread.currentThread().interrupt();
        assertThatThrownBy(node::start)
                .isInstanceOf(ElectionStartException.class)
                .hasMessage("the thread that starts the node was interrupted; it may be started again");
        assertThat(Thread.interrupted()).isTrue();
        nodes.put(1, node.start());
    }

    @ParameterizedTest
    @EnumSource(
            value = Safety.class,
            names = {"TOKENS", "LEASED"})
    void volatileNodeVotesAgainAfterRestart(Safety level) throws Exception {
        safety = level;
        for (int id = 1; id <= 3; id++) {
            startVolatile(id);
        }
        awaitAgreement(1, 2, 3);
        for (int id : List.of(3, 2, 1)) {
            nodes.get(id).close();
            awaitAgreement(nodesExcept(id));
            startVolatile(id);
            Election again = nodes.get(id);
            await(() -> !again.explain().toString().contains("mute"), () -> "says " + again.explain());
            awaitAgreement(1, 2, 3);
        }
        // all nodes have restarted by now, so the election needs the votes of restarted nodes
        nodes.get(1).close();
        awaitAgreement(2, 3);
    }

    /** A node that is started without its data directory by mistake must not displace the disk. */
    @Test
    void volatileNodeDoesNotReplaceDiskOfSameNode() throws Exception {
        startAll();
        awaitAgreement(1, 2, 3);
        nodes.get(3).close();
        awaitAgreement(1, 2);
        startVolatile(3);
        Election volatileNode = nodes.get(3);
        awaitExplanation(volatileNode, "known to [n1, n2]");
        volatileNode.close();
        start(3);
        awaitAgreement(1, 2, 3);
        assertThat(nodes.get(3).explain().toString()).doesNotContain("mute");
    }

    private void startVolatile(int id) throws ElectionStartException {
        nodes.put(id, nodeBuilder(id).data(null).volatileData().build().start());
    }

    @Test
    void onlyLeaderRunsWorkAndWithItsToken() throws Exception {
        int leader = startWithLastingLeader();
        List<Long> tokens = new ArrayList<>();
        nodes.get(leader).runIfLeader(tokens::add);
        assertThat(tokens)
                .containsExactly(nodes.get(leader).lead().orElseThrow().token());
        assertThat(nodes.get(leader).lead().orElseThrow().remaining()).isPositive();
        assertThatThrownBy(() -> nodes.get(nodesExcept(leader)[0]).runIfLeader(tokens::add))
                .isInstanceOf(NotLeaderException.class)
                .hasMessage("node " + nodesExcept(leader)[0] + " does not lead; node " + leader + " does");
        assertThat(tokens).hasSize(1);
    }

    @Test
    void nodeWithoutMajorityHasNoLeaderAndExplainsWhy() throws Exception {
        Election alone = start(3);
        awaitExplanation(alone, "n1=connection refused");
        awaitExplanation(alone, "n2=connection refused");
        assertThat(alone.explain().key()).isEqualTo("no-leader");
        assertThat(alone.explain().toString()).contains("n1=connection refused").contains("n2=connection refused");
        assertThat(alone.isLeader()).isFalse();
        assertThat(alone.leadership().leader()).isEmpty();
        alone.close();
        assertThat(alone.explain().key()).isEqualTo("stopped");
    }

    @Test
    void startFailureNamesCause() throws Exception {
        start(1);
        assertThatThrownBy(() -> nodeBuilder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is in use by another election of this process");
        assertThatThrownBy(() ->
                        nodeBuilder(1).data(directory.resolve("other")).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is another node or program using the port?");
        nodeBuilder(2).data(directory.resolve("other2")).build().start().close();
        assertThatThrownBy(() ->
                        nodeBuilder(3).data(directory.resolve("other2")).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("belongs to node 2, not to node 3");
        nodes.get(1).close();
        Path record = directory.resolve("n1/election-term.record");
        byte[] garbage = new byte[(int) Files.size(record)];
        Files.write(record, garbage);
        assertThatThrownBy(() -> nodeBuilder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("both slots of " + record + " are damaged");
        Files.delete(record);
        assertThatThrownBy(() -> nodeBuilder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is missing although this node has used it");
    }

    @Test
    void failedStartCanBeRepeated() throws Exception {
        start(1);
        Election second = nodeBuilder(1).data(directory.resolve("second")).build();
        assertThatThrownBy(second::start).isInstanceOf(ElectionStartException.class);
        nodes.get(1).close();
        nodes.put(1, second.start());
        assertThat(second.explain().key()).isEqualTo("no-leader");
        assertThatThrownBy(second::start).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void eventsAreOrderedByTime() throws Exception {
        List<ElectionEvent> events = new CopyOnWriteArrayList<>();
        Election node = nodeBuilder(1).listener(events::add).build();
        nodes.put(1, node.start());
        start(2);
        start(3);
        int leader = awaitAgreement(1, 2, 3);
        nodes.get(leader).control().isolate(true);
        awaitAgreement(nodesExcept(leader));
        node.close();
        assertThat(events.get(0).kind()).isEqualTo(ElectionEvent.Kind.STARTED);
        assertThat(events).extracting(ElectionEvent::kind).contains(ElectionEvent.Kind.LEADER);
        List<ElectionEvent> facts = events.stream()
                .filter(event -> event.kind() != ElectionEvent.Kind.EXPLAIN)
                .toList();
        for (int i = 1; i < facts.size(); i++) {
            assertThat(facts.get(i).nanos() - facts.get(i - 1).nanos()).isNotNegative();
        }
    }
}
