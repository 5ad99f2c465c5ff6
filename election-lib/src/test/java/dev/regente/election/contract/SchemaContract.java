package dev.regente.election.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables are found once, and stay the same tables. */
abstract class SchemaContract {
    private static final Slot SLOT = new Slot(Instant.EPOCH, 1, true);

    private final Supplier<Database> databases;
    private final JdbcGuard guard = JdbcGuard.of("orders");
    private Database database;

    SchemaContract(Supplier<Database> databases) {
        this.databases = databases;
    }

    @BeforeEach
    void createSchema() throws SQLException {
        database = databases.get();
        database.execute("CREATE SCHEMA " + Database.TENANT);
    }

    private static void startAndClose(JdbcRegister register) throws Exception {
        try (Election election =
                Election.builder("orders").register(register.withoutPort()).build()) {
            election.start();
        }
    }

    @Test
    void schemaThatTheApplicationLeavesOnConnectionsIsIgnored() throws Exception {
        try (Connection only = database.connect()) {
            DataSource pool = Database.sharing(only);
            guard.prepare(pool);
            guard.seal(pool, 50);
            database.switchToTenant(only);

            JdbcGuard.of("orders").prepare(pool);
            assertThatThrownBy(() -> guard.seal(pool, 7)).isInstanceOf(StaleTokenException.class);
            // also tables that are first used now
            SlotStore.inDatabase(pool).replace("job", null, SLOT);
            Candidate candidate = new Candidate(pool);
            candidate.change(candidate.read(), candidate.row(1, 1));
        }
        assertThat(database.tenantTables()).isZero();
        assertThat(database.number("SELECT token FROM regente_slots")).isEqualTo(1);
        assertThat(database.number("SELECT term FROM regente_elections")).isEqualTo(1);
    }

    /** Another instance creates the table just before this one's first, second, ... query for it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void tableThatAppearsDuringTheLookUpIsTiedToItsSchema(int query) throws Exception {
        AtomicInteger queries = new AtomicInteger();
        try (Connection only = database.connect()) {
            DataSource pool = JdbcCall.intercept(Database.sharing(only), call -> {
                if (call.hasName("prepareStatement")
                        && call.sql().contains("regente_fencing")
                        && queries.incrementAndGet() == query) {
                    database.execute(guard.tableDefinition());
                }
                return call.proceed();
            });
            guard.prepare(pool);
            assertThat(queries).hasValueGreaterThanOrEqualTo(query);
            database.switchToTenant(only);
            guard.seal(pool, 50);
        }
        assertThat(database.number("SELECT token FROM regente_fencing")).isEqualTo(50);
    }

    @Test
    void admitFollowsItsCallersConnectionUnlessTheSchemaIsSet() throws Exception {
        database.sealedGuard(50);
        JdbcGuard ofTenant = guard.inSchema(Database.TENANT);
        ofTenant.prepare(database.pool);
        try (Connection connection = database.connect()) {
            assertThat(guard.highest(connection)).isEqualTo(50);
            assertThat(ofTenant.highest(connection)).isZero();
            database.switchToTenant(connection);
            connection.setAutoCommit(false);
            guard.admit(connection, 7);
            connection.commit();
        }
        assertThatThrownBy(() -> ofTenant.seal(database.pool, 6)).hasMessageContaining("has seen 7");
    }

    @Test
    void guardUsesTheTableOfEachUrlToWhichItIsRouted() throws Exception {
        AtomicReference<DataSource> target = new AtomicReference<>();
        DataSource routing =
                mock(DataSource.class, call -> delegatesTo(target.get()).answer(call));
        long token = 50;
        for (DataSource tenant : List.of(database.pool, database.tenantPool())) {
            target.set(tenant);
            guard.prepare(routing);
            guard.seal(routing, token);
            token = 7;
        }
        target.set(database.pool);
        assertThatThrownBy(() -> guard.seal(routing, 7)).hasMessageContaining("has seen 50");
        assertThat(database.number("SELECT token FROM " + Database.TENANT + ".regente_fencing"))
                .isEqualTo(7);
    }

    @Test
    void guardWithSchemaPerTenantKeepsTheirTokensApart() throws Exception {
        JdbcGuard perTenant = guard.schemaPerTenant();
        try (Connection only = database.connect()) {
            DataSource pool = Database.sharing(only);
            perTenant.prepare(pool);
            perTenant.seal(pool, 50);
            database.switchToTenant(only);
            perTenant.prepare(pool);
            perTenant.seal(pool, 7);
            assertThatThrownBy(() -> perTenant.seal(pool, 6)).hasMessageContaining("has seen 7");
        }
        assertThat(database.number("SELECT token FROM regente_fencing")).isEqualTo(50);
        assertThat(database.number("SELECT token FROM " + Database.TENANT + ".regente_fencing"))
                .isEqualTo(7);
    }

    @Test
    void vanishedTablesAreNamedAndNotCreatedAgain() throws Exception {
        database.sealedGuard(50);
        JdbcSlots slots = SlotStore.inDatabase(database.pool);
        slots.read("job");
        Candidate candidate = new Candidate(database.pool);
        database.dropTables();
        assertVanished("regente_fencing", () -> guard.prepare(database.pool));
        assertVanished("regente_fencing", () -> guard.seal(database.pool, 7));
        assertVanished(
                "regente_slots", () -> SlotStore.inDatabase(database.pool).read("job"));
        assertVanished("regente_slots", () -> slots.replace("job", null, SLOT));
        assertVanished("regente_elections", () -> candidate.change(LeaseRow.FIRST, candidate.row(1, 1)));
        assertVanished("regente_candidates", () -> candidate.membership.renew(() -> null, () -> {}));
        assertVanished("regente_candidates", () -> new Candidate(database.pool));
    }

    private static void assertVanished(String table, ThrowingCallable use) {
        assertThatThrownBy(use).hasMessageContaining(table + " has vanished");
    }

    @Test
    void tablesOfMigrationAreUsedInTheirSchemaAndNamedOutsideIt() throws Exception {
        JdbcRegister register = JdbcRegister.of(database.pool).neverCreateTables();
        JdbcSlots slots = SlotStore.inDatabase(database.pool).neverCreateTables();
        JdbcGuard strict = guard.neverCreateTables();
        for (String definition : register.inSchema(Database.TENANT).tableDefinitions()) {
            database.execute(definition);
        }
        database.execute(guard.inSchema(Database.TENANT).tableDefinition());

        for (ThrowingCallable use : List.<ThrowingCallable>of(
                () -> startAndClose(register), () -> slots.read("job"), () -> strict.prepare(database.pool))) {
            assertThatThrownBy(use).hasMessageContaining("does not exist").hasMessageContaining(database.tenant());
        }

        startAndClose(register.inSchema(Database.TENANT));
        strict.inSchema(Database.TENANT).prepare(database.pool);
        assertThat(slots.inSchema(Database.TENANT).replace("job", null, SLOT)).isTrue();
        assertThat(slots.orInSchema(database.tenant()).read("job")).contains(SLOT);
        startAndClose(register.orInSchema(database.tenant()));
    }

    /** Otherwise an upgrade would move to other tables than those of the instances that still run. */
    @Test
    void schemaOfTheConnectionComesBeforeAnAlternative() throws Exception {
        JdbcSlots slots = SlotStore.inDatabase(database.pool);
        slots.replace("job", null, SLOT);
        slots.inSchema(Database.TENANT).read("job");
        DataSource restarted = database.newPool(config -> {});
        assertThat(SlotStore.inDatabase(restarted).orInSchema(database.tenant()).read("job"))
                .contains(SLOT);
    }
}
