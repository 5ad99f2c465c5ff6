package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Counters;
import dev.regente.support.ClusterTimes;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ElectionIT {
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private final Map<Integer, List<String>> calls = new TreeMap<>();
    private Safety safety = Safety.TOKENS;

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("orders", directory, 3);
        cluster.configure((id, node) -> {
            List<String> recorded = calls.computeIfAbsent(id, _ -> new CopyOnWriteArrayList<>());
            node.safety(safety)
                    .onElected(lead -> recorded.add("elected " + lead.tokenOrZero()))
                    .onRevoked((lead, reason) -> recorded.add("revoked " + lead.tokenOrZero() + " " + reason));
        });
    }

    /** Starts all nodes, and returns their leader once it has been told. */
    private int startAndAwaitOnElected() throws Exception {
        int leader = cluster.startAll();
        keepOnlyPresentLead(leader);
        return leader;
    }

    /** Waits for the leader's {@code onElected}, and forgets earlier calls: a contested first election may give it several tokens. */
    private void keepOnlyPresentLead(int leader) throws Exception {
        List<String> told = calls.get(leader);
        String elected = "elected " + cluster.node(leader).leadership().term();
        await(() -> told.contains(elected), () -> "n" + leader + " was told " + told);
        List.copyOf(told).stream().takeWhile(call -> !call.equals(elected)).forEach(told::remove);
    }

    @ParameterizedTest
    @EnumSource(Safety.class)
    void clusterFailsOverAndIsolatedLeaderRejoins(Safety level) throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        safety = level;
        int first = cluster.startAll();
        long older = cluster.node(first).leadership().term();
        keepOnlyPresentLead(first);
        cluster.node(first).control().isolate(true);
        int second = cluster.awaitLeader(cluster.others(first));
        assertThat(second).isNotEqualTo(first);
        List<String> callsOfFirst = calls.get(first);
        if (level != Safety.CLASSIC) {
            assertThat(cluster.node(second).lead().orElseThrow().token()).isGreaterThan(older);
            await(() -> callsOfFirst.size() == 2, () -> "n" + first + " was told " + callsOfFirst);
            assertThat(callsOfFirst).containsExactly("elected " + older, "revoked " + older + " QUORUM_LOST");
            assertThat(cluster.node(first).isLeader()).isFalse();
        }
        cluster.node(first).control().isolate(false);
        cluster.awaitLeader();
    }

    @Test
    void joiningNodeAnnouncesItsPriorityAndTakesLead() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.startAll();
        cluster.stop(1);
        cluster.awaitLeader(2, 3);
        Preemption policy = Preemption.afterStable(cluster.times().holdDown());
        cluster.start(cluster.builder(1).priority(10).preemption(policy));
        awaitState(cluster.node(1), Election::isLeader);
        assertThat(cluster.awaitLeader()).isEqualTo(1);
    }

    @Test
    void witnessVotesButDoesNotLead() throws Exception {
        String peers = cluster.peers(1, 3);
        cluster.start(1, peers);
        cluster.start(cluster.builder(3, peers).role(Role.WITNESS));
        assertThat(cluster.awaitLeader(1, 3)).isEqualTo(1);
    }

    @Test
    void closedLeaderIsRevokedAndReplaced() throws Exception {
        safety = Safety.LEASED;
        int leader = startAndAwaitOnElected();
        cluster.node(leader).close();
        assertThat(calls.get(leader)).hasSize(2);
        assertThat(calls.get(leader).get(1)).endsWith(" CLOSED");
        assertThat(cluster.node(leader).isLeader()).isFalse();
        cluster.awaitLeader(cluster.others(leader));
        cluster.node(leader).close();
    }

    @Test
    void tokenIncreasesAcrossRestart() throws Exception {
        int leader = startAndAwaitOnElected();
        long token = cluster.node(leader).lead().orElseThrow().token();
        cluster.stopAll();
        leader = cluster.startAll();
        assertThat(cluster.node(leader).lead().orElseThrow().token()).isGreaterThan(token);
    }

    @Test
    void handOffMovesLeadOrReturnsReason() throws Exception {
        int leader = startAndAwaitOnElected();
        int target = cluster.others(leader)[0];
        int other = cluster.others(leader)[1];
        HandOffResult refused = cluster.node(other).handOff(target).get(5, TimeUnit.MINUTES);
        assertThat(refused.done()).isFalse();
        assertThat(refused.reason()).isNotEmpty();
        assertThat(cluster.node(other).handOff().get(5, TimeUnit.MINUTES).reason())
                .isEqualTo("does-not-lead");
        AwaitElection.awaitSuccessor(cluster.node(leader), target);
        HandOffResult done = cluster.node(leader).handOff(target).join();
        assertThat(done).isEqualTo(new HandOffResult(true, NodeId.of(target), done.reason()));
        awaitState(cluster.node(target), Election::isLeader);
        await(() -> calls.get(leader).size() == 2, () -> "the old leader was told " + calls.get(leader));
        assertThat(calls.get(leader).get(1)).endsWith("HANDED_OFF");
        cluster.node(other).close();
        assertThat(cluster.node(other).handOff(target).get(5, TimeUnit.MINUTES).reason())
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

    @Test
    void anotherNodeLeadsAfterStepDown() throws Exception {
        int leader = startAndAwaitOnElected();
        cluster.node(leader).stepDown(ChronoUnit.FOREVER.getDuration());
        await(
                () -> cluster.node(1).leadership().leader().map(NodeId::number).orElse(leader) != leader,
                () -> "n1: " + cluster.node(1).explain());
        await(() -> calls.get(leader).size() == 2, () -> "the old leader was told " + calls.get(leader));
        assertThat(calls.get(leader).get(1)).endsWith("STEPPED_DOWN");
    }

    @Test
    void exceptionsOfListenersDoNotStopElection() throws Exception {
        for (int id = 1; id <= 3; id++) {
            Election node = cluster.builder(id)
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
            cluster.add(id, node.start());
        }
        int leader = cluster.awaitLeader();
        assertThat(cluster.node(leader).explain().key()).isEqualTo("leads");
    }

    /** The election works, but the application of the leader cannot start its work. */
    @Test
    void leaderStepsDownIfOnElectedFails() throws Exception {
        String peers = cluster.peers(2, 3);
        Counters counters = new Counters();
        List<String> failed = calls.computeIfAbsent(3, any -> new CopyOnWriteArrayList<>());
        cluster.start(cluster.builder(3, peers).metrics(counters).onElected(lead -> {
            failed.add("elected " + lead.token());
            throw new IllegalStateException("cannot open the queue");
        }));
        // Either node could win the first election.
        ElectionBuilder successor = cluster.builder(2, peers)
                .eligibleWhen(
                        () -> failed.isEmpty() ? Eligibility.notEligible("node 3 leads first") : Eligibility.eligible(),
                        Duration.ofMillis(20),
                        Duration.ofMinutes(5));
        cluster.start(successor);
        await(() -> failed.size() >= 2, () -> "n3 was told " + failed);
        assertThat(failed.get(1)).endsWith(" STEPPED_DOWN");
        awaitState(cluster.node(2), Election::isLeader);
        assertThat(cluster.node(3).explain().toString())
                .contains("onElectedFailed=java.lang.IllegalStateException: cannot open the queue");
        assertThat(counters.callbackFailures()).containsOnlyKeys("onElected");
    }

    @Test
    void ineligibleFollowerExplainsReasonAndGetsNoHandOff() throws Exception {
        int leader = startAndAwaitOnElected();
        int cold = cluster.others(leader)[0];
        assertThat(cluster.node(cold).control().request(new ElectionRequest.Eligible(false, "cold cache")))
                .isTrue();
        assertThat(cluster.node(cold).explain().toString())
                .startsWith("follows, leader=n" + leader)
                .contains("mayNotLead=not-eligible: cold cache");
        awaitState(
                cluster.node(leader),
                node -> AwaitElection.refusesTransfer(node, cold)
                        && node.handOff(cold).join().reason().equals("says-that-it-cannot-lead"));
    }

    /** The election works, but the database of the leader is down. */
    @Test
    void leaderStepsDownWhileEligibilityCheckFails() throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        AtomicReference<Eligibility> database = new AtomicReference<>(Eligibility.eligible());
        cluster.start(cluster.builder(3)
                .priority(10)
                .preemption(Preemption.afterStable(cluster.times().holdDown()))
                .eligibleWhen(database::get, Duration.ofMillis(20), Duration.ofSeconds(5)));
        cluster.start(1);
        cluster.start(2);
        awaitState(cluster.node(3), Election::isLeader);

        database.set(Eligibility.notEligible("cold cache"));
        awaitExplanation(cluster.node(3), "mayNotLeadAgain=not-eligible: cold cache");
        assertThat(cluster.node(3).isLeader()).as("it goes on").isTrue();

        database.set(Eligibility.mustNotLead("no database"));
        assertThat(cluster.awaitLeader(1, 2)).isNotEqualTo(3);
        await(
                () -> calls.get(3).stream().anyMatch(call -> call.endsWith(" STEPPED_DOWN")),
                () -> "n3 was told " + calls.get(3));
        awaitExplanation(cluster.node(3), "mayNotLead=not-eligible: no database");

        database.set(Eligibility.eligible());
        awaitState(cluster.node(3), Election::isLeader);
        assertThat(cluster.awaitLeader()).isEqualTo(3);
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
        cluster.add(1, alone);
        assertThat(asked.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        awaitExplanation(alone, "cannot-stand");
        assertThat(alone.explain().toString()).contains("its eligibility check has not answered yet");
        answers.countDown();
        awaitState(alone, Election::isLeader);
    }

    @Test
    void eligibilityCheckIsRejectedAtLevelClassic() {
        safety = Safety.CLASSIC;
        assertThatThrownBy(() ->
                        cluster.builder(1).eligibleWhen(Eligibility::eligible).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("eligibleWhen")
                .hasMessageContaining("use tokens or leased");
    }

    @Test
    void builderCanBeReusedWithOtherCallbacks() throws Exception {
        ElectionBuilder builder = cluster.builder(1);
        // the leader is not the node that was built last
        for (int id = 3; id >= 1; id--) {
            List<String> recorded = new CopyOnWriteArrayList<>();
            calls.put(id, recorded);
            cluster.add(
                    id,
                    builder.node(id)
                            .data(directory.resolve("n" + id))
                            .onElected(lead -> recorded.add("elected " + lead.tokenOrZero()))
                            .build());
        }
        for (Election node : cluster.nodes().values()) {
            node.start();
        }
        int leader = cluster.awaitLeader();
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
        int leader = cluster.startAll();
        Thread.currentThread().interrupt();
        try {
            cluster.stop(leader);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        // the port and the data directory are free again
        cluster.start(leader);
    }

    /** The message must name the interrupt, not the file whose access failed because of it. */
    @Test
    void interruptedStartIsReportedAndCanBeRepeated() throws Exception {
        Election node = cluster.builder(1).build();
        Thread.currentThread().interrupt();
        assertThatThrownBy(node::start)
                .isInstanceOf(ElectionStartException.class)
                .hasMessage("the thread that starts the node was interrupted; it may be started again");
        assertThat(Thread.interrupted()).isTrue();
        cluster.add(1, node.start());
    }

    @ParameterizedTest
    @EnumSource(
            value = Safety.class,
            names = {"TOKENS", "LEASED"})
    void volatileNodeVotesAgainAfterRestart(Safety level) throws Exception {
        cluster.useTimes(ClusterTimes.SHORT);
        safety = level;
        for (int id = 1; id <= 3; id++) {
            startVolatile(id);
        }
        cluster.awaitLeader();
        for (int id : List.of(3, 2, 1)) {
            cluster.stop(id);
            cluster.awaitLeader(cluster.others(id));
            startVolatile(id);
            Election again = cluster.node(id);
            await(() -> !again.explain().toString().contains("mute"), () -> "says " + again.explain());
            cluster.awaitLeader();
        }
        // all nodes have restarted by now, so the election needs the votes of restarted nodes
        cluster.stop(1);
        cluster.awaitLeader(2, 3);
    }

    /** A node that is started without its data directory by mistake must not displace the disk. */
    @Test
    void volatileNodeDoesNotReplaceDiskOfSameNode() throws Exception {
        cluster.startAll();
        cluster.stop(3);
        cluster.awaitLeader(1, 2);
        startVolatile(3);
        Election volatileNode = cluster.node(3);
        awaitExplanation(volatileNode, "known to [n1, n2]");
        cluster.stop(3);
        cluster.start(3);
        cluster.awaitLeader();
        assertThat(cluster.node(3).explain().toString()).doesNotContain("mute");
    }

    private void startVolatile(int id) throws ElectionStartException {
        cluster.start(cluster.builder(id).data(null).volatileData());
    }

    @Test
    void onlyLeaderRunsWorkAndWithItsToken() throws Exception {
        int leader = startAndAwaitOnElected();
        List<Long> tokens = new ArrayList<>();
        cluster.node(leader).runIfLeader(tokens::add);
        assertThat(tokens)
                .containsExactly(cluster.node(leader).lead().orElseThrow().token());
        assertThat(cluster.node(leader).lead().orElseThrow().remaining()).isPositive();
        assertThatThrownBy(() -> cluster.node(cluster.others(leader)[0]).runIfLeader(tokens::add))
                .isInstanceOf(NotLeaderException.class)
                .hasMessage("node " + cluster.others(leader)[0] + " does not lead; node " + leader + " does");
        assertThat(tokens).hasSize(1);
    }

    @Test
    void nodeWithoutMajorityHasNoLeaderAndExplainsWhy() throws Exception {
        Election alone = cluster.start(3);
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
        cluster.start(1);
        assertThatThrownBy(() -> cluster.builder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is in use by another election of this process");
        assertThatThrownBy(() -> cluster.builder(1)
                        .data(directory.resolve("other"))
                        .build()
                        .start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is another node or program using the port?");
        cluster.builder(2).data(directory.resolve("other2")).build().start().close();
        assertThatThrownBy(() -> cluster.builder(3)
                        .data(directory.resolve("other2"))
                        .build()
                        .start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("belongs to node 2, not to node 3");
        cluster.stop(1);
        Path record = directory.resolve("n1/election-term.record");
        byte[] garbage = new byte[(int) Files.size(record)];
        Files.write(record, garbage);
        assertThatThrownBy(() -> cluster.builder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("both slots of " + record + " are damaged");
        Files.delete(record);
        assertThatThrownBy(() -> cluster.builder(1).build().start())
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("is missing although this node has used it");
    }

    @Test
    void failedStartCanBeRepeated() throws Exception {
        cluster.start(1);
        Election second = cluster.builder(1).data(directory.resolve("second")).build();
        assertThatThrownBy(second::start).isInstanceOf(ElectionStartException.class);
        cluster.stop(1);
        cluster.add(1, second.start());
        assertThat(second.explain().key()).isEqualTo("no-leader");
        assertThatThrownBy(second::start).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void eventsAreOrderedByTime() throws Exception {
        List<ElectionEvent> events = new CopyOnWriteArrayList<>();
        Election node = cluster.builder(1).listener(events::add).build();
        cluster.add(1, node.start());
        cluster.start(2);
        cluster.start(3);
        int leader = cluster.awaitLeader();
        cluster.node(leader).control().isolate(true);
        cluster.awaitLeader(cluster.others(leader));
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
