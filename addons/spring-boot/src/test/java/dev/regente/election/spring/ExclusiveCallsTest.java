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

/** Tests that no database error disables the run lock permanently. */
class ExclusiveCallsTest {
    private final DriverManagerDataSource database = new DriverManagerDataSource(DedicatedConnectionsIT.newDatabase());
    private final List<String> runs = new ArrayList<>();
    private String errorState;

    /** Only an application that has never reached the table runs without the lock, and only while a table or right is missing. */
    @ParameterizedTest
    @CsvSource({
        "42501, has run, false",
        "42501, has followed, false",
        "42501, has just started, true",
        "42S02, has run, false",
        "53300, has run, false",
        "53300, has just started, false",
        "08006, has followed, false"
    })
    void lockProtectsAgainAfterAnError(String state, String history, boolean runsDuringTheError) throws Exception {
        SlotStore store = SlotStore.inDatabase(JdbcCall.intercept(database, call -> {
            if (errorState != null && call.sql().contains("regente_slots")) {
                throw new SQLException("refused, for the test", errorState);
            }
            return call.proceed();
        }));
        ExclusiveCallRunner calls = new ExclusiveCallRunner("outbox", JobLock.of("outbox", store), store);
        if (history.equals("has run")) {
            calls.runUnderLock(() -> true, () -> {});
        } else if (history.equals("has followed")) {
            calls.lookForTableOnce();
        }

        errorState = state;
        calls.runUnderLock(() -> true, () -> runs.add("during the error"));
        errorState = null;
        JobLock.of("outbox", SlotStore.inDatabase(database))
                .run(() -> true, () -> calls.runUnderLock(() -> true, () -> runs.add("beside another run")));
        calls.runUnderLock(() -> true, () -> runs.add("afterwards"));

        assertThat(runs)
                .isEqualTo(runsDuringTheError ? List.of("during the error", "afterwards") : List.of("afterwards"));
    }
}
