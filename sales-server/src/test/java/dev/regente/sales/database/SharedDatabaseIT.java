package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.kernel.Value;
import dev.regente.kit.FaultProxy;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.http.PostgresFixture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The shared database on a real PostgreSQL. */
class SharedDatabaseIT {
    private static final Value.Bytes SEED = CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash"));

    @BeforeAll
    static void start() {
        PostgresFixture.start();
    }

    @Test
    void sampleDataGivesExpectedTotals() throws Exception {
        try (SharedDatabase database = PostgresFixture.database()) {
            database.registerToken(3);
            assertThat(database.apply(3, List.of(SEED)).get(0)).isEqualTo(new Decision.Seeded(9));
            assertThat(database.appliedIndex()).isEqualTo(1);
            assertThat(database.<SalesView.Total>read(view -> view.sumAllSales(Period.ALWAYS)))
                    .isEqualTo(new SalesView.Total(9, 167_000));
            assertThat(database.<List<SalesView.RankingRow>>read(view -> view.rankChains(Period.ALWAYS)))
                    .extracting(ranked -> ranked.total().cents())
                    .containsExactly(68_000L, 55_000L, 44_000L);
        }
    }

    @Test
    void oldCoordinatorCannotWriteAfterNewOneSealsToken() throws Exception {
        try (SharedDatabase database = PostgresFixture.database()) {
            database.registerToken(3);
            database.registerToken(4);
            assertThatThrownBy(() -> database.apply(3, List.of(SEED)))
                    .isInstanceOfSatisfying(SharedDatabase.WriteFailedException.class, failure -> {
                        assertThat(failure.isCertainlyNotCommitted()).isTrue();
                        assertThat(failure.isStaleToken()).isTrue();
                    });
            assertThat(database.<Boolean>read(SalesView::isEmpty)).isTrue();
            assertThatThrownBy(() -> database.registerToken(3)).isInstanceOf(SharedDatabase.WriteFailedException.class);
        }
    }

