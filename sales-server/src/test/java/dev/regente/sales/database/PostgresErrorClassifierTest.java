package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which PostgreSQL error codes count as transient, and the advice for each. */
class PostgresErrorClassifierTest {

    @ParameterizedTest
    @CsvSource({
        "53300, true, too many connections",
        "53100, true, disk full",
        "53200, true, out of memory",
        "57P01, true, administrator ends connections",
        "57P03, true, starting up",
        "57014, true, a statement took too long",
        "57P04, false, the database was dropped",
        "55P03, true, a lock is held",
        "40001, true, serialization",
        "40P01, true, deadlock",
        "58030, true, input or output error",
        "25006, true, read-only for the moment",
        "08006, true, connection broke",
        "08004, false, refused as a matter of settings",
        "28P01, false, wrong password",
        "28000, false, no line in pg_hba.conf",
        "3D000, false, no such database",
        "42501, false, no right to make tables",
        "XX000, false, a defect",
    })
    void errorClassDecidesWhetherToRetry(String state, boolean retryable, String description) {
        SQLException error = new SQLException("FATAL: " + description, state);
        assertThat(PostgresErrorClassifier.isRetryable(error)).as(description).isEqualTo(retryable);
        assertThat(PostgresErrorClassifier.isRetryable(new IllegalStateException("the pool", error)))
                .as(description + ", inside")
                .isEqualTo(retryable);
    }

    static Stream<Arguments> broken() {
        return Stream.of(
                Arguments.of(true, new ConnectException("Connection refused")),
                Arguments.of(true, new UnknownHostException("db")),
                Arguments.of(true, failedHandshake()),
                Arguments.of(false, new SSLHandshakeException("Received fatal alert: unknown_ca")),
                Arguments.of(false, new CertificateException("no path to a known authority")));
    }

    private static Exception failedHandshake() {
        SSLHandshakeException handshake = new SSLHandshakeException("the other side ended the handshake");
        handshake.initCause(new EOFException("the end"));
        return handshake;
    }

    /** The driver reports all of these with the same code. */
    @ParameterizedTest
    @MethodSource("broken")
    void brokenConnectionIsRetryableAndRejectedCertificateIsNot(boolean retryable, Exception cause) {
        SQLException error = new SQLException("The connection attempt failed.", "08006", cause);
        assertThat(PostgresErrorClassifier.isRetryable(error)).isEqualTo(retryable);
        assertThat(PostgresErrorClassifier.describeWithAdvice(error).contains("certificate"))
                .isEqualTo(!retryable);
    }

    @ParameterizedTest
    @CsvSource({"unsupported startup parameter: search_path, false", "server login has been failing, true"})
    void poolerErrorIsRetryableUnlessSettingIsUnsupported(String message, boolean retryable) {
        SQLException error = new SQLException("FATAL: " + message, "08P01");
        assertThat(PostgresErrorClassifier.isRetryable(error)).isEqualTo(retryable);
        assertThat(PostgresErrorClassifier.describeWithAdvice(error).contains("pooler"))
                .isEqualTo(!retryable);
    }

    @org.junit.jupiter.api.Test
    void exhaustedConnectionPoolIsRetryable() {
        assertThat(PostgresErrorClassifier.isRetryable(new SQLTransientConnectionException("request timed out")))
                .isTrue();
    }
}
