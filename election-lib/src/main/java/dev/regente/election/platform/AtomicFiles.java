package dev.regente.election.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Helpers to create directories, replace files atomically, and make directory entries durable where the system
 * supports that.
 */
public final class AtomicFiles {
    private static final Log LOG = Log.of(AtomicFiles.class);
    private static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");
    private static final int MAX_TRIES = 100;
    private static final long PAUSE_NANOS = 20_000_000;

    /** Whether an fsync of each directory has ever succeeded. */
    private static final ConcurrentMap<Path, Boolean> FORCEABLE = new ConcurrentHashMap<>();

    private AtomicFiles() {}

    /** A file operation. */
    @FunctionalInterface
    interface FileOperation {
        void run() throws IOException;
    }

    /**
     * Creates a directory and its parents.
     *
     * @throws IOException if the directory cannot be created; if a regular file is in the way, the message names it
     */
    public static void createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        try {
            Files.createDirectories(directory, attributes);
        } catch (IOException e) {
            for (Path each = directory; each != null; each = each.getParent()) {
                if (Files.exists(each) && !Files.isDirectory(each)) {
                    throw new IOException(each + " is not a directory", e);
                }
            }
            throw e;
        }
    }

    /**
     * Returns the permissions for a new file, such as {@code rw-------}; none if the file system does not support them.
     */
    public static FileAttribute<?>[] createPermissionAttributes(Path file, String permissions) {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /**
     * Changes the owner of a file to the owner of its directory. Otherwise the user who runs a node could not open a
     * file that an administrator has written into that user's directory. Does not follow symbolic links, because that
     * user could have made one that points to any file.
     */
    public static void giveToOwnerOfDirectory(Path file) throws IOException {
        UserPrincipal owner = Files.getOwner(file.toAbsolutePath().getParent());
        if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
            Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(owner);
        }
    }

    /**
     * Renames {@code next} to {@code file}, replacing it atomically: a reader opens either the old file or the new one.
     */
    public static void replace(Path next, Path file) throws IOException {
        runWithRetries(
                WINDOWS,
                () -> Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    /**
     * Deletes a directory with all that it holds, if it exists. Windows may keep the files of a killed process open for
     * a moment after the process has ended, so the deletion is retried there.
     */
    public static void deleteTree(Path directory) throws IOException {
        runWithRetries(WINDOWS, () -> {
            if (Files.exists(directory)) {
                try (Stream<Path> files = Files.walk(directory)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.deleteIfExists(file);
                    }
                } catch (UncheckedIOException e) {
                    throw e.getCause();
                }
            }
        });
    }

    /**
     * Runs an operation, and retries it for about two seconds if it fails and {@code mayBeHeld} is set. That is needed
     * on Windows, where a file cannot be renamed while a virus scanner or an indexer holds it open.
     */
    static void runWithRetries(boolean mayBeHeld, FileOperation operation) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                operation.run();
                return;
            } catch (FileSystemException e) {
                if (!mayBeHeld || tries == MAX_TRIES) {
                    throw e;
                }
                LOG.debug("trying again: {}", e.getMessage());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /**
     * Calls fsync on a directory, so that newly created or renamed files survive a power failure. Not every system
     * supports that: Windows cannot open directories (and does not need to), and shared folders of virtual machines
     * refuse the call. So a failure is only logged, once, until a call for that directory has succeeded. From then on
     * it is a disk failure, and is thrown.
     */
    public static void makeDurable(Path directory) throws IOException {
        try {
            fsyncDirectory(directory);
            FORCEABLE.put(directory, true);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            Boolean hasSucceeded = FORCEABLE.putIfAbsent(directory, false);
            if (hasSucceeded == null && !WINDOWS) {
                LOG.warn(
                        "the file system of {} does not support fsync on directories ({}): after a power failure a new file may"
                                + " be missing",
                        directory,
                        e.getMessage());
            } else if (Boolean.TRUE.equals(hasSucceeded)) {
                throw e;
            }
        }
    }

    /**
     * Calls fsync on a directory and on all directories above it. Call it before the first data is stored there: any of
     * them may be new, also if another program has created it, and would then vanish in a power failure with all that it
     * holds. Directories above it that this process may not read are skipped.
     */
    public static void makePathDurable(Path directory) throws IOException {
        makeDurable(directory);
        for (Path above = directory.toRealPath().getParent(); above != null; above = above.getParent()) {
            try {
                fsyncDirectory(above);
            } catch (IOException e) {
                LOG.debug("cannot sync the directory {}", above, e);
            }
        }
    }

    private static void fsyncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
