package dev.regente.election.jdbc;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class TableCreationIT {
    /** H2 shows a new table before its primary key, so a second instance could insert a duplicate row. */
    @Test
    void tableOnH2IsNotUsedBeforeItsCreationHasEnded() throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:creation");
        FutureTask<Long> second = new FutureTask<>(() -> {
            long began = System.nanoTime();
            JdbcGuard.of("orders").prepare(database);
            return System.nanoTime() - began;
        });
        try (Connection keepsDatabase = database.getConnection()) {
            JdbcGuard.of("orders").prepare(JdbcCall.intercept(database, call -> {
                Object result = call.proceed();
                if (call.hasName("executeUpdate") && call.sql().startsWith("CREATE TABLE")) {
                    Thread thread = new Thread(second);
                    thread.start();
                    await(() -> second.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
                    if (second.isDone()) {
                        assertThat(second.get())
                                .as("only a stall lets it give up waiting")
                                .isGreaterThanOrEqualTo(TenantTables.H2_WAIT_NANOS);
                    }
                }
                return result;
            }));
            second.get(5, TimeUnit.MINUTES);
            assertThat(JdbcGuard.of("orders").highest(keepsDatabase)).isZero();
        }
    }
}
