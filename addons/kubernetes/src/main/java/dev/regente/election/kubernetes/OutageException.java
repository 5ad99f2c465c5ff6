package dev.regente.election.kubernetes;

import java.io.IOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A failure of the API server that passes by itself: a timeout, no connection, 429 or 5xx. */
final class OutageException extends IOException {
    private static final long serialVersionUID = 1L;

    OutageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Describes a failed connection. It is an outage unless TLS has refused it, as for a wrong certificate. */
    static IOException unlessRefusedByTls(String message, IOException cause) {
        // a connection that closes during the handshake has that as its cause
        boolean isRefused = cause instanceof SSLException && !(cause.getCause() instanceof IOException);
        return isRefused ? new IOException(message, cause) : new OutageException(message, cause);
    }
}
