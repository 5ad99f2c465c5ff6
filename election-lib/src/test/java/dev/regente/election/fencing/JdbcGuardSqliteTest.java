package dev.regente.election.fencing;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/** Tests the guard in an SQLite file, which each connection opens anew, as another process would. */
class JdbcGuardSqliteTest extends AbstractJdbcGuard {
    @TempDir
    Path directory;

    @Override
    protected DataSource database() {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(30_000);
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        SQLiteDataSource source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + directory.resolve("orders.db"));
        return source;
    }

    @Override
    protected String identity() {
        return "INTEGER PRIMARY KEY AUTOINCREMENT";
    }
}
