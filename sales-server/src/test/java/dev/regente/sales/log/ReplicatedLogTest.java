package dev.regente.sales.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.replica.ReplicaConfig;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link ReplicatedLog} by injecting the notices that the replica would publish. */
class ReplicatedLogTest {
    private static final Value.Bytes NOTHING = Value.of(new byte[0]);
    private static final int COMPACTION = 100;
    private static final Value.Bytes SEED = CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash"));

    @TempDir
    Path dir;

    private SalesDatabase database;
    private ReplicatedLog log;
    private final List<Ask> asked = new ArrayList<>();
    private final BlockingQueue<ReplicaRequest.Compact> compactions = new LinkedBlockingQueue<>();
    private final BlockingQueue<PeerMessage.SnapshotPart> pieces = new LinkedBlockingQueue<>();
    private final AtomicInteger served = new AtomicInteger();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile boolean running = true;

    /** Returns the election of node 1 of two, which never starts. */
    static Election election() {
        return Election.builder("test")
                .node(1)
                .peers("1=127.0.0.1:7101,2=127.0.0.1:7102")
                .volatileData()
                .build();
    }

    @BeforeEach
    void start() {
        Election election = election();
        database = SalesDatabase.open(dir.resolve("sales.db"), "n1");
        log =
                new ReplicatedLog(
                        election.config(),
                        database,
                        dir,
                        new ReplicatedLog.Settings(ReplicaConfig.DEFAULTS, 1_000_000, COMPACTION),
                        true,
                        new IgnoringListener() {
                            @Override
                            public void onServingStarted(long token, long applied) {
                                served.incrementAndGet();
                            }
                        },
                        failure::complete) {
                    @Override
                    boolean sendToKernel(Attachment<?> kernel, Supplier<Ask> request) {
                        if (running) {
                            onAsk(request.get());
                        }
                        return running;
                    }

                    @Override
                    Leadership leadership() {
                        return new Leadership(Optional.of(NodeId.of(2)), 4, false, false, Instant.EPOCH);
                    }
                };
        log.connectToElection(election);
    }

    private void onAsk(Ask ask) {
        if (ask instanceof ReplicaRequest.Compact compact) {
            compactions.add(compact);
        } else if (ask instanceof PeerMessagingRequest.Send send
                && send.message() instanceof PeerMessage.SnapshotPart piece) {
            pieces.add(piece);
        } else if (ask instanceof ReplicaRequest.ProposeAll all) {
            asked.addAll(all.proposals());
        } else if (ask instanceof ReplicaRequest) {
            asked.add(ask);
        }
    }

    @AfterEach
    void stop() {
        log.close();
        database.close();
    }

    /** Waits until all earlier entries are applied. */
    private void awaitApplied() throws Exception {
        CompletableFuture<?> answer;
        do {
            // fails while the applier still rejects earlier reads
            answer = log.confirmRead().toCompletableFuture();
            ReplicaRequest.ConfirmRead read = (ReplicaRequest.ConfirmRead) asked.get(asked.size() - 1);
            log.onReplicaNotice(new ReplicaNotice.ReadConfirmed(read.request(), database.appliedIndex()));
            answer.handle((index, e) -> index).get(5, TimeUnit.MINUTES);
        } while (answer.isCompletedExceptionally());
    }

    private static SalesLogException cause(Runnable call) {
        try {
            call.run();
        } catch (CompletionException e) {
            return (SalesLogException) e.getCause();
        }
        throw new AssertionError("it did not fail");
    }

    /** A node that continued without its log would look healthy, and the cluster would miss one copy. */
    @Test
    void failedDiskWriteStopsNode() {
        log.onReplicaNotice(new ReplicaNotice.Eligible(false, "disk-slow"));
        assertThat(failure).isNotDone();
        log.onReplicaNotice(new ReplicaNotice.Eligible(false, "cannot-write"));
        assertThat(failure).isCompletedWithValueMatching(reason -> reason.contains("cannot write the log to disk"));
    }

