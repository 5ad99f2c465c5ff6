package dev.regente.sales.database;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Distinguishes transient errors of a remote PostgreSQL database from errors that an operator must correct. An error
 * class is the first two characters of an error code (SQLSTATE), as listed in the appendix "Error Codes" of
 * PostgreSQL's documentation.
 */
final class PostgresErrorClassifier {
    /**
     * The transient error classes: connection exception, transaction rollback, insufficient resources, object not in
     * prerequisite state, operator intervention and system error.
     */
    private static final Set<String> RETRYABLE_CLASSES = Set.of("08", "40", "53", "55", "57", "58");
    /** The error code of a standby server, which accepts no writes until it is promoted. */
    private static final String READ_ONLY = "25006";
    /**
     * Error codes that are permanent although their class is transient: the server's configuration rejects the
     * connection, or the database was dropped.
     */
    private static final Set<String> PERMANENT = Set.of("08004", "57P04");

    private PostgresErrorClassifier() {}

    /** Returns whether a retry may succeed without an operator's help. */
    static boolean isRetryable(Throwable failure) {
        if (isCertificateRejected(failure) || isRejectedByPooler(failure)) {
            return false;
        }
        Optional<String> state = findSqlState(failure);
        if (state.isEmpty()) {
            // The database did not respond, or the error came from the driver.
            return hasCause(failure, IOException.class) || failure instanceof java.sql.SQLTransientException;
        }
        return !PERMANENT.contains(state.get())
                && (RETRYABLE_CLASSES.contains(state.get().substring(0, 2))
                        || state.get().equals(READ_ONLY));
    }

    /** Returns, in one line, the reason of a failure and advice for the operator. */
    static String describeWithAdvice(Throwable failure) {
        return describeReason(failure) + "; " + chooseAdvice(failure);
    }

    private static String chooseAdvice(Throwable failure) {
        if (isCertificateRejected(failure)) {
            return "the database's certificate or this node's was rejected. Check sslmode, sslrootcert,"
                    + " sslcert and sslkey in the URL";
        }
        if (isRejectedByPooler(failure)) {
            return "a connection pooler such as PgBouncer rejected this parameter. Add it to the pooler's"
                    + " ignore_startup_parameters, or remove it from the URL";
        }
        if (isRetryable(failure)) {
            return "start the node again when the database is available";
        }
        return switch (findSqlState(failure).map(state -> state.substring(0, 2)).orElse("")) {
            case "28" -> "check the user and password, and that pg_hba.conf allows this machine";
            case "3D" -> "create that database, or correct its name in the URL";
            case "42" -> "the user needs permission to create tables in the URL's schema";
            default -> "check the host, database, user and password";
        };
    }

    /** Returns the first line of the message of the root cause. */
    static String describeReason(Throwable failure) {
        Throwable last = streamCauses(failure).reduce((outer, inner) -> inner).orElseThrow();
        return String.valueOf(last.getMessage()).lines().findFirst().orElse("no reason given");
    }

    private static Optional<String> findSqlState(Throwable failure) {
        return streamCauses(failure)
                .map(cause -> cause instanceof SQLException sql ? sql.getSQLState() : null)
                .filter(state -> state != null && state.length() == 5)
                .findFirst();
    }

    /** Returns a failure and its causes, outermost first. */
    private static Stream<Throwable> streamCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    /**
     * Returns whether a TLS certificate was rejected. The error code does not show this, because the driver reports it
     * as a broken connection, so this method examines the causes of the exception.
     */
    private static boolean isCertificateRejected(Throwable failure) {
        boolean handshake = hasCause(failure, SSLHandshakeException.class);
        // If the connection broke during the handshake, the handshake exception has an I/O error as its cause.
        boolean broke = handshake && findHandshakeCause(failure) instanceof IOException;
        return hasCause(failure, GeneralSecurityException.class)
                || hasCause(failure, FileNotFoundException.class)
                || (handshake && !broke)
                || String.valueOf(failure.getMessage()).contains("hostnameverifier");
    }

    private static Throwable findHandshakeCause(Throwable failure) {
        return streamCauses(failure)
                .filter(SSLException.class::isInstance)
                .findFirst()
                .orElseThrow()
                .getCause();
    }

    private static boolean isRejectedByPooler(Throwable failure) {
        return describeReason(failure).contains("unsupported startup parameter");
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> kind) {
        return streamCauses(failure).anyMatch(kind::isInstance);
    }
}
