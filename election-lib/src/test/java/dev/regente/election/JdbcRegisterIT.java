package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.JfrMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings and names of an election with a database. {@code DatabaseContract} has what depends on the database. */
class JdbcRegisterIT {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final TestDatabase database = new TestDatabase("jdbc:h2:mem:register");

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
        Election election = builder.build();
        opened.add(election);
        return election.start();
    }

    /** As on MySQL, where {@code Orders} would follow the leader of {@code orders}. */
    @Test
    void namesThatTheDatabaseDoesNotDistinguishAreRefused() throws Exception {
        TestDatabase ignoresCase = new TestDatabase("jdbc:h2:mem:names;IGNORECASE=TRUE;DB_CLOSE_DELAY=-1");
        JdbcRegister quick = JdbcRegister.of(ignoresCase.source()).withInterval(Duration.ofMillis(50));
        ElectionNode node =
                builder().register(quick).lease(SingleNode.LEASE).buildNode().start();
        opened.add(node);
        assertThatThrownBy(
                        () -> start(Election.builder("Orders").register(quick).bind("127.0.0.1:0")))
                .isInstanceOf(ElectionStartException.class)
                .hasMessageContaining("does not distinguish the cluster 'Orders' from 'orders'");

        Election first = node.election("duty").open();
        awaitState(first, Election::isLeader);
        Election second = node.election("Duty").open();
        awaitExplanation(second, "does not distinguish the election 'Duty' from 'duty'");
        assertThat(second.isLeader()).isFalse();
        awaitState(node.election("other").open(), Election::isLeader);
        assertThat(first.explain().toString()).startsWith("leads").doesNotContain("Duty");
    }

    @Test
    void manualHasTheStatementsOfTheTables() throws Exception {
        String page = Files.readString(Path.of(System.getProperty("regente.home", ".."), "docs/reference/sql.md"));
        List<String> statements =
                new ArrayList<>(JdbcRegister.of(database.source()).tableDefinitions());
        statements.add(JdbcGuard.of("orders").tableDefinition());
        for (String statement : statements) {
            assertThat(page.replaceAll("\\s+", "")).contains(statement.replaceAll("\\s+", "") + ";");
        }
    }

    @Test
    void settingsWithoutMeaningAreRefused(@TempDir Path directory) {
        assertRefused(it -> it.node(2), "node: ");
        assertRefused(it -> it.peers("1=127.0.0.1:7101"), "peers: ");
        assertRefused(it -> it.data(directory), "data: ");
        assertRefused(it -> it.security(Security.key(directory)), "security: ");
        assertRefused(it -> it.safety(Safety.CLASSIC), "safety: ");
        assertRefused(it -> it.role(Role.OBSERVER), "role: ");
        assertRefused(it -> it.priority(ElectionBuilder.NEVER), "priority: ");
        assertRefused(it -> it.preemption(Preemption.afterStable(Duration.ofMinutes(1))), "preemption: ");
        assertRefused(ElectionBuilder::asksBeforeHandOff, "asksBeforeHandOff: ");
    }

    private void assertRefused(UnaryOperator<ElectionBuilder> setting, String begin) {
        assertThatThrownBy(() -> setting.apply(builder()).build()).hasMessageStartingWith(begin);
    }

    @Test
    void flightRecorderGetsTheAssignedNumberAndADepartedClockIsForgotten(@TempDir Path directory) throws Exception {
        TestDatabase own = new TestDatabase("jdbc:h2:mem:numbers;DB_CLOSE_DELAY=-1");
        JdbcRegister quick = JdbcRegister.of(own.source()).withInterval(Duration.ofMillis(50));
        Election first = start(builder().register(quick));
        Path file = directory.resolve("recording.jfr");
        try (Recording recording = new Recording()) {
            recording.start();
            Election second = start(builder().register(quick).metrics(new JfrMetrics(0)));
            NodeId id = second.config().self();
            awaitState(first, each -> each.clocks().offsets().containsKey(id));
            second.close();
            awaitState(first, each -> !each.clocks().offsets().containsKey(id));
            recording.dump(file);
            assertThat(RecordingFile.readAllEvents(file))
                    .anyMatch(event -> event.hasField("node") && event.getInt("node") == id.number());
        }
    }

    @Test
    void priorityWithoutConnectionsIsReported() {
        ElectionBuilder builder = builder().priority(9);
        assertThat(builder.build().config().advice()).isEmpty();
        builder.register(JdbcRegister.of(database.source()).withoutPort());
        assertThat(builder.build().config().advice()).singleElement().asString().contains("priority has no effect");
    }
}
