package dev.regente.election;

import java.time.Duration;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** A candidate of a database that uses only the API of the previous release. It supplies its explanation and the names that it knows. */
public final class ReleasedCandidate implements AutoCloseable, Supplier<String> {
    private final Election election;

    public ReleasedCandidate(DataSource database) throws ElectionStartException {
        election = Election.builder("orders")
                .register(JdbcRegister.of(database).neverCreateTables())
                .instanceName("orders-1")
                .bind("127.0.0.1:0")
                .lease(Duration.ofMinutes(10))
                .build()
                .start();
    }

    @Override
    public String get() {
        return election.explain() + " " + election.instanceNames();
    }

    @Override
    public void close() {
        election.close();
    }
}
