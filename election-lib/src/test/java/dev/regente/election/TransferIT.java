package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitSuccessor;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Health;
import dev.regente.support.ClusterTimes;
import dev.regente.support.JdbcCall;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the result of a leadership transfer says, on real nodes. */
class TransferIT {

    enum Confirmation {
        MAJORITY,
        DATABASE
    }

    enum Outage {
        REFUSES,
        HANGS
    }

    @TempDir
    Path directory;

    private ElectionCluster cluster;
    private final List<Lead> runs = new CopyOnWriteArrayList<>();
    private final Map<Integer, Outage> outages = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();

    @AfterEach
    void closeAll() {
        outages.clear();
        testEnded.complete(null);
        cluster.close();
    }

    /** Starts three nodes, and returns the leader once both others could succeed it. */
    private Election start(Confirmation confirmation, UnaryOperator<ElectionBuilder> more) throws Exception {
        cluster = new ElectionCluster("relay", directory, 3);
        for (int id : cluster.ids()) {
            ElectionBuilder node = confirmation == Confirmation.MAJORITY
                    ? cluster.builder(id)
                    : cluster.builder(JdbcRegister.of(createDatabase(id)));
            cluster.start(more.apply(node).whileLeader(this::work));
        }
        Election leader = cluster.node(cluster.awaitLeader());
        followersOf(leader).forEach(follower -> awaitSuccessor(leader, number(follower)));
        return leader;
    }

    private DataSource createDatabase(int id) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + directory.getFileName() + ";DB_CLOSE_DELAY=-1");
        return JdbcCall.intercept(database, call -> {
            if (call.isDataSourceCall() && call.hasName("getConnection")) {
                await(() -> outages.get(id) != Outage.HANGS);
                if (outages.containsKey(id)) {
                    throw new SQLException("connection refused", "08001");
                }
            }
            return call.proceed();
        });
    }

    private void work(Lead lead) throws InterruptedException {
        runs.add(lead);
        new Semaphore(0).acquire();
    }

    private Election awaitLeader() {
        await(() -> cluster.nodes().values().stream().anyMatch(Election::isLeader));
        return cluster.nodes().values().stream()
                .filter(Election::isLeader)
                .findAny()
                .orElseGet(this::awaitLeader);
    }

    private List<Election> followersOf(Election leader) {
        return cluster.nodes().values().stream().filter(node -> node != leader).toList();
    }

    private static int number(Election node) {
        return node.config().self().number();
    }

    @ParameterizedTest
    @EnumSource
    void targetLeadsWhenTheTransferIsDone(Confirmation confirmation) throws Exception {
        Election leader = start(confirmation, UnaryOperator.identity());
        Election target = followersOf(leader).get(0);
        assertThat(leader.handOff(number(target)).join())
                .isEqualTo(new HandOffResult(true, target.config().self(), "handed-off"));
        assertThat(target.isLeader()).isTrue();

        awaitSuccessor(target, 0);
        HandOffResult toAny = target.handOff().join();
        assertThat(toAny.done()).isTrue();
        assertThat(cluster.nodes().values().stream().filter(Election::isLeader))
                .singleElement()
                .returns(toAny.target(), next -> next.config().self())
                .isNotSameAs(target);
    }

    @ParameterizedTest
    @EnumSource
    void transferToAPausedTargetIsNotDone(Confirmation confirmation) throws Exception {
        Election leader =
                start(confirmation, node -> node.timeout(Duration.ofSeconds(3)).lease(ClusterTimes.ENDLESS.lease()));
        Election target = followersOf(leader).get(0);
        CompletableFuture<Void> paused = new CompletableFuture<>();
        target.local().requireDriver().loop().runOnLoop(() -> {
            paused.complete(null);
            testEnded.join();
        });
        paused.join();

        HandOffResult result = leader.handOff(number(target)).join();
        assertThat(result.done()).isFalse();
        // After a stall, the leader has noticed the pause.
        assertThat(result.reason()).isIn("the-target-did-not-take-over", "not-heard-lately");
    }

    @ParameterizedTest
    @EnumSource
    void transferThatIsCertainToBeRefusedLeavesTheTaskAlone(Confirmation confirmation) throws Exception {
        Election leader = start(confirmation, UnaryOperator.identity());
        Lead lead = leader.lead().orElseThrow();
        await(() -> runs.contains(lead));
        assertThat(leader.handOff(99).join()).isEqualTo(new HandOffResult(false, NodeId.of(99), "not-another-node"));
        assertThat(leader.handOff(number(leader)).join().reason()).isEqualTo("not-another-node");

        followersOf(leader).forEach(node -> node.control().request(new ElectionRequest.Eligible(false, "cold")));
        await(() -> AwaitElection.refusesTransfer(leader, 0));
        leader.control().request(new ElectionRequest.HandOff(null));
        assertThat(leader.handOff().join().reason()).isEqualTo("nobody-to-hand-over-to");
        assertThat(lead.isStopRequested()).isFalse();
        assertThat(runs).containsOnlyOnce(lead);
    }

    @ParameterizedTest
    @EnumSource
    void instanceWithoutItsStoreIsNoTargetAndNotReadyUntilTheStoreIsBack(Outage outage) throws Exception {
        start(
                Confirmation.DATABASE,
                node -> ElectionCluster.setTimes(node, ClusterTimes.SHORT).lease(Duration.ofSeconds(3)));
        Election cutOff = cluster.node(3);
        outages.put(3, outage);
        awaitState(
                cutOff,
                node -> Health.whyNotReady(node)
                        .filter(why -> why.startsWith("This node follows"))
                        .isPresent());
        assertThat(Health.whyNotReady(cutOff).orElseThrow())
                .contains("It is not a candidate: it cannot use its lease store.")
                .contains(outage == Outage.HANGS ? "has not answered" : "connection refused");
        assertThat(Health.whyNotLive(cutOff)).isEmpty();
        await(() -> AwaitElection.refusesTransfer(awaitLeader(), 3));
        await(() -> awaitLeader().handOff(3).join().reason().equals("says-that-it-cannot-lead"));

        outages.clear();
        awaitState(cutOff, node -> Health.whyNotReady(node).isEmpty());
        await(() -> awaitLeader().handOff(3).join().done() || cutOff.isLeader());
    }

    @Test
    void callThatTheEventLoopHasNotAnsweredTransfersNothingLater() throws Exception {
        Election leader = start(Confirmation.DATABASE, node -> ElectionCluster.setTimes(node, ClusterTimes.ENDLESS));
        Lead lead = leader.lead().orElseThrow();
        leader.local().requireDriver().loop().runOnLoop(testEnded::join);
        assertThat(leader.handOff().join().reason()).isEqualTo("does-not-answer");
        testEnded.complete(null);
        awaitSuccessor(leader, 0);
        assertThat(lead.isStopRequested()).isFalse();
    }
}
