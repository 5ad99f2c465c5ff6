package dev.regente.election.kubernetes;

import java.io.IOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A temporary failure of the API server: a timeout, no connection, 429 or 5xx. */
final class OutageException extends IOException {
    private static final long serialVersionUID = 1L;

    OutageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Creates the exception for a failed connection, which is usually an {@code OutageException}. If the TLS handshake
     * was rejected, for example because of a wrong certificate, the failure is not temporary, and the result is a plain
     * {@code IOException}.
     */
    static IOException forConnectionFailure(String message, IOException cause) {
        // If the connection merely closed during the handshake, the SSLException has an IOException as its cause.
        boolean isRefused = cause instanceof SSLException && !(cause.getCause() instanceof IOException);
        return isRefused ? new IOException(message, cause) : new OutageException(message, cause);
    }
}
