package dev.regente.election.spring;

import dev.regente.election.JdbcRegister;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.core.env.Environment;

/** Applies the properties of the tables to the election and to the slots, which exist without an election of the starter too. */
final class DatabaseSettings {
    /** Where an application names the schema of its own tables, and so of those that its migrations create for Regente. */
    private static final List<String> APPLICATION_SCHEMAS =
            List.of("spring.flyway.default-schema", "spring.flyway.schemas", "spring.liquibase.default-schema");

    private static final String HIBERNATE_SCHEMA = "spring.jpa.properties.hibernate.default_schema";

    private final Environment environment;
    private final NodeSettings settings;

    DatabaseSettings(Environment environment) {
        this.environment = environment;
        this.settings = new NodeSettings(environment);
    }

    JdbcRegister register(DataSource database, ElectionProperties properties) {
        JdbcRegister register = JdbcRegister.of(database);
        register = schema().map(register::inSchema).orElse(register);
        for (String schema : applicationSchemas()) {
            register = register.orInSchema(schema);
        }
        register = createsTables() ? register : register.neverCreateTables();
        register = properties.openPort() ? register : register.withoutPort();
        String address = properties.reachableAt();
        return address == null || address.isBlank() ? register : register.reachableAt(address);
    }

    JdbcSlots slots(DataSource database) {
        JdbcSlots slots = SlotStore.inDatabase(database);
        slots = schema().map(slots::inSchema).orElse(slots);
        for (String schema : applicationSchemas()) {
            slots = slots.orInSchema(schema);
        }
        slots = createsTables() ? slots : slots.neverCreateTables();
        return settings.usesDatabase() ? slots.inCluster(settings.cluster()) : slots;
    }

    private Optional<String> schema() {
        return settings.read("regente.schema", Bindable.of(String.class)).filter(name -> !name.isBlank());
    }

    private boolean createsTables() {
        return settings.read("regente.create-tables", Bindable.of(Boolean.class))
                .orElse(true);
    }

    /** Of a list only the first counts: Flyway migrates that one. */
    private List<String> applicationSchemas() {
        Stream<String> migrated = APPLICATION_SCHEMAS.stream()
                .flatMap(property -> settings.read(property, Bindable.listOf(String.class)).orElse(List.of()).stream()
                        .limit(1));
        return Stream.concat(migrated, Stream.of(environment.getProperty(HIBERNATE_SCHEMA, "")))
                .filter(name -> !name.isBlank())
                .distinct()
                .toList();
    }
}
