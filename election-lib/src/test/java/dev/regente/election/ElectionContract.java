package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.ClusterTimes;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Elections among instances that share only a database: a part of {@code DatabaseContract}. */
public abstract class ElectionContract {
    private static final String COUNT_CANDIDATES =
            "SELECT COUNT(*) FROM regente_candidates WHERE cluster_name = 'orders'";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> callbacks = new CopyOnWriteArrayList<>();
    private TestDatabase database;

    /** Returns the JDBC URL of the database. */
    protected abstract String url();

    @BeforeEach
    void create() throws SQLException {
        database = new TestDatabase(url());
        for (String table : List.of("regente_elections", "regente_candidates")) {
            database.execute("DROP TABLE IF EXISTS " + table);
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private ElectionBuilder builder() {
        return Election.builder("orders")
                .register(JdbcRegister.of(database.source()))
                .bind("127.0.0.1:0");
    }

    private Election start(ElectionBuilder builder) throws ElectionStartException {
        Election election = builder.onElected(lead -> callbacks.add("elected " + lead.token()))
                .onRevoked((lead, reason) -> callbacks.add("revoked " + lead.token()))
                .build();
        opened.add(election);
        return election.start();
    }

    @Test
    void instancesNeedOnlyTheDatabase() throws Exception {
        Election first = start(builder());
        awaitState(first, Election::isLeader);
        Election second = start(builder());
        assertThat(first.config().self()).hasToString("n1");
        assertThat(second.config().self()).hasToString("n2");
        awaitState(
                second,
                it -> it.leadership().leader().equals(Optional.of(first.config().self())));
        awaitExplanation(second, "n1=connected");
        long token = first.lead().orElseThrow().token();

        first.close();
        awaitState(second, Election::isLeader);
        assertThat(second.lead().orElseThrow().token()).isGreaterThan(token);

        // the number is free again
        Election third = start(builder());
        assertThat(third.config().self()).hasToString("n1");
        awaitState(
                third,
                it -> it.leadership()
                        .leader()
                        .equals(Optional.of(second.config().self())));
    }

    /** Without connections between the candidates the database alone decides. */
    @Test
    void isolatedCandidatesHaveOneLeader() throws Exception {
        Election first = start(builder().lease(ClusterTimes.LONG.lease()));
        awaitState(first, Election::isLeader);
        Election second = start(builder().lease(ClusterTimes.LONG.lease()));
        awaitExplanation(second, "n1=connected");
        first.control().isolate(true);
        second.control().isolate(true);
        awaitExplanation(second, "only the database shows a failed leader");
        long token = first.lead().orElseThrow().token();
        String version = "SELECT row_version FROM regente_elections WHERE cluster_name = 'orders'";
        int before = database.count(version);
        await("five renewals, which take longer than a lease", () -> database.count(version) >= before + 5);
        assertThat(first.lead().orElseThrow().token()).isEqualTo(token);
        assertThat(second.isLeader()).isFalse();

        first.close();
        awaitState(second, Election::isLeader);
        assertThat(second.lead().orElseThrow().token()).isGreaterThan(token);
    }

    /** A database that fails ends the lead in time, and no token comes twice. */
    @Test
    void leadEndsWithTheDatabaseAndComesBackWithIt() throws Exception {
        Election only = start(builder().lease(Duration.ofMillis(600)));
        awaitState(only, Election::isLeader);
        long token = only.lead().orElseThrow().token();
        for (TestDatabase.Trouble trouble : TestDatabase.Trouble.ENDING_LEADS) {
            database.begin(trouble);
            awaitState(only, it -> !it.isLeader());
            database.end();
            awaitState(only, Election::isLeader);
            assertThat(only.lead().orElseThrow().token()).as(trouble.toString()).isGreaterThan(token);
            token = only.lead().orElseThrow().token();
        }
        assertThat(callbacks).doesNotHaveDuplicates();
    }

    /** A change is made, and the connection breaks before its answer: the next read shows that it was made. */
    @Test
    void lostAnswersEndNoLead() throws Exception {
        Election only = start(builder().lease(ClusterTimes.LONG.lease()));
        awaitState(only, Election::isLeader);
        long token = only.lead().orElseThrow().token();
        database.begin(TestDatabase.Trouble.ANSWERS_LOST);
        // a lease has three renewals, so the leadership outlasts it only if the unanswered ones count
        await("six renewals whose answers are lost", () -> database.lostAnswers() >= 6);
        assertThat(only.lead().orElseThrow().token()).isEqualTo(token);
        database.end();
    }

    @Test
    void restNeedsOnlyTheRenewals() throws Exception {
        Election first = start(builder().lease(Duration.ofMillis(900)));
        awaitState(first, Election::isLeader);
        Election second = start(builder().lease(Duration.ofMillis(900)));
        awaitExplanation(second, "follows");
        Thread.sleep(1_000);
        int before = database.statements();
        long began = System.nanoTime();
        Thread.sleep(6_000);
        double renewals = (System.nanoTime() - began) / 300e6;
        // both candidates give a sign of life at most once, with two statements
        assertThat(database.statements() - before).isBetween((int) (renewals / 2), (int) (renewals * 1.2) + 6);
    }

    @Test
    void manyElectionsShareTheNode() throws Exception {
        List<ElectionNode> nodes = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            ElectionNode node = builder().buildNode().start();
            opened.add(node);
            nodes.add(node);
            for (int duty = 0; duty < 20; duty++) {
                node.election("duty" + duty).spread().open();
            }
        }
        await(() -> nodes.get(1).elections().stream()
                .allMatch(it -> it.leadership().leader().isPresent()));
        assertThat(nodes.get(0).config().self())
                .isNotEqualTo(nodes.get(1).config().self());
        nodes.get(0).close();
        await(() -> nodes.get(1).elections().stream().allMatch(Election::isLeader));
    }

    private JdbcRegister quick() {
        return JdbcRegister.of(database.source()).withInterval(Duration.ofMillis(50));
    }

    @Test
    void candidateWithOtherSettingsFollowsUntilTheOthersHaveStopped() throws Exception {
        JdbcRegister register = JdbcRegister.of(database.source());
        Election old = start(builder().register(register));
        awaitState(old, Election::isLeader);
        Election next = start(builder().register(register).safety(Safety.TOKENS));
        assertThat(next.explain().toString()).contains("n1", "safety leased", "safety tokens");
        awaitState(
                next,
                it -> it.leadership().leader().equals(Optional.of(old.config().self())));
        assertThat(database.count(COUNT_CANDIDATES)).isEqualTo(1);
        old.close();
        awaitState(next, Election::isLeader);
    }

    /** The old leader is cut off from everything, and its row among the candidates is gone. */
    @Test
    void instanceWithShorterLeaseWaitsForThatOfTheHolder() throws Exception {
        TestDatabase ofOld = new TestDatabase(url());
        Election old = start(builder().register(JdbcRegister.of(ofOld.source())).lease(Duration.ofSeconds(2)));
        awaitState(old, Election::isLeader);
        List<Boolean> oldStillLeads = new CopyOnWriteArrayList<>();
        Election next = builder()
                .lease(Duration.ofMillis(600))
                .onElected(lead -> oldStillLeads.add(old.isLeader()))
                .build();
        opened.add(next);
        next.start();
        awaitExplanation(next, "n1=connected");
        assertThat(next.explain().toString()).doesNotContain("waits");

        ofOld.begin(TestDatabase.Trouble.DOWN);
        old.control().isolate(true);
        database.execute("DELETE FROM regente_candidates WHERE candidate = 1");
        await(() -> !oldStillLeads.isEmpty());
        assertThat(oldStillLeads).containsOnly(false);
    }

    @Test
    void candidateThatRelease03LeftInTheTableIsRemoved() throws Exception {
        // That release wrote negative identities.
        Generation.registerCandidate(
                builder().lease(Duration.ofSeconds(1)).build().config(), -77);
        Election next = start(builder().register(quick()));
        awaitState(next, Election::isLeader);
        await(() -> database.count(COUNT_CANDIDATES) == 1);
    }

    @Test
    void instancesWithoutPortElectByTheRowAlone() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ElectionBuilder closed = builder()
                    .register(JdbcRegister.of(database.source()).withoutPort())
                    .bind("127.0.0.1:" + taken.getLocalPort());
            Election first = start(closed);
            awaitState(first, Election::isLeader);
            Election second = start(builder());
            awaitState(
                    second,
                    it -> it.leadership()
                            .leader()
                            .equals(Optional.of(first.config().self())));
            assertThat(database.count(COUNT_CANDIDATES + " AND candidate = 1 AND address IS NULL"))
                    .isEqualTo(1);
            first.close();
            awaitState(second, Election::isLeader);
        }
    }

    @Test
    void instancesWithoutPortKnowEachOthersNames() throws Exception {
        JdbcRegister register = JdbcRegister.of(database.source()).withoutPort();
        Election first = start(
                builder().register(register.withInterval(Duration.ofHours(1))).instanceName("first"));
        awaitState(first, Election::isLeader);
        String name = "São 東京 '; -- %s";
        Election second = start(builder().register(register).instanceName(name));
        awaitState(second, it -> it.explain().toSentence().startsWith("This node follows node 1 [first]"));

        // The first has not read the list since the second has joined.
        first.stepDown(Duration.ofHours(1));
        awaitState(first, it -> it.explain().toSentence().startsWith("This node follows node 2 [" + name + "]"));
    }

    /** A killed process leaves its row, which the others remove. */
    @Test
    void rowsOfKilledCandidatesGo() throws Exception {
        for (int i = 0; i < 3; i++) {
            Generation.registerCandidate(builder().build().config(), 77 + i);
        }
        Election living = start(builder().register(quick()));
        assertThat(living.config().self()).hasToString("n4");
        await(() -> database.count(COUNT_CANDIDATES) == 1);
        // the tables are emptied by mistake, or restored from an old backup: the candidate comes back
        database.execute("DELETE FROM regente_candidates");
        await(() -> database.count(COUNT_CANDIDATES + " AND candidate = 4") == 1);
    }

    @Test
    void placeOfAnotherCandidateIsLeft() throws Exception {
        // the other candidate gives no sign of life, and counts as dead after six intervals
        Election election =
                start(builder().register(JdbcRegister.of(database.source()).withInterval(Duration.ofSeconds(1))));
        database.execute("UPDATE regente_candidates SET candidate_identity = 5");
        awaitState(election, it -> it.config().self().number() == 2);
        awaitState(election, Election::isLeader);
        assertThat(election.leadership().leader()).contains(election.config().self());
    }
}
