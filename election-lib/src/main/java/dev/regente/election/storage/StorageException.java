package dev.regente.election.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Thrown if a directory or file cannot be used. The message is one line for the operator that names the file and says
 * what to do.
 */
public final class StorageException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean inUse;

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
