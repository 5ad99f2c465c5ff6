package dev.regente.election.contract;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The statements that the manual gives to operators: for an election that has forgotten the tokens of a guard, and for a new key. */
abstract class RepairContract {
    private static final Path PAGES = Path.of(System.getProperty("regente.home", ".."), "docs/library");
    /** The guard's token, which the page uses as its example. */
    private static final long HIGHEST = 1000;

    private final Supplier<Database> databases;
    private Database database;
    private JdbcGuard guard;

    RepairContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    @BeforeEach
    void sealGuard() throws SQLException {
        database = databases.get();
        guard = database.sealedGuard(HIGHEST);
    }

    @Test
    void runningLeaderIsAcceptedAfterTheTermWasRaised() throws Exception {
        try (Election election = startRefusedLeader()) {
            assertThat(database.number(statement("SELECT MAX"))).isEqualTo(HIGHEST);
            database.execute(statement("UPDATE regente_elections"));
            guard.seal(database.pool, awaitTokenAbove(HIGHEST, election));
        }
    }

    @Test
    void nextLeaderIsAcceptedAfterTheTermWasRaised() throws Exception {
        startRefusedLeader().close();
        database.execute(statement("UPDATE regente_elections"));
        try (Election election = start()) {
            assertThat(awaitTokenAbove(0, election)).isGreaterThan(HIGHEST);
        }
    }

    @Test
    void leaderIsAcceptedAfterItHasAskedForALargerToken() throws Exception {
        try (Election election = startRefusedLeader()) {
            election.control().request(new ElectionRequest.TermFloor(1000));
            guard.seal(database.pool, awaitTokenAbove(HIGHEST, election));
        }
    }

    @Test
    void nextLeaderIsAcceptedAfterTheTokenWasLowered() throws Exception {
        startRefusedLeader().close();
        database.execute(statement("UPDATE regente_fencing"));
        try (Election election = start()) {
            long token = awaitTokenAbove(0, election);
            guard.seal(database.pool, token);
            assertThat(database.number(statement("SELECT MAX"))).isEqualTo(token);
        }
    }

    @Test
    void keyChangesAfterTheCandidatesWereDeleted() throws Exception {
        start().close();
        String oldKey = "a".repeat(64);
        // what a killed instance leaves
        database.execute("INSERT INTO regente_candidates VALUES ('orders', 1, 1, NULL, 1, '', '" + oldKey + "')");
        database.execute(statement("DELETE FROM regente_candidates"));
        try (Election election = start()) {
            awaitTokenAbove(0, election);
            assertThat(database.number("SELECT COUNT(*) FROM regente_candidates WHERE secret = '" + oldKey + "'"))
                    .isZero();
        }
    }

    private Election start() throws Exception {
        return Election.builder("orders")
                .register(JdbcRegister.of(database.pool).withoutPort())
                .lease(Duration.ofSeconds(1))
                .build()
                .start();
    }

    private Election startRefusedLeader() throws Exception {
        Election election = start();
        long token = awaitTokenAbove(0, election);
        assertThatThrownBy(() -> guard.seal(database.pool, token)).isInstanceOf(StaleTokenException.class);
        return election;
    }

    private static long awaitTokenAbove(long lower, Election election) throws Exception {
        long[] token = {0};
        await(() -> {
            token[0] = election.lead().map(Lead::token).orElse(0L);
            return token[0] > lower;
        });
        return token[0];
    }

    private static String statement(String beginning) throws IOException {
        return Pattern.compile("(?m)^(" + beginning + ".*);$")
                .matcher(Files.readString(PAGES.resolve("troubleshooting.md"))
                        + Files.readString(PAGES.resolve("security.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
