package dev.regente.election.contract;

import dev.regente.support.MariaDb;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The contract on the installed MariaDB, with the stricter way of its driver to count rows. */
class MariaDbContractIT extends DatabaseContract {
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
        return server.url("test") + "&useAffectedRows=true";
    }
}
