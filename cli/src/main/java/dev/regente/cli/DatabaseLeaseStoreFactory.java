package dev.regente.cli;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.regente.election.JdbcRegister;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.CredentialException;
import dev.regente.election.net.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * Opens the database that the option {@code --database} names, for use as a {@linkplain LeaseStore lease store}. Error
 * messages never quote the database URL, which may contain secrets.
 */
final class DatabaseLeaseStoreFactory {
    private static final Pattern WITH_PASSWORD = Pattern.compile("(?i)[?&;](password|pwd)=|//[^/?;]*:[^/?;]*@");
    private static final long CONNECT_MILLIS = 5_000;

    private DatabaseLeaseStoreFactory() {}

    /**
     * Connects to a database and returns a lease store that uses it.
     *
     * @param passwordFile the file that contains the password, or null to use the environment variable
     *     REGENTE_DATABASE_PASSWORD if it is set
     * @throws IOException if the database cannot be reached at the moment; a later attempt may succeed
     */
    static LeaseStore open(String url, Path passwordFile) throws IOException {
        if (WITH_PASSWORD.matcher(url).find()) {
            throw new IllegalArgumentException("--database contains a password, which other users of this machine can"
                    + " see: use --database-password FILE or the variable REGENTE_DATABASE_PASSWORD");
        }
        HikariConfig pool = new HikariConfig();
        try {
            DriverManager.getDriver(url);
            pool.setPassword(
                    passwordFile == null
                            ? System.getenv("REGENTE_DATABASE_PASSWORD")
                            : SecretFile.readFirstLine("--database-password", passwordFile));
        } catch (SQLException e) {
            throw new IllegalArgumentException("no driver accepts --database: give a URL like"
                    + " jdbc:postgresql://HOST/NAME?user=USER, or put the jar of your driver into REGENTE_CLASSPATH");
        } catch (CredentialException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(1);
        // A second connection is needed to retry a statement when the first one stops responding.
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(CONNECT_MILLIS);
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.com.zaxxer.hikari", "error");
        try {
            return JdbcRegister.of(new HikariDataSource(pool));
        } catch (HikariPool.PoolInitializationException e) {
            // The cause is left out on purpose. The caller treats an IOException without a cause as a temporary
            // failure, and exits in a way that makes a process supervisor restart the node.
            throw new IOException("the database of the election cannot be used: "
                    + e.getCause().getMessage());
        }
    }
}
