package dev.regente.sales.http;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;

/** Runs {@link ListsIT} with a shared PostgreSQL database. */
class ListsOnPostgresIT extends ListsIT {
    @BeforeAll
    static void startPostgres() {
        PostgresFixture.start();
    }

    @Override
    HttpFixture fixture(Path directory) {
        return PostgresFixture.open();
    }
}
