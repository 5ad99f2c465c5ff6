package dev.regente.election.contract;

import dev.regente.election.ElectionContract;
import dev.regente.election.fencing.AbstractJdbcGuard;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;

/**
 * The promises of {@code guarantees.md}, {@code fencing.md} and {@code scheduled-jobs.md}, for any database. A subclass names the
 * database; each test begins without the library's tables.
 */
abstract class DatabaseContract {
    private Database database;

    /** Returns the JDBC URL of a database in which tables and schemas may be dropped. */
    abstract String url();

    @BeforeEach
    void open() throws SQLException {
        database = new Database(url());
    }

    @AfterEach
    void close() {
        database.close();
    }

    Database database() {
        return database;
    }

    @Nested
    class Elections extends ElectionContract {
        @Override
        protected String url() {
            return DatabaseContract.this.url();
        }
    }

    @Nested
    class Tokens extends AbstractJdbcGuard {
        @Override
        protected DataSource database() {
            return database.pool;
        }

        @Override
        protected String identity() {
            return database.identityColumn();
        }
    }

    @Nested
    class Repairs extends RepairContract {
        Repairs() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Transactions extends TransactionContract {
        Transactions() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Order extends OrderContract {
        Order() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Pauses extends PauseContract {
        Pauses() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Schemas extends SchemaContract {
        Schemas() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Runs extends RunContract {
        Runs() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Sessions extends SessionContract {
        Sessions() {
            super(DatabaseContract.this::database);
        }
    }

    @Nested
    class Faults extends FaultContract {
        Faults() {
            super(DatabaseContract.this::database);
        }
    }
}
