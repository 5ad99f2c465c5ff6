package dev.regente.election.spring;

import dev.regente.support.Programs;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresFenceIT extends FenceContract {
    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = startServer();
    }

    static EmbeddedPostgres startServer() throws IOException {
        try {
            return EmbeddedPostgres.builder().setServerConfig("fsync", "off").start();
        } catch (IllegalStateException e) {
            if ("root".equals(System.getProperty("user.name"))) {
                Programs.missing("PostgreSQL does not run as root, and this system does not allow 'unshare -U': "
                        + e.getMessage());
            }
            throw e;
        }
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    String url() {
        return postgres.getJdbcUrl("postgres", "postgres");
    }

    @Override
    String idleLimitQuery() {
        return "SELECT CAST(setting AS int) / 1000 FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'";
    }
}
