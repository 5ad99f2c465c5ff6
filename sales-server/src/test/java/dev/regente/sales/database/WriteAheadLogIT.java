package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteAheadLogIT {
    private static final long LIMIT_BYTES = 131_072_000;

    /** SQLite does not store the limit in the file, so the test opens an existing one, as a restart does. */
    @Test
    void fileShrinksAfterItHasOutgrownItsLimit(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("sales.db");
        Path wal = directory.resolve("sales.db-wal");
        SalesDatabase.open(file, "n1").close();
        try (Connection writer = DatabaseFile.connect(file, false);
                Statement statement = writer.createStatement()) {
            statement.execute("CREATE TABLE filler (content BLOB)");
            statement.execute("INSERT INTO filler VALUES (zeroblob(" + LIMIT_BYTES + "))");
            writer.commit();
            assertThat(Files.size(wal)).isGreaterThan(LIMIT_BYTES);

            statement.execute("INSERT INTO filler VALUES (1)");
            writer.commit();
            assertThat(Files.size(wal)).isLessThanOrEqualTo(LIMIT_BYTES);
        }
    }
}
