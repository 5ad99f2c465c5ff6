package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.jobs.ExclusiveCallRunner;
import dev.regente.support.JdbcCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests that no database error disables the run lock. */
class ExclusiveCallsTest {
    private final DriverManagerDataSource database = new DriverManagerDataSource(DedicatedConnectionsIT.newDatabase());
    private final List<String> runs = new ArrayList<>();
    private String errorState;

    @ParameterizedTest
    @CsvSource({"42501, true", "42501, false", "42S02, true", "42S02, false", "53300, true", "08006, false"})
    void callNeverRunsWithoutItsLock(String state, boolean hasRun) throws Exception {
        SlotStore store = SlotStore.inDatabase(JdbcCall.intercept(database, call -> {
            if (errorState != null && call.sql().contains("regente_slots")) {
                throw new SQLException("refused, for the test", errorState);
            }
            return call.proceed();
        }));
        ExclusiveCallRunner calls = new ExclusiveCallRunner("outbox", JobLock.of("outbox", store));
        if (hasRun) {
            calls.runUnderLock(() -> true, () -> {});
        }

        errorState = state;
        calls.runUnderLock(() -> true, () -> runs.add("during the error"));
        errorState = null;
        JobLock.of("outbox", SlotStore.inDatabase(database))
                .run(() -> true, () -> calls.runUnderLock(() -> true, () -> runs.add("beside another run")));
        calls.runUnderLock(() -> true, () -> runs.add("afterwards"));

        assertThat(runs).containsExactly("afterwards");
    }
}
