package dev.regente.election.spring;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;

/** The database of the application, which is its only one or the one that is {@code @Primary}, and Regente's connections to it. */
final class ApplicationDatabase implements AutoCloseable {
    private final ObjectProvider<DataSource> databases;
    private final boolean wantsOwn;
    private final Map<String, OwnConnections> connections = new ConcurrentHashMap<>();

    ApplicationDatabase(ObjectProvider<DataSource> databases, Environment environment) {
        this.databases = databases;
        this.wantsOwn = new NodeSettings(environment)
                .read("regente.own-connections", Boolean.class)
                .orElse(true);
    }

    /**
     * Returns the application's bean; null if there is none.
     *
     * @param need begins the message if there are several
     * @param remedy ends it
     */
    @Nullable
    DataSource find(String need, String remedy) {
        try {
            return databases.getIfAvailable();
        } catch (NoUniqueBeanDefinitionException e) {
            // without the cause, for which Spring Boot has a message of its own that names neither need nor remedy
            throw new SettingException(
                    need + " one database, and there are several DataSources: " + e.getBeanNamesFound(), remedy);
        }
    }

    /** Returns the application's bean, or refuses the start in the name of this user. */
    DataSource require(String user) {
        DataSource database = find(user + " needs", "mark one as @Primary");
        if (database == null) {
            throw new SettingException(
                    user + " needs a DataSource bean, and there is none",
                    "set spring.datasource.url, and add spring-boot-starter-jdbc and the database's driver");
        }
        return database;
    }

    /** Whether this is, or wraps, Spring's {@code DataSource} that routes by thread. */
    static boolean isRouting(DataSource database) {
        try {
            return database.isWrapperFor(
                    Class.forName("org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource"));
        } catch (ClassNotFoundException | SQLException e) {
            return false;
        }
    }

    /** Returns the connections for one purpose. Each purpose has its own, so that it never waits behind a statement of another. */
    OwnConnections connections(String purpose, int most, OwnConnections.Check check) {
        return connections.computeIfAbsent(
                purpose, any -> new OwnConnections(databases.getObject(), purpose, wantsOwn ? most : 0, check));
    }

    @Override
    public void close() {
        connections.values().forEach(OwnConnections::close);
    }
}
