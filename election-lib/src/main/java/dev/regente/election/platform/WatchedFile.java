package dev.regente.election.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * Detects that an open file was deleted or replaced, by comparing the identity of the file at its path.
 *
 * @param key the identity of the file, such as its inode; null if the file system does not provide one
 */
record WatchedFile(Path path, @Nullable Object key) {
    /** Starts to watch the file that is currently at {@code path}. */
    static WatchedFile of(Path path) {
        try {
            return new WatchedFile(path, readFileKey(path));
        } catch (IOException e) {
            return new WatchedFile(path, null);
        }
    }

    /** Returns whether the file was deleted, or its path now leads to a different file. */
    boolean isGone() {
        try {
            Object present = readFileKey(path);
            return key != null && !key.equals(present);
        } catch (NoSuchFileException e) {
            return true;
        } catch (IOException e) {
            // Such an error may be temporary, and says nothing about the file. If the disk is broken, the next write
            // fails.
            return false;
        }
    }

    private static @Nullable Object readFileKey(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}
