package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseFileTest {
    @Test
    void sqliteIsToldToFlushTheCacheOfTheDrive(@TempDir Path directory) throws SQLException {
        try (StatementRunner statements = new StatementRunner(DatabaseFile.connect(directory.resolve("a.db"), false))) {
            assertThat(statements.queryNumber("PRAGMA fullfsync")).isOne();
        }
    }
}