    @Test
    void proposalIsAnsweredAfterItIsApplied() {
        var answer = log.submit(SEED).toCompletableFuture();
        ReplicaRequest.Propose propose = (ReplicaRequest.Propose) asked.get(0);
        assertThat(propose.payload()).isEqualTo(SEED);
        log.onReplicaNotice(new ReplicaNotice.Committed(1, 4, NOTHING, 0));
        log.onReplicaNotice(new ReplicaNotice.Committed(2, 4, SEED, propose.request()));
        assertThat(answer.join()).isEqualTo(new Decision.Seeded(9));
        assertThat(database.appliedIndex()).isEqualTo(2);
    }

    @Test
    void refusalSaysWhetherProposalIsSurelyNotDone() {
        var first = log.submit(SEED).toCompletableFuture();
        var second = log.submit(SEED).toCompletableFuture();
        log.onReplicaNotice(new ReplicaNotice.RequestRefused(1, true, "not-serving"));
        log.onReplicaNotice(new ReplicaNotice.RequestRefused(2, false, "lead-ended"));
        assertThat(cause(first::join).isCertainlyNotDone()).isTrue();
        assertThat(cause(first::join)).hasMessage("this node is not the coordinator");
        assertThat(cause(second::join).isCertainlyNotDone()).isFalse();
    }

    @Test
    void unconfirmedReadIsSurelyNotDone() {
        var read = log.confirmRead().toCompletableFuture();
        log.onReplicaNotice(new ReplicaNotice.RequestRefused(1, false, "lead-ended"));
        assertThat(cause(read::join).isCertainlyNotDone()).isTrue();
    }

    @Test
    void stoppingNodeRejectsProposals() {
        running = false;
        assertThat(cause(() -> log.submit(SEED).toCompletableFuture().join()).isCertainlyNotDone())
                .isTrue();
    }

    @Test
    void readIsConfirmedAfterEarlierEntriesAreApplied() {
        var read = log.confirmRead().toCompletableFuture();
        for (int i = 1; i <= 50; i++) {
            log.onReplicaNotice(new ReplicaNotice.Committed(i, 4, NOTHING, 0));
        }
        log.onReplicaNotice(new ReplicaNotice.ReadConfirmed(1, 50));
        read.join();
        assertThat(database.appliedIndex()).isEqualTo(50);
    }

    /** If this node took the lead now, clients would have to wait for its database. */
    @Test
    void databaseFarBehindLogLagsUntilItCatchesUp() throws Exception {
        log.onReplicaNotice(new ReplicaNotice.LeaderHeard(NodeId.of(2), 4, 0, 0, 1));
        CountDownLatch held = new CountDownLatch(1);
        log.confirmRead().thenRun(() -> awaitUninterruptibly(held));
        log.onReplicaNotice(new ReplicaNotice.ReadConfirmed(1, 0));
        int entries = 1 + 1024 * 1024 / SEED.length();
        for (int i = 1; i < entries; i++) {
            log.onReplicaNotice(new ReplicaNotice.Committed(i, 4, SEED, 0));
        }
        assertThat(log.lagsBehind()).as("a little").isFalse();
        log.onReplicaNotice(new ReplicaNotice.Committed(entries, 4, SEED, 0));
        assertThat(log.lagsBehind()).isTrue();
        held.countDown();
        awaitApplied();
        assertThat(log.lagsBehind()).isFalse();
    }

    /** Its own log may be short and fully applied, while the coordinator's is 40,000 sales longer. */
    @Test
    void nodeLagsUntilItHasEntriesCommittedByCoordinator() throws Exception {
        hearLeader(60, 1);
        assertThat(log.lagsBehind()).isTrue();
        commitAndApply(1, 59);
        hearLeader(61, 2);
        assertThat(log.lagsBehind()).as("59 of 60 entries").isTrue();
        commitAndApply(60, 60);
        hearLeader(61, 3);
        assertThat(log.lagsBehind())
                .as("all that was committed when it was first heard")
                .isFalse();
        hearLeader(61, 2_000);
        assertThat(log.lagsBehind()).as("one entry is late, by two seconds").isTrue();
        commitAndApply(61, 61);
        hearLeader(61, 2_001);
        assertThat(log.lagsBehind()).isFalse();
    }

