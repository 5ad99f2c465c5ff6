package dev.regente.election.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.schedule.SlotStore;
import java.sql.Connection;
import java.sql.Statement;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class TablesTest {
    /** The missing table alone would not tell an administrator what is wrong. */
    @Test
    void userWithoutRightsLearnsWhyTablesAreMissing() throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:rights");
        // the database lasts as long as this connection
        try (Connection owner = database.getConnection();
                Statement statement = owner.createStatement()) {
            statement.execute("CREATE USER guest PASSWORD 'guest'");
            database.setUser("guest");
            database.setPassword("guest");
            assertNamesBothReasons(() -> SlotStore.inDatabase(database).read("report"));
            assertNamesBothReasons(() -> JdbcGuard.of("orders").prepare(database));
            assertNamesBothReasons(() -> {
                try (Election election = Election.builder("orders")
                        .register(JdbcRegister.of(database))
                        .bind("127.0.0.1:0")
                        .build()) {
                    election.start();
                }
            });
        }
    }

    /** The URL is the same, and the user decides which table an unqualified name means. */
    @Test
    void guardHasTableForEachUser() throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:users");
        JdbcGuard guard = JdbcGuard.of("orders");
        try (Connection owner = database.getConnection();
                Statement statement = owner.createStatement()) {
            guard.prepare(database);
            guard.seal(database, 50);
            statement.execute("CREATE USER tenant PASSWORD '' ADMIN; CREATE SCHEMA tenant");
            database.setURL("jdbc:h2:mem:users;SCHEMA=tenant");
            database.setUser("tenant");
            guard.prepare(database);
            guard.seal(database, 7);
            assertThatThrownBy(() -> guard.seal(database, 6)).hasMessageContaining("has seen 7");
        }
    }

    private static void assertNamesBothReasons(ThrowingCallable start) {
        assertThatThrownBy(start)
                .hasMessageMatching("(?i).*Table \"regente_[a-z]+\" not found.*not enough rights for object .*"
                        + "docs/library/database.md.*");
    }
}
