package dev.regente.sales.http;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;

/** Runs {@link ReturnsIT} with a shared PostgreSQL database. */
class ReturnsOnPostgresIT extends ReturnsIT {
    @BeforeAll
    static void startPostgres() {
        PostgresFixture.start();
    }

    @Override
    HttpFixture fixture(Path directory) {
        return PostgresFixture.open();
    }
}
