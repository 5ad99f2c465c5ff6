package dev.regente.election;

import dev.regente.election.lease.runtime.RegistrationException;
import dev.regente.election.storage.StorageException;
import java.io.IOException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Set;

/**
 * Thrown if the node cannot start, for example because its port is in use, its data directory belongs to another node,
 * or a stored record is damaged. The failed start has changed nothing. The message is one line that says what to do;
 * show it to the operator as it is.
 */
public final class ElectionStartException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * The operating system's messages for failures that a person must fix. If the system's language is not English,
     * these failures count as temporary.
     */
    private static final Set<String> PERMANENT =
            Set.of("Permission denied", "Operation not permitted", "Not a directory", "Is a directory");

    private final boolean temporary;

    ElectionStartException(Exception cause) {
        this(cause.getMessage(), cause);
    }

    ElectionStartException(String message, Exception cause) {
        super(
                // An interrupted thread makes file operations fail.
                Thread.currentThread().isInterrupted()
                        ? "the thread that starts the node was interrupted; it may be started again"
                        : message,
                cause);
        this.temporary = Thread.currentThread().isInterrupted() || isTemporary(cause);
    }

    /**
     * Returns whether the same start may succeed later although nobody changes the configuration: the port or the data
     * directory is in use, the address or the name of this machine is not available yet, or the disk is full or fails.
     * In that case a server should exit with a status that makes its supervisor restart it.
     */
    public boolean isTemporary() {
        return temporary;
    }

    /**
     * Returns whether an exception may be temporary, by the same rules as {@link #isTemporary()}. A server can use this
     * method for failures of its own ports and files, outside the election.
     *
     * @param failure an exception; its causes are examined too
     */
    public static boolean isTemporary(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean passes = (cause instanceof ElectionStartException start && start.temporary)
                    || (cause instanceof StorageException storage && storage.isInUse())
                    || cause instanceof RegistrationException
                    || cause instanceof UnknownHostException
                    || cause instanceof CertificateNotYetValidException // the clock is not set yet
                    || (cause instanceof BindException && !PERMANENT.contains(cause.getMessage()))
                    || isDiskFailure(cause);
            if (passes) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the disk is read-only, full or failing, which may be temporary. A wrong path or permission is
     * not temporary.
     */
    private static boolean isDiskFailure(Throwable cause) {
        boolean readOrWriteFailed = cause.getClass() == IOException.class
                && cause.getCause() == null
                && !PERMANENT.contains(cause.getMessage());
        return readOrWriteFailed
                || (cause instanceof FileSystemException file
                        && file.getReason() != null
                        && !(file instanceof AccessDeniedException)
                        && !PERMANENT.contains(file.getReason()));
    }
}