    @Test
    void unreachableDatabaseIsReportedInOneLineWithoutPassword() throws Exception {
        try (RefusingDatabase database = new RefusingDatabase()) {
            assertThatThrownBy(() -> SharedDatabase.open(database.url("user=u&password=geheim"), "c"))
                    .isInstanceOf(DatabaseException.class)
                    .hasMessageStartingWith("cannot connect to the database of --store")
                    .satisfies(e -> assertThat(e.getMessage().lines()).hasSize(1))
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("geheim"));
        }
    }

    private static int socketTimeoutMillis(String url) throws SQLException {
        try (HikariDataSource pool = new HikariDataSource(SharedDatabasePools.createPoolSettings(url));
                Connection connection = pool.getConnection()) {
            return connection.getNetworkTimeout();
        }
    }

    /** Without a timeout, the writer would wait 15 minutes for a database whose machine is down. */
    @Test
    void socketTimeoutHasDefaultAndCanBeSetInUrl() throws Exception {
        assertThat(socketTimeoutMillis(PostgresFixture.url())).isEqualTo(30_000);
        assertThat(socketTimeoutMillis(PostgresFixture.url() + "&socketTimeout=7"))
                .isEqualTo(7_000);
    }

    @Test
    void voidedSalesAreFoundByTheirLogEntry() throws Exception {
        try (SharedDatabase database = PostgresFixture.database()) {
            database.registerToken(3);
            database.apply(3, List.of(SEED));
            Sale sale = database.read(
                    view -> view.listSalesRecordedAfter(0, 1).get(0).sale());
            Sale.Voiding by = new Sale.Voiding(new Cpf("56789012345"), "typed twice", 7);
            database.apply(3, List.of(CommandCodec.encode(new Command.VoidSale(sale.id(), by))));
            assertThat(database.<List<SalesView.VoidedSale>>read(view -> view.listSalesVoidedAfter(1, 10)))
                    .containsExactly(new SalesView.VoidedSale(sale.withVoiding(by), 2));
            assertThat(database.<List<SalesView.VoidedSale>>read(view -> view.listSalesVoidedAfter(2, 10)))
                    .isEmpty();
        }
    }

    private static void awaitSession(String url, String condition) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (true) {
                try (ResultSet row =
                        statement.executeQuery("SELECT count(*) FROM pg_stat_activity WHERE " + condition)) {
                    if (row.next() && row.getInt(1) > 0) {
                        return;
                    }
                }
                assertThat(System.nanoTime()).as("a session with " + condition).isLessThan(end);
            }
        }
    }

    /** The database still sees its connection as open, and keeps the lock that blocks a newer token. */
    @Test
    void nextCoordinatorDoesNotWaitForTransactionOfVanishedOne() throws Exception {
        String url = PostgresFixture.url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        try (FaultProxy line = FaultProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
                SharedDatabase vanishes =
                        SharedDatabase.open(url.replaceFirst("//[^/]+/", "//127.0.0.1:" + line.port() + "/"), "test");
                SharedDatabase next = SharedDatabase.open(url, "test")) {
            vanishes.registerToken(3);
            CompletableFuture<Throwable> end = new CompletableFuture<>();
            Thread writer = new Thread(
                    () -> end.complete(catchThrowable(() -> vanishes.apply(3, List.of(SEED)))), "vanishing-writer");
            // The lock holds the writer inside its transaction until the line is cut.
            try (Connection other = DriverManager.getConnection(url);
                    Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("SELECT 1 FROM regente_fencing FOR UPDATE");
                writer.start();
                awaitSession(url, "wait_event_type = 'Lock'");
                line.toCaller().cut();
                other.rollback();
            }
            awaitSession(url, "state = 'idle in transaction'");

            next.registerToken(4);
            assertThat(next.apply(4, List.of(SEED)).get(0)).isEqualTo(new Decision.Seeded(9));

            vanishes.abortWrite();
            assertThat(end.get(5, TimeUnit.MINUTES))
                    .isInstanceOfSatisfying(
                            SharedDatabase.WriteFailedException.class,
                            failure -> assertThat(failure.isCertainlyNotCommitted())
                                    .isTrue());
        }
    }

    /** Otherwise each attempt would leave a session behind, until the server accepts no more. */
    @Test
    void statementThatWaitsForLockIsEndedOnTheServer() throws Exception {
        String url = PostgresFixture.url();
        SharedDatabase.open(url, "test").close();
        try (SharedDatabase database = SharedDatabase.open(url + "&socketTimeout=6", "test");
                Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT 1 FROM regente_fencing FOR UPDATE");
            assertThatThrownBy(() -> database.registerToken(3)).isInstanceOf(SharedDatabase.WriteFailedException.class);
            String blocked = "SELECT 1 FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))";
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (statement.executeQuery(blocked).next()) {
                assertThat(System.nanoTime()).as("no session waits").isLessThan(end);
            }
        }
    }

    /** As after a failover: the open connections only read, and new ones write. */
    @Test
    void connectionsToDemotedServerAreReplaced() throws Exception {
        String url = PostgresFixture.url();
        SharedDatabase.open(url, "test").close();
        try (Connection admin = DriverManager.getConnection(url);
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE ROLE demoted LOGIN SUPERUSER");
            statement.execute("ALTER ROLE demoted SET default_transaction_read_only = on");
            try (SharedDatabase database = SharedDatabase.open(url.replace("user=postgres", "user=demoted"), "test")) {
                assertThatThrownBy(() -> database.registerToken(3))
                        .isInstanceOf(SharedDatabase.WriteFailedException.class);
                assertThat(database.probeForWriteProblem()).isPresent();
                statement.execute("ALTER ROLE demoted RESET default_transaction_read_only");
                long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
                while (database.probeForWriteProblem().isPresent()
                        || catchThrowable(() -> database.registerToken(3)) != null) {
                    assertThat(System.nanoTime()).as("it writes again").isLessThan(end);
                }
                assertThat(database.apply(3, List.of(SEED)).get(0)).isEqualTo(new Decision.Seeded(9));
            }
        }
    }

    @Test
    void readOnlyDatabaseIsReportedAsTrouble() throws Exception {
        String url = PostgresFixture.url();
        try (SharedDatabase database = SharedDatabase.open(url, "test")) {
            assertThat(database.probeForWriteProblem()).isEmpty();
        }
        String readOnly = url + "&options=-c%20default_transaction_read_only=on";
        try (SharedDatabase standby = SharedDatabase.open(readOnly, "test")) {
            assertThat(standby.probeForWriteProblem())
                    .hasValueSatisfying(why -> assertThat(why).contains("read-only"));
        }
    }

    @Test
    void indexThatEarlierReleasesLackIsAddedIfThatIsAllowed() throws Exception {
        String url = PostgresFixture.url();
        SharedDatabase.open(url, "test").close();
        try (StatementRunner owner = new StatementRunner(DriverManager.getConnection(url))) {
            owner.executeUpdate("DROP INDEX sales_voided");
            String schema = owner.queryFirst("SELECT current_schema()", row -> row.getString(1))
                    .orElseThrow();
            owner.executeUpdate("CREATE ROLE no_owner; GRANT USAGE ON SCHEMA " + schema
                    + " TO no_owner; GRANT ALL ON ALL TABLES IN SCHEMA " + schema + " TO no_owner");
            for (String options : List.of("&options=-c%20role=no_owner", "")) {
                SharedDatabase.open(url + options, "test").close();
                assertThat(owner.hasRows("SELECT 1 WHERE to_regclass('sales_voided') IS NOT NULL"))
                        .isEqualTo(options.isEmpty());
            }
        }
    }
}