    private void hearLeader(long commit, long atMillis) {
        log.onReplicaNotice(new ReplicaNotice.LeaderHeard(
                NodeId.of(2), 4, commit, commit, TimeUnit.MILLISECONDS.toNanos(atMillis)));
    }

    private void commitAndApply(int from, int to) throws Exception {
        for (int index = from; index <= to; index++) {
            log.onReplicaNotice(new ReplicaNotice.Committed(index, 4, NOTHING, 0));
        }
        awaitApplied();
    }

    /** An open transaction of another program must neither stop the node nor cause a sale to be recorded twice. */
    @Test
    void lockedDatabaseLeavesOutcomeUnknownAndIsRetried() throws Exception {
        log.onReplicaNotice(new ReplicaNotice.Committed(1, 4, NOTHING, 0));
        log.onReplicaNotice(new ReplicaNotice.Serving(4));
        awaitApplied();
        assertThat(log.isServing()).isTrue();
        var sale = log.submit(SEED).toCompletableFuture();
        var read = log.confirmRead().toCompletableFuture();
        long request = ((ReplicaRequest.Propose) asked.get(asked.size() - 2)).request();
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + dir.resolve("sales.db"));
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN IMMEDIATE");
            log.onReplicaNotice(new ReplicaNotice.Committed(2, 4, SEED, request));
            assertThat(cause(sale::join).isCertainlyNotDone())
                    .as("the log holds it")
                    .isFalse();
            assertThat(cause(read::join).isLeadershipMoving())
                    .as("another node can answer")
                    .isTrue();
            assertThat(log.unhealthyReason())
                    .hasValueSatisfying(why -> assertThat(why).contains("sales.db"));
            assertThat(log.isServing()).isFalse();
            assertThat(failure).isNotDone();
            statement.execute("ROLLBACK");
        }
        awaitApplied();
        assertThat(database.appliedIndex()).isEqualTo(2);
        assertThat(database.<Boolean>read(view -> view.isEmpty())).isFalse();
        assertThat(log.unhealthyReason()).isEmpty();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void nodeServesFromOpeningEntryUntilLeadEnds() throws Exception {
        assertThat(log.status().serving()).isFalse();
        log.onReplicaNotice(new ReplicaNotice.Committed(1, 4, NOTHING, 0));
        log.onReplicaNotice(new ReplicaNotice.Serving(4));
        awaitApplied();
        assertThat(log.status().serving()).isTrue();
        assertThat(log.status().token()).isEqualTo(4);
        assertThat(served).hasValue(1);
        log.onReplicaNotice(new ReplicaNotice.NotServing(4, "token-taken-back"));
        assertThat(log.status().serving()).isFalse();
        assertThat(log.status().token()).isZero();
    }

    @Test
    void leadThatEndedBeforeServingIsIgnored() throws Exception {
        log.onReplicaNotice(new ReplicaNotice.NotServing(5, "promised-higher"));
        log.onReplicaNotice(new ReplicaNotice.Serving(5));
        awaitApplied();
        assertThat(log.status().serving()).isFalse();
        assertThat(served).hasValue(0);
        log.onReplicaNotice(new ReplicaNotice.Serving(6));
        log.onReplicaNotice(new ReplicaNotice.NotServing(5, "late"));
        awaitApplied();
        assertThat(log.status().token()).isEqualTo(6);
    }

    @Test
    void followerReportsAgeOfItsDataAfterCatchingUp() throws Exception {
        assertThat(log.status().ageMillis()).isEmpty();
        long now = System.nanoTime();
        log.onReplicaNotice(new ReplicaNotice.LeaderHeard(NodeId.of(2), 4, 1, 1, now - 60_000_000_000L));
        assertThat(log.status().ageMillis()).as("entry 1 is not applied yet").isEmpty();
        log.onReplicaNotice(new ReplicaNotice.Committed(1, 4, NOTHING, 0));
        awaitApplied();
        log.onReplicaNotice(new ReplicaNotice.LeaderHeard(NodeId.of(2), 4, 1, 3, now));
        assertThat(log.status().ageMillis().orElseThrow()).isBetween(0L, 30_000L);
        assertThat(log.status().nodes().get(0).lastIndex()).hasValue(3);
    }

    @Test
    void addressesOfPeersAreReported() {
        assertThat(log.status().leaderHttpAddress()).isEmpty();
        log.onContactNotice(new PeerMessagingNotice.Received(
                NodeId.of(2), new PeerMessage.Address("http://127.0.0.1:8102", 2, 0, "")));
        log.onContactNotice(new PeerMessagingNotice.Received(NodeId.of(2), new PeerMessage.LogEnd(17)));
        assertThat(log.status().leaderHttpAddress()).contains(URI.create("http://127.0.0.1:8102"));
        assertThat(log.status().nodes().get(1).lastIndex()).hasValue(17);
        log.onContactNotice(
                new PeerMessagingNotice.Received(NodeId.of(2), new PeerMessage.Address("no address at all", 2, 0, "")));
        assertThat(log.status().leaderHttpAddress()).contains(URI.create("http://127.0.0.1:8102"));
    }

    @Test
    void unreadableEntryStopsNode() throws Exception {
        log.onReplicaNotice(new ReplicaNotice.Committed(1, 4, Value.of(new byte[] {9}), 0));
        assertThat(failure.get(5, TimeUnit.MINUTES)).contains("entry 1 cannot be read");
        assertThatThrownBy(() -> database.apply(List.of(new SalesDatabase.CommittedEntry(3, NOTHING))))
                .hasMessageContaining("gap");
    }

    /** Commits entries. All but the last are applied before the last one arrives, which triggers a compaction. */
    private void commit(int from, int to) throws Exception {
        for (int index = from; index < to; index++) {
            log.onReplicaNotice(new ReplicaNotice.Committed(index, 4, NOTHING, 0));
        }
        awaitApplied();
        log.onReplicaNotice(new ReplicaNotice.Committed(to, 4, NOTHING, 0));
    }

    private PeerMessage.SnapshotPart requestPiece(long index, long offset) throws InterruptedException {
        log.onContactNotice(
                new PeerMessagingNotice.Received(NodeId.of(2), new PeerMessage.SnapshotPartRequest(0, index, offset)));
        return pieces.poll(5, TimeUnit.MINUTES);
    }

    /** Otherwise a slow copy would be outdated when it is complete, and a new node could not join under steady load. */
    @Test
    void logKeepsEntriesAfterCopyUntilReceiverFollows() throws Exception {
        commit(1, COMPACTION);
        assertThat(compactions.poll(5, TimeUnit.MINUTES).index()).isGreaterThanOrEqualTo(COMPACTION - 1);
        PeerMessage.SnapshotPart first = requestPiece(0, 0);
        for (int i = 1; i <= 5; i++) {
            commit(i * COMPACTION + 1, (i + 1) * COMPACTION);
            // sent by the thread that compacts, after the compaction
            assertThat(requestPiece(first.index(), 0).index()).isEqualTo(first.index());
        }
        assertThat(compactions).allMatch(compact -> compact.index() <= first.index());
        compactions.clear();
        log.onContactNotice(new PeerMessagingNotice.Received(NodeId.of(2), new PeerMessage.LogEnd(6 * COMPACTION)));
        commit(6 * COMPACTION + 1, 7 * COMPACTION);
        assertThat(compactions.poll(5, TimeUnit.MINUTES)).isEqualTo(new ReplicaRequest.Compact(6 * COMPACTION));
    }

    @Test
    void oneOfTwoVotersWarnsOfARollbackThatOnlyItsLogShows() throws Exception {
        PrintStream standardError = System.err;
        CountDownLatch warned = new CountDownLatch(1);
        ByteArrayOutputStream logged = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                if (toString(UTF_8).contains("n1 has a shorter log than it once had")) {
                    warned.countDown();
                }
            }
        };
        System.setErr(new PrintStream(logged, true, UTF_8));
        try {
            log.warnOfRollbackAmongTwo(Explanation.of(ReplicaNotice.Eligible.RETURNED));
            assertThat(warned.await(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            System.setErr(standardError);
        }
    }
}
