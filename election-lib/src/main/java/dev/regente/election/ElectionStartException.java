package dev.regente.election;

import dev.regente.election.platform.StorageException;
import dev.regente.election.runtime.RegistrationException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the node cannot start, for example because its port is in use, its data directory belongs to another node,
 * or a stored record is damaged. The failed start has changed nothing. The message is one line that says what to do;
 * show it to the operator as it is.
 */
public final class ElectionStartException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    ElectionStartException(Exception cause) {
        this(cause.getMessage(), cause);
    }

    ElectionStartException(StorageException cause, Supplier<String> adviceOnDamage) {
        this(cause.describe(adviceOnDamage), cause);
    }

    private ElectionStartException(String message, Exception cause) {
        super(
                // An interrupted thread makes file operations fail.
                Thread.currentThread().isInterrupted()
                        ? "the thread that starts the node was interrupted; it may be started again"
                        : message,
                cause);
        this.temporary = Thread.currentThread().isInterrupted() || isTemporary(cause);
    }

    /**
     * Returns which file of the data directory is missing or damaged; empty if the start failed for another reason.
     * Unlike the message, this text gives no advice, so an application that keeps its own data there can add its own.
     */
    public Optional<String> damage() {
        return getCause() instanceof StorageException storage ? storage.damage() : Optional.empty();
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
                    || (cause instanceof BindException && !lacksPrivilege(cause))
                    || isDiskFailure(cause);
            if (passes) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a port was refused because it is privileged. Java reports that with the same exception as a port
     * in use, and in the system's language, so the message is compared with the one for port 1.
     */
    private static boolean lacksPrivilege(Throwable refusal) {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
            return false;
        } catch (IOException e) {
            return Objects.equals(e.getMessage(), refusal.getMessage());
        }
    }

    /**
     * Returns whether the disk is read-only, full or failing, which may be temporary. A wrong path or permission is
     * not temporary.
     */
    private static boolean isDiskFailure(Throwable cause) {
        if (cause instanceof FileSystemException failure) {
            return failure.getReason() != null
                    && !(failure instanceof AccessDeniedException)
                    && !isWrongPath(failure.getFile())
                    && !isWrongPath(failure.getOtherFile());
        }
        return cause.getClass() == IOException.class && cause.getCause() == null;
    }

    /**
     * Returns whether the path itself explains a failure: it is a directory, lies below a file, or may not be written.
     * The exception's reason cannot decide that, because the system translates it.
     */
    private static boolean isWrongPath(@Nullable String file) {
        if (file == null) {
            return false;
        }
        try {
            Path path = Path.of(file).toAbsolutePath();
            Path existing = path;
            while (existing.getParent() != null && !Files.exists(existing)) {
                existing = existing.getParent();
            }
            boolean isWrongKind = Files.isDirectory(existing) == existing.equals(path);
            return (isWrongKind || !Files.isWritable(existing))
                    && !Files.getFileStore(existing).isReadOnly();
        } catch (IOException e) {
            return false; // The disk does not answer.
        }
    }
}
