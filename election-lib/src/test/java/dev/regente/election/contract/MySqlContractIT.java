package dev.regente.election.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.support.MySql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract on the installed MySQL with Connector/J, and with settings that managed services have. */
class MySqlContractIT extends DatabaseContract {
    private static MySql server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = MySql.start(
                directory,
                "--sql-require-primary-key=ON",
                "--default-time-zone=+05:45",
                "--skip-log-bin",
                "--innodb-flush-log-at-trx-commit=0",
                "--innodb-lock-wait-timeout=300");
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    String url() {
        return server.url("test");
    }

    /** With this option, the driver reports a timeout as an interrupted query. */
    @Test
    void sealThatTimesOutNamesItsCauseWithServerPreparedStatements() throws SQLException {
        JdbcGuard guard = database().sealedGuard(1);
        DataSource pool = database().newPool(config -> config.addDataSourceProperty("useServerPrepStmts", "true"));
        try (Connection open = database().connect()) {
            open.setAutoCommit(false);
            guard.admit(open, 1);
            assertThatThrownBy(() -> guard.seal(pool, 2, Duration.ofSeconds(2)))
                    .hasMessageContaining("an open transaction of an earlier leader holds the guard");
        }
    }
}
