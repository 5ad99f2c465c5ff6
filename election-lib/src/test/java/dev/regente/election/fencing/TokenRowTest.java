package dev.regente.election.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.Mockito.mock;

import dev.regente.election.jdbc.Table;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Map;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/** The errors of the guard's row, with the exceptions of the real drivers. */
@Tag("slow")
class TokenRowTest {
    private static Throwable failToLock(String product, SQLException failure) {
        DatabaseMetaData metadata = mock(DatabaseMetaData.class, any -> product);
        Connection connection = mock(Connection.class, call -> {
            if (call.getMethod().getName().equals("getMetaData")) {
                return metadata;
            }
            throw failure;
        });
        return catchThrowable(() -> new TokenRow(new Table("fence"), "orders", 0).checkTokenAndLock(connection, 1));
    }

    @Test
    void explainedDeadlockKeepsItsClassAndCodes() {
        Map.of(
                        "PostgreSQL", new PSQLException("deadlock", PSQLState.DEADLOCK_DETECTED),
                        "H2", DbException.getJdbcSQLException(ErrorCode.DEADLOCK_1),
                        "Oracle", new SQLException("deadlock", "61000", 60))
                .forEach((product, deadlock) -> assertThat(failToLock(product, deadlock))
                        .hasSameClassAs(deadlock)
                        .hasFieldOrPropertyWithValue("SQLState", deadlock.getSQLState())
                        .hasFieldOrPropertyWithValue("errorCode", deadlock.getErrorCode())
                        .hasMessageContaining("the program mixes methods")
                        .cause()
                        .isSameAs(deadlock));
    }

    @Test
    void lockTimeoutOfMySqlIsNoDeadlock() {
        SQLException timeout = new SQLException("Lock wait timeout exceeded", "40001", 1205);
        assertThat(failToLock("MySQL", timeout)).isSameAs(timeout);
    }

    @Test
    void serializationFailureIsNoDeadlock() {
        SQLException conflict = new PSQLException("conflict", PSQLState.SERIALIZATION_FAILURE);
        assertThat(failToLock("PostgreSQL", conflict)).isSameAs(conflict);
    }
}
