package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.regente.election.kernel.NodeId;
import dev.regente.support.Postgres;
import dev.regente.support.ReleasedLibraries;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Instances with names run beside one of the previous release, as a user who may only read and write rows. */
class ReleasedNamesIT {
    private static DataSource createTablesAndUser(Postgres server) throws Exception {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(server.url());
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            for (String table : JdbcRegister.of(database).tableDefinitions()) {
                statement.execute(table);
            }
            statement.execute("CREATE USER clerk PASSWORD 'clerk'");
            statement.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
            statement.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO clerk");
        }
        database.setUser("clerk");
        database.setPassword("clerk");
        return database;
    }

    private static Election start(JdbcRegister store, String name) throws Exception {
        return Election.builder("orders")
                .register(store.neverCreateTables())
                .instanceName(name)
                .bind("127.0.0.1:0")
                .lease(Duration.ofMinutes(10))
                .build()
                .start();
    }

    @Test
    void bothReleasesKnowTheNamesAndTransferTheLeadershipByThem() throws Exception {
        Class<?> previous = ReleasedLibraries.OF_CHECKOUT.loadPrevious(ReleasedCandidate.class);
        assertThat(previous).isNotEqualTo(ReleasedCandidate.class);
        try (Postgres server = Postgres.start()) {
            DataSource database = createTablesAndUser(server);
            JdbcRegister store = JdbcRegister.of(database);
            try (Election earlier = start(store, "had the number 1")) {
                await(earlier::isLeader);
            }
            try (AutoCloseable old =
                    (AutoCloseable) previous.getConstructor(DataSource.class).newInstance(database)) {
                Supplier<?> explanation = (Supplier<?>) old;
                await(() -> explanation.get().toString().startsWith("leads"), explanation);
                try (Election connected = start(store, "orders-2");
                        Election portless = start(store.withoutPort(), "orders-3")) {
                    Map<NodeId, String> names = new TreeMap<>(
                            Map.of(NodeId.of(1), "orders-1", NodeId.of(2), "orders-2", NodeId.of(3), "orders-3"));
                    await(() -> connected.instanceNames().equals(names)
                            && portless.instanceNames().equals(names));
                    await(() -> explanation.get().toString().endsWith(names.toString()), explanation);
                    await(() -> explanation.get().toString().contains("n2=connected"), explanation);

                    await(() -> portless.explain().toSentence().startsWith("This node follows node 1 [orders-1]"));
                    assertThat(connected.members().list())
                            .extracting(Members.Member::id, Members.Member::name)
                            .containsExactly(tuple(1, "orders-1"), tuple(2, "orders-2"), tuple(3, "orders-3"));

                    connected.members().transfer("orders-2");
                    await(connected::isLeader);
                    connected.members().transfer("orders-1");
                    await(() -> explanation.get().toString().startsWith("leads"), explanation);
                }
            }
        }
    }
}
