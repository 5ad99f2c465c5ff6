package dev.regente.election.jdbc;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Derby and HSQLDB behind HikariCP, which closes a connection whose driver refuses a network timeout. */
class EmbeddedDatabasesIT {
    @BeforeAll
    static void discardDerbysLog() {
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:derby:memory:automatic;create=true, true",
        "jdbc:derby:memory:manual;create=true, false",
        // A user's schema does not exist before its first table.
        "jdbc:derby:memory:user;create=true;user=sa, true",
        "jdbc:hsqldb:mem:automatic, true",
        "jdbc:hsqldb:mem:manual, false"
    })
    void leaderIsElectedAndWritesThroughGuard(String url, boolean autoCommit) throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setAutoCommit(autoCommit);
            long token = electLeader(pool);
            JdbcGuard guard = JdbcGuard.of("orders");
            guard.prepare(pool);
            guard.inTransaction(pool, token, it -> execute(it, "CREATE TABLE written (token BIGINT)"));
            guard.inTransaction(pool, token, it -> execute(it, "INSERT INTO written VALUES (1)"));

            guard.seal(pool, token + 1);
            assertThatThrownBy(() -> guard.inTransaction(pool, token, it -> execute(it, "DELETE FROM written")))
                    .isInstanceOf(StaleTokenException.class);
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT token FROM written")) {
                assertThat(rows.next()).isTrue();
            }
        }
    }

    private static long electLeader(HikariDataSource pool) throws Exception {
        try (Election election = Election.builder("orders")
                .register(JdbcRegister.of(pool).withoutPort())
                .lease(Duration.ofMinutes(2))
                .build()
                .start()) {
            await("a leader", election::isLeader);
            return election.lead().orElseThrow().token();
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
