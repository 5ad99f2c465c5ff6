package dev.regente.election.spring;

import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.env.Environment;

/** Applies the properties of the tables to the election, and to slots and guards, which exist without an election of the starter too. */
record DatabaseSettings(NodeSettings settings, ApplicationDatabase database) {
    /** Where an application names the schema of its own tables, and so of those that its migrations create for Regente. */
    private static final List<String> APPLICATION_SCHEMAS =
            List.of("spring.flyway.default-schema", "spring.flyway.schemas", "spring.liquibase.default-schema");

    private static final String HIBERNATE_SCHEMA = "spring.jpa.properties.hibernate.default_schema";
    /** Names the rows with which own connections are checked. */
    private static final String CHECK = "regente-connection-check";

    DatabaseSettings(Environment environment, ApplicationDatabase database) {
        this(new NodeSettings(environment), database);
    }

    /** Returns the lease store. The application's election and those of its job groups use one connection each, and one more beside a silent one. */
    JdbcRegister register(ElectionProperties properties) {
        OwnConnections connections = database.connections("elections", 3, (own, random) -> {
            LeaseStore.Session session = register(own.dataSource(), properties).open(CHECK);
            Candidate row = new Candidate((int) (random % Integer.MAX_VALUE) + 1, random, null, 0, "-", "-");
            Candidate renewed = new Candidate(row.number(), random, null, 1, "-", "-");
            try {
                return session.join(row) && own.onOwn(() -> session.renew(renewed));
            } finally {
                session.leave(row);
                session.leave(renewed);
            }
        });
        return register(connections.dataSource(), properties);
    }

    private JdbcRegister register(DataSource connections, ElectionProperties properties) {
        JdbcRegister register = JdbcRegister.of(connections);
        register = schema().map(register::inSchema).orElse(register);
        for (String schema : applicationSchemas()) {
            register = register.orInSchema(schema);
        }
        register = createsTables() ? register : register.neverCreateTables();
        register = properties.openPort() ? register : register.withoutPort();
        String address = properties.reachableAt();
        return address == null || address.isBlank() ? register : register.reachableAt(address);
    }

    /** Returns the store of slots, whose statements belong to no transaction of the application. */
    JdbcSlots slots() {
        OwnConnections connections = database.connections("jobs", 3, (own, random) -> {
            JdbcSlots slots = slots(own.dataSource());
            Slot row = new Slot(Instant.EPOCH, random, false);
            return slots.replace(CHECK, slots.read(CHECK).orElse(null), row)
                    && own.onOwn(() -> slots.replace(CHECK, row, new Slot(Instant.EPOCH, random, true)));
        });
        return slots(connections.dataSource());
    }

    private JdbcSlots slots(DataSource connections) {
        JdbcSlots slots = SlotStore.inDatabase(connections);
        slots = schema().map(slots::inSchema).orElse(slots);
        for (String schema : applicationSchemas()) {
            slots = slots.orInSchema(schema);
        }
        slots = createsTables() ? slots : slots.neverCreateTables();
        return settings.usesDatabase() ? slots.inCluster(settings.cluster()) : slots;
    }

    JdbcGuard guard(String resource) {
        JdbcGuard guard = schema().map(JdbcGuard.of(resource)::inSchema).orElse(JdbcGuard.of(resource));
        return createsTables() ? guard : guard.neverCreateTables();
    }

    /** Returns the connection for seals, whose callers already hold one of the pool. */
    OwnConnections sealConnections() {
        return database.connections("fences", 1, (own, random) -> {
            JdbcGuard guard = guard(CHECK);
            guard.prepare(own.dataSource());
            // a token can only grow
            long token = highest(guard, own.dataSource()) + 1 + random % Integer.MAX_VALUE;
            guard.seal(own.dataSource(), token, fenceTimeout());
            return own.onOwn(() -> highest(guard, own.dataSource()) == token);
        });
    }

    private static long highest(JdbcGuard guard, DataSource connections) throws SQLException {
        try (Connection connection = connections.getConnection()) {
            return guard.highest(connection);
        }
    }

    Duration fenceTimeout() {
        return settings.read("regente.fence-timeout", Duration.class).orElse(Duration.ofSeconds(5));
    }

    private Optional<String> schema() {
        return settings.read("regente.schema", String.class).filter(name -> !name.isBlank());
    }

    private boolean createsTables() {
        return settings.read("regente.create-tables", Boolean.class).orElse(true);
    }

    /** Of a list only the first counts: Flyway migrates that one. */
    private List<String> applicationSchemas() {
        Stream<String> migrated = APPLICATION_SCHEMAS.stream()
                .flatMap(property -> settings.list(property).stream().limit(1));
        return Stream.concat(migrated, Stream.of(settings.environment().getProperty(HIBERNATE_SCHEMA, "")))
                .filter(name -> !name.isBlank())
                .distinct()
                .toList();
    }
}
