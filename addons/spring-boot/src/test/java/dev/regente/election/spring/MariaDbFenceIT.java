package dev.regente.election.spring;

import dev.regente.support.MariaDb;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class MariaDbFenceIT extends FenceContract {
    private static MariaDb server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = MariaDb.start(
                directory,
                "--innodb-flush-log-at-trx-commit=0",
                "--innodb-lock-wait-timeout=300",
                // the default since MariaDB 11.6, and a limit that takes the place of wait_timeout
                "--loose-innodb-snapshot-isolation=ON",
                "--idle-transaction-timeout=600");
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

    @Override
    String idleLimitQuery() {
        return "SELECT GREATEST(@@SESSION.wait_timeout, @@SESSION.idle_transaction_timeout)";
    }
}
