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
        server = MariaDb.start(directory, "--innodb-flush-log-at-trx-commit=0", "--innodb-lock-wait-timeout=300");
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
        return "SELECT @@SESSION.wait_timeout";
    }
}
