package dev.regente.election.platform;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Thrown if a directory or file cannot be used. The message is one line for the operator that names the file.
 */
public final class StorageException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean inUse;
    /** Empty unless a file is missing or damaged. */
    private String damage = "";

    private String repair = "";

    /**
     * Creates the exception for a missing or damaged file.
     *
     * @param repair a sentence that says how the file itself can be brought back; empty if it cannot
     */
    public static StorageException ofDamage(String damage, String repair) {
        StorageException exception = new StorageException(damage);
        exception.damage = damage;
        exception.repair = repair;
        return exception;
    }

    /** Creates an exception without a cause. */
    public StorageException(String message) {
        this(message, false);
    }

    StorageException(String message, boolean inUse) {
        super(message);
        this.inUse = inUse;
    }

    StorageException(String message, IOException cause) {
        super(message + ": " + describeCause(cause), cause);
        this.inUse = false;
    }

    /** Returns whether the directory is in use by another process, so that a later attempt may succeed. */
    public boolean isInUse() {
        return inUse;
    }

    public Optional<String> damage() {
        return Optional.of(damage).filter(text -> !text.isEmpty());
    }

    /** Returns the message. For a missing or damaged file, adds its repair, and the advice of the node that owns it. */
    public String describe(Supplier<String> adviceOnDamage) {
        if (damage.isEmpty()) {
            return getMessage();
        }
        return damage + ". " + (repair.isEmpty() ? "" : repair + ". If not: ") + adviceOnDamage.get();
    }

    private static String describeCause(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (e instanceof NoSuchFileException) {
            return "no such file";
        }
        if (e instanceof FileSystemException fs && fs.getReason() != null) {
            return fs.getReason();
        }
        // Some channel exceptions have no message: their class says what happened.
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }
}
