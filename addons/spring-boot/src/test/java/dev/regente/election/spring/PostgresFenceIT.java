package dev.regente.election.spring;

import dev.regente.support.Postgres;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresFenceIT extends FenceContract {
    private static Postgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = Postgres.start();
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    String url() {
        return postgres.url();
    }

    @Override
    String idleLimitQuery() {
        return "SELECT CAST(setting AS int) / 1000 FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'";
    }
}
