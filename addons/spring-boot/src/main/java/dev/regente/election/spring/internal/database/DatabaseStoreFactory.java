package dev.regente.election.spring.internal.database;

import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.ElectionProperties;
import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.config.SettingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.env.Environment;

/**
 * Creates the lease store, the store for {@linkplain Schedule slots} and the fencing guards on the application's
 * database, as properties such as {@code regente.schema} configure them. The slot store and the guards also work when
 * the starter does not create the election.
 */
public record DatabaseStoreFactory(NodeSettings settings, ApplicationDatabase database) {
    /** The properties that name the application's schema. Its migrations may have created Regente's tables there. */
    private static final List<String> APPLICATION_SCHEMAS =
            List.of("spring.flyway.default-schema", "spring.flyway.schemas", "spring.liquibase.default-schema");

    private static final String HIBERNATE_SCHEMA = "spring.jpa.properties.hibernate.default_schema";
    /**
     * The key of the test rows that are written to check that Regente's dedicated connections reach the same tables as
     * the application's pool.
     */
    private static final String CHECK_KEY = "regente-connection-check";

    public DatabaseStoreFactory(Environment environment, ApplicationDatabase database) {
        this(new NodeSettings(environment), database);
    }

    /**
     * Creates the lease store. It has three connections: one for the application's election, one for job groups, and a
     * spare for when one of them hangs.
     */
    public JdbcRegister createLeaseStore(ElectionProperties properties) {
        DedicatedConnections connections = database.getOrCreateConnections("elections", 3, (dedicated, random) -> {
            LeaseStore.Session session =
                    createLeaseStore(dedicated.dataSource(), properties).open(CHECK_KEY);
            Candidate row = new Candidate((int) (random % Integer.MAX_VALUE) + 1, random, null, 0, "-", "-");
            Candidate renewed = new Candidate(row.number(), random, null, 1, "-", "-");
            try {
                return session.join(row) && dedicated.callOnDedicated(() -> session.renew(renewed));
            } finally {
                session.leave(row);
                session.leave(renewed);
            }
        });
        return createLeaseStore(connections.dataSource(), properties);
    }

    private JdbcRegister createLeaseStore(DataSource connections, ElectionProperties properties) {
        JdbcRegister leaseStore = JdbcRegister.of(connections);
        leaseStore = readSchema().map(leaseStore::inSchema).orElse(leaseStore);
        for (String schema : readApplicationSchemas()) {
            leaseStore = leaseStore.orInSchema(schema);
        }
        leaseStore = shouldCreateTables() ? leaseStore : leaseStore.neverCreateTables();
        leaseStore = properties.openPort() ? leaseStore : leaseStore.withoutPort();
        String address = properties.reachableAt();
        return address == null || address.isBlank() ? leaseStore : leaseStore.reachableAt(address);
    }

    /**
     * Fails startup if the library refuses the pool's H2 or HSQLDB, on which no job could ever run. Other databases are
     * not asked, because an application with peers may start while its database is down.
     */
    public static void refuseUnsafeEmbeddedDatabase(DataSource application) {
        if (DedicatedConnections.HAS_HIKARI
                && HikariPoolCopy.readUrl(application).matches("jdbc:(hsqldb:|h2:(?!mem:)).*")) {
            try {
                SlotStore.inDatabase(application).neverCreateTables().read(CHECK_KEY);
            } catch (SQLFeatureNotSupportedException e) {
                throw new SettingException(
                        "the database cannot record the runs of jobs", String.valueOf(e.getMessage()));
            } catch (SQLException e) {
                // The table may not exist yet. The jobs report any other failure.
            }
        }
    }

    /** Creates the store for slots. Its statements run outside the application's transactions. */
    public JdbcSlots createSlotStore() {
        DedicatedConnections connections = database.getOrCreateConnections("jobs", 3, (dedicated, random) -> {
            JdbcSlots slots = createSlotStore(dedicated.dataSource());
            Slot row = new Slot(Instant.EPOCH, random, false);
            return slots.replace(CHECK_KEY, slots.read(CHECK_KEY).orElse(null), row)
                    && dedicated.callOnDedicated(
                            () -> slots.replace(CHECK_KEY, row, new Slot(Instant.EPOCH, random, true)));
        });
        return createSlotStore(connections.dataSource());
    }

    private JdbcSlots createSlotStore(DataSource connections) {
        JdbcSlots slots = SlotStore.inDatabase(connections);
        slots = readSchema().map(slots::inSchema).orElse(slots);
        for (String schema : readApplicationSchemas()) {
            slots = slots.orInSchema(schema);
        }
        slots = shouldCreateTables() ? slots : slots.neverCreateTables();
        return settings.usesDatabase() ? slots.inCluster(settings.clusterName()) : slots;
    }

    public JdbcGuard createGuard(String resource) {
        JdbcGuard guard = readSchema().map(JdbcGuard.of(resource)::inSchema).orElse(JdbcGuard.of(resource));
        return shouldCreateTables() ? guard : guard.neverCreateTables();
    }

    /**
     * Returns the dedicated connection on which a new leader stores its fencing token in the guard's table, before the
     * token is first used. A separate connection is needed because the caller is in a transaction, and so already holds
     * a connection of the application's pool.
     */
    public DedicatedConnections getOrCreateFencingConnections() {
        return database.getOrCreateConnections("fences", 1, (dedicated, random) -> {
            JdbcGuard guard = createGuard(CHECK_KEY);
            guard.prepare(dedicated.dataSource());
            // The test token must exceed the stored one, because the guard accepts only larger tokens.
            long token = readHighestToken(guard, dedicated.dataSource()) + 1 + random % Integer.MAX_VALUE;
            guard.seal(dedicated.dataSource(), token, readFenceTimeout());
            return dedicated.callOnDedicated(() -> readHighestToken(guard, dedicated.dataSource()) == token);
        });
    }

    private static long readHighestToken(JdbcGuard guard, DataSource connections) throws SQLException {
        try (Connection connection = connections.getConnection()) {
            return guard.highest(connection);
        }
    }

    public Duration readFenceTimeout() {
        return settings.read("regente.fence-timeout", Duration.class).orElse(Duration.ofSeconds(5));
    }

    private Optional<String> readSchema() {
        return settings.read("regente.schema", String.class).filter(name -> !name.isBlank());
    }

    private boolean shouldCreateTables() {
        return settings.read("regente.create-tables", Boolean.class).orElse(true);
    }

    /**
     * Returns the schemas that the application has configured for Flyway, Liquibase and Hibernate. If a property lists
     * several schemas, only the first counts, because Flyway creates tables in that schema.
     */
    private List<String> readApplicationSchemas() {
        Stream<String> migrated = APPLICATION_SCHEMAS.stream()
                .flatMap(property -> settings.readList(property).stream().limit(1));
        return Stream.concat(migrated, Stream.of(settings.environment().getProperty(HIBERNATE_SCHEMA, "")))
                .filter(name -> !name.isBlank())
                .distinct()
                .toList();
    }
}
