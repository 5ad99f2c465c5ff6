package dev.regente.election.spring.internal.database;

import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.config.SettingException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;

/**
 * Finds the application's {@code DataSource}, which is its only one or the {@code @Primary} one, and owns Regente's
 * dedicated connections to that database.
 */
public final class ApplicationDatabase implements AutoCloseable {
    private final ObjectProvider<DataSource> databases;
    private final boolean usesDedicatedConnections;
    private final Map<String, DedicatedConnections> connections = new ConcurrentHashMap<>();

    ApplicationDatabase(ObjectProvider<DataSource> databases, Environment environment) {
        this.databases = databases;
        this.usesDedicatedConnections = new NodeSettings(environment)
                .read("regente.own-connections", Boolean.class)
                .orElse(true);
    }

    /**
     * Returns the application's {@code DataSource}, or null if there is none. Fails startup if there are several and
     * none is {@code @Primary}.
     *
     * @param need the beginning of the error message, such as "job groups need"
     * @param remedy what the user should do about several {@code DataSource}s
     */
    @Nullable
    public DataSource findDataSource(String need, String remedy) {
        try {
            return databases.getIfAvailable();
        } catch (NoUniqueBeanDefinitionException e) {
            // The cause is left out. Spring Boot would print its own message for it, which names neither the feature
            // nor the remedy.
            throw new SettingException(
                    need + " one database, and there are several DataSources: " + e.getBeanNamesFound(), remedy);
        }
    }

    /**
     * Returns the application's {@code DataSource}, or fails startup with a message that names the feature that needs
     * it.
     */
    public DataSource requireDataSource(String feature) {
        DataSource database = findDataSource(feature + " needs", "mark one as @Primary");
        if (database == null) {
            throw new SettingException(
                    feature + " needs a DataSource bean, and there is none",
                    "set spring.datasource.url, and add spring-boot-starter-jdbc and the database's driver");
        }
        return database;
    }

    /** Returns whether the {@code DataSource} is, or wraps, Spring's {@code AbstractRoutingDataSource}. */
    public static boolean isRouting(DataSource database) {
        try {
            return database.isWrapperFor(
                    Class.forName("org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource"));
        } catch (ClassNotFoundException | SQLException e) {
            return false;
        }
    }

    /**
     * Returns the connections for one purpose, such as elections or jobs. Each purpose has a pool of its own, so that a
     * slow statement for one purpose never delays another purpose.
     */
    DedicatedConnections getOrCreateConnections(
            String purpose, int maxSize, DedicatedConnections.SameTablesCheck check) {
        return connections.computeIfAbsent(
                purpose,
                any -> new DedicatedConnections(
                        databases.getObject(), purpose, usesDedicatedConnections ? maxSize : 0, check));
    }

    @Override
    public void close() {
        connections.values().forEach(DedicatedConnections::close);
    }
}
