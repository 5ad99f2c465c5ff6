package dev.regente.election;

import dev.regente.election.jdbc.LeaseTables;
import dev.regente.election.jdbc.TableCache;
import dev.regente.election.jdbc.TableLocation;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A lease store in a relational database: the database confirms the leader, instead of a majority of voters.
 * ("Register" is the API's word for a lease store.) Up to 64 equal instances may share the database. Each election has
 * a row, and the instance that holds the row leads. The candidates also discover each other through the database.
 *
 * <pre>{@code
 * Election.builder("orders").register(JdbcRegister.of(dataSource)).whileLeader(lead -> work(lead)).build().start()
 * }</pre>
 *
 * <p>Immutable. At the first use of the {@code DataSource}, the tables are looked up in the current schema of its
 * connection. Missing tables are created only at that time. The election uses the database on a thread of its own, with
 * one connection. It takes a second one for a statement that has no answer after half a second.
 *
 * <p>A borrowed connection goes back as it came, with its auto-commit mode and its time limits. If the database fails
 * over, and open connections can only read, each is discarded at its first refused write.
 */
public final class JdbcRegister implements LeaseStore {
    private final DataSource database;
    private final TableLocation place;
    private final Settings settings;

    private JdbcRegister(
            DataSource database, TableLocation place, @Nullable String address, boolean hasPort, Duration interval) {
        if (address != null && !hasPort) {
            throw new IllegalArgumentException(
                    "withoutPort() cannot be combined with reachableAt(" + address + "): use only one of them");
        }
        this.database = Objects.requireNonNull(database, "database");
        this.place = place;
        this.settings = new Settings("database", true, hasPort, address, interval);
    }

    /** Creates a lease store in a database that all candidates use. */
    public static JdbcRegister of(DataSource database) {
        return new JdbcRegister(database, TableLocation.DEFAULT, null, true, Settings.INTERVAL);
    }

    /**
     * Sets the address at which other candidates reach this one, if it differs from the address on which this candidate
     * {@linkplain ElectionBuilder#bind listens}: {@code orders-1.example.org:7101}.
     */
    public JdbcRegister reachableAt(String newAddress) {
        return new JdbcRegister(
                database, place, Address.parse(newAddress).toString(), settings.hasPort(), settings.interval());
    }

    /**
     * Returns a lease store whose candidate opens no port and does not connect to other candidates. The candidate then
     * reads the election's row three times per lease duration, and notices a killed leader only when its lease is over.
     * It can transfer the leadership only by stepping down.
     */
    public JdbcRegister withoutPort() {
        return new JdbcRegister(database, place, settings.address(), false, settings.interval());
    }

    /**
     * Returns a lease store whose tables are in the given schema (on MySQL, the given database), regardless of the
     * current schema of a connection.
     *
     * <p>{@code inSchema} reads the name as SQL does without quotes. If your schema needs quotes, make it the schema of
     * the pool's connections.
     */
    public JdbcRegister inSchema(String schema) {
        return withTablePlace(place.inSchema(schema));
    }

    /**
     * Returns a lease store that falls back to the tables in the given schema if the connection's own schema does not
     * contain them. The name must be spelled exactly as in the database.
     *
     * <p>The Spring Boot starter passes the schema property of Flyway, Liquibase or Hibernate.
     */
    public JdbcRegister orInSchema(String schema) {
        return withTablePlace(place.withFallbackSchema(schema));
    }

    /** Returns a lease store that never creates tables. If a table is missing, the election fails to start. */
    public JdbcRegister neverCreateTables() {
        return withTablePlace(place.withoutTableCreation());
    }

    private JdbcRegister withTablePlace(TableLocation newPlace) {
        return new JdbcRegister(database, newPlace, settings.address(), settings.hasPort(), settings.interval());
    }

    /** Returns a lease store whose candidates renew their registration at this interval. For tests. */
    JdbcRegister withInterval(Duration heartbeatInterval) {
        return new JdbcRegister(database, place, settings.address(), settings.hasPort(), heartbeatInterval);
    }

    /**
     * Returns the SQL statements that create the tables of elections and of scheduled jobs. Use them if you create the
     * tables yourself, for example in a migration.
     */
    public List<String> tableDefinitions() {
        List<String> all = new ArrayList<>(LeaseTables.formatDefinitions(place));
        all.add(TableCache.formatSlotsDefinition(place.qualify(TableCache.SLOTS)));
        return List.copyOf(all);
    }

    @Override
    public Session open(String cluster) throws IOException {
        return new LeaseTables(database, place, cluster);
    }

    @Override
    public Settings settings() {
        return settings;
    }

    /** Returns a fixed text, because details of the database could contain a password. */
    @Override
    public String toString() {
        return "a database";
    }
}
