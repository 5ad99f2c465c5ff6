package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.JdbcGuard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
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
        ElectionNode node = builder().register(quick).buildNode().start();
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
}
