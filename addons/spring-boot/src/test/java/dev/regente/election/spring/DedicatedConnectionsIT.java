package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.JdbcRegister;
import dev.regente.election.spring.internal.database.DedicatedConnections;
import dev.regente.election.spring.internal.database.HikariPoolCopy;
import dev.regente.election.spring.internal.database.TenantFreeConnector;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests the starter's dedicated connections, and the cases in which it must use the application's pool instead. */
class DedicatedConnectionsIT {
    private final String url = newDatabase();

    static String newDatabase() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    }

    static JdbcTemplate jdbc(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    /** A pool of one connection. */
    static class Pool {
        @Bean
        HikariDataSource pool(Environment environment) throws SQLException {
            WatchedDatabase driver = new WatchedDatabase(environment.getRequiredProperty("url"));
            HikariDataSource pool = new HikariDataSource();
            pool.setDataSource(driver);
            pool.setMaximumPoolSize(1);
            pool.setConnectionTimeout(300_000);
            pool.getConnection().close();
            // further connections, and so all of a copy, lead there
            driver.setUrl(environment.getProperty("later-url", driver.getUrl()));
            return pool;
        }
    }

    @EnableScheduling
    static class LongJob {
        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch end = new CountDownLatch(1);

        @Scheduled(fixedRate = 100)
        @LeaderOnly(group = "mail", silenceLimit = "600ms")
        public void run() throws InterruptedException {
            begun.countDown();
            end.await();
        }

        CountDownLatch begun() {
            return begun;
        }

        CountDownLatch end() {
            return end;
        }
    }

    /** Both elections renew, and the job's heartbeats go on, each on their own connections. */
    static void assertOutlastsEmptyPool(String url) throws Exception {
        try (Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(Pool.class, LongJob.class, Instances.ReadyAtOnce.class),
                    "url=" + url,
                    "regente.lease=1s");
            HikariDataSource pool = context.getBean(HikariDataSource.class);
            LongJob job = context.getBean(LongJob.class);
            job.begun().await();
            Map<Connection, Set<String>> tables = new ConcurrentHashMap<>();
            ((WatchedDatabase) pool.getDataSource()).listener = (connection, sql) ->
                    List.of("regente_elections", "regente_slots").stream()
                            .filter(sql::contains)
                            .forEach(tables.computeIfAbsent(connection, any -> ConcurrentHashMap.newKeySet())::add);
            try (Connection only = pool.getConnection()) {
                // an own connection that is slow to open falls back to the empty pool, and must get another attempt
                pool.getHikariConfigMXBean().setConnectionTimeout(1000);
                for (String query : List.of(
                        "SELECT SUM(row_version) FROM regente_elections WHERE cluster_name = 'orders'",
                        "SELECT SUM(row_version) FROM regente_elections WHERE cluster_name = 'orders-job-groups'",
                        "SELECT SUM(token) FROM regente_slots WHERE job LIKE '%running%'")) {
                    Set<String> values = ConcurrentHashMap.newKeySet();
                    await(query, () -> values.add(jdbc(url).queryForObject(query, String.class)) && values.size() > 2);
                }
                assertThat(only.isClosed()).isFalse();
                assertThat(tables.values())
                        .contains(Set.of("regente_elections"), Set.of("regente_slots"))
                        .allMatch(used -> used.size() < 2);
            } finally {
                job.end().countDown();
            }
        }
    }

    @EnableScheduling
    static class ShortJob {
        final CountDownLatch runs = new CountDownLatch(3);

        @Scheduled(fixedRate = 100)
        @LeaderOnly(catchUp = 10_000) // a dropped run would be a warning
        public void run() {
            runs.countDown();
        }

        CountDownLatch runs() {
            return runs;
        }
    }

    /** Returns the warnings of an instance that has run its job. */
    private String run(String... properties) throws Exception {
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            instances
                    .start("a", List.of(Pool.class, ShortJob.class, Instances.ReadyAtOnce.class), properties)
                    .getBean(ShortJob.class)
                    .runs()
                    .await();
            return log.text();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondSetOfTablesIsNeitherCreatedNorUsed(boolean exists) throws Exception {
        String other = newDatabase();
        if (exists) {
            JdbcRegister.of(new DriverManagerDataSource(other))
                    .tableDefinitions()
                    .forEach(jdbc(other)::execute);
        }
        assertThat(run("url=" + url, "later-url=" + other))
                .contains("elections use the application's", "jobs use the application's");
        assertThat(jdbc(other)
                        .queryForList(
                                "SELECT row_count_estimate FROM information_schema.tables WHERE table_name LIKE 'REGENTE%'",
                                Long.class))
                .isEqualTo(exists ? List.of(0L, 0L, 0L) : List.of());
    }

    /** A connection to the later URL would fail, with a warning. */
    @Test
    void propertySwitchesThemOff() throws Exception {
        assertThat(run("url=" + url, "later-url=jdbc:none", "regente.own-connections=false"))
                .isEmpty();
        assertThat(run("url=" + url, "later-url=jdbc:none")).contains("regente.own-connections=false");
    }

    @Test
    void theyEndWithTheApplication() throws Exception {
        assertThat(run("url=" + url)).isEmpty();
        await(() -> jdbc(url).queryForObject("SELECT COUNT(*) FROM information_schema.sessions", Integer.class) == 1);
    }

    private HikariDataSource poolOf(String user) {
        jdbc(url).execute("CREATE USER " + user + " PASSWORD 'first' ADMIN");
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setPassword("first");
        pool.setMaximumPoolSize(1);
        return pool;
    }

    @Test
    void openConnectionsOfAFormerUserAreReplacedAtOnce() throws Exception {
        try (HikariDataSource pool = poolOf("alice");
                HikariPoolCopy copy = HikariPoolCopy.of(pool, "jobs", 1)) {
            pool.getConnection().close();
            copy.borrow().close();
            jdbc(url).execute("CREATE USER bob PASSWORD 'first' ADMIN");
            pool.getHikariConfigMXBean().setUsername("bob");
            assertThat(userOf(copy)).isEqualTo("BOB");
        }
    }

    /** A new connection may take longer than one attempt waits for it. */
    private static String userOf(HikariPoolCopy copy) {
        List<String> users = new ArrayList<>();
        await(() -> {
            try (Connection connection = copy.borrow()) {
                return users.add(connection.getMetaData().getUserName());
            } catch (SQLTransientConnectionException e) {
                return false;
            }
        });
        return users.get(0);
    }

    @Test
    void theyDoNotInheritSerializable() throws Exception {
        try (HikariDataSource pool = poolOf("alice")) {
            pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            try (HikariPoolCopy copy = HikariPoolCopy.of(pool, "jobs", 1);
                    Connection connection = copy.borrow()) {
                assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
            }
        }
    }

    @Test
    void newConnectionsHaveTheRotatedCredentialsAndLeaveTheLoginTimeout() throws Exception {
        try (HikariDataSource pool = poolOf("alice");
                Connection only = pool.getConnection();
                HikariPoolCopy copy = HikariPoolCopy.of(pool, "jobs", 1)) {
            int loginTimeout = DriverManager.getLoginTimeout();
            copy.borrow().close();
            jdbc(url).execute("CREATE USER bob PASSWORD 'second' ADMIN");
            pool.getHikariConfigMXBean().setUsername("bob");
            pool.getHikariConfigMXBean().setPassword("second");
            copy.getHikariPoolMXBean().softEvictConnections();
            try (Connection next = copy.getConnection()) {
                assertThat(next.getMetaData().getUserName()).isEqualTo("BOB");
            }
            assertThat(only.getMetaData().getUserName()).isEqualTo("ALICE");
            assertThat(DriverManager.getLoginTimeout()).isEqualTo(loginTimeout);
        }
    }

    /** As after a refresh of the bean, which may now lead to another database. */
    @Test
    void replacedPoolIsFollowed() throws Exception {
        try (HikariDataSource second = poolOf("bob")) {
            HikariDataSource first = poolOf("alice");
            var bean = new DelegatingDataSource(first);
            try (DedicatedConnections own = new DedicatedConnections(
                    bean, "jobs", 1, (it, random) -> it.callOnDedicated(() -> user(it).equals("ALICE")))) {
                own.openOnce();
                assertThat(user(own)).isEqualTo("ALICE");
                bean.setTargetDataSource(second);
                first.close();
                assertThat(user(own)).isEqualTo("BOB");
            }
        }
    }

    private static String user(DedicatedConnections connections) throws SQLException {
        try (Connection connection = connections.dataSource().getConnection()) {
            return connection.getMetaData().getUserName();
        }
    }

    @Test
    void connectionThatArrivesAfterAnInterruptIsClosed() throws Exception {
        CountDownLatch poolHasOne = new CountDownLatch(1);
        AtomicReference<Connection> late = new AtomicReference<>(DriverManager.getConnection(url));
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> TenantFreeConnector.openOnNewThread(() -> {
                    poolHasOne.await();
                    return late.get();
                }))
                .isInstanceOf(SQLException.class);
        assertThat(Thread.interrupted()).isTrue();
        poolHasOne.countDown();
        await(late.get()::isClosed);
    }

    /** Runs in a class loader of its own, and returns whether it lacks the fence. */
    @ImportAutoConfiguration(FenceAutoConfiguration.class)
    public static class Lean implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            try (Instances instances = new Instances()) {
                var context = instances.start(
                        "a",
                        List.of(Lean.class, Instances.Database.class, ShortJob.class, Instances.ReadyAtOnce.class));
                context.getBean(ShortJob.class).runs().await();
                return context.getBeanNamesForType(TransactionFence.class).length == 0;
            }
        }
    }

    @Test
    void applicationWithoutHikariAndSpringsJdbcRunsJobs() throws Exception {
        List<URL> rest = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(".*(HikariCP|spring-(tx|jdbc|orm|jms))-[0-9.]*jar")) {
                rest.add(Path.of(entry).toUri().toURL());
            }
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader lean = new URLClassLoader(rest.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
                CapturedLog log = new CapturedLog()) {
            Thread.currentThread().setContextClassLoader(lean);
            Callable<?> application = (Callable<?>)
                    lean.loadClass(Lean.class.getName()).getConstructor().newInstance();
            assertThat(application.call()).isEqualTo(true);
            assertThat(log.text()).contains("only the settings of a HikariCP pool can be copied");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
