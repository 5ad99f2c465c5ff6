package dev.regente.sales.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hidden directory in which a backup is written before it gets its name. The directory is locked meanwhile, so the
 * next backup can tell what a killed one has left from the files of one that still runs.
 */
final class UnfinishedBackup implements AutoCloseable {
    private static final String PREFIX = ".unfinished-backup-";
    private static final String LOCK = "lock";
    private static final Pattern NAME = Pattern.compile("\\.unfinished-backup-[0-9]+");

    /** What releases up to 0.14 have left has no lock, so it is deleted once it is {@link #OLD}. */
    private static final Pattern OLD_NAME =
            Pattern.compile("\\.unfinished-backup-[0-9a-f-]{36}(-journal)?|unfinished-backup-[0-9]{12,}");

    private static final Duration OLD = Duration.ofHours(12);

    private final Path directory;
    private final FileChannel lock;

    private UnfinishedBackup(Path directory, FileChannel lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /** Creates the directory beside {@code target}, and deletes what killed backups of this user have left there. */
    static UnfinishedBackup begin(Path target) throws IOException {
        Path parent = target.toAbsolutePath().getParent();
        UnfinishedBackup backup = null;
        while (backup == null) {
            // A backup that begins at the same moment may take the new directory for a leftover.
            backup = tryLock(Files.createTempDirectory(parent, PREFIX));
        }
        Stream.of("", LOCK, "backup", "backup-journal")
                .map(backup.directory::resolve)
                .forEach(path -> path.toFile().deleteOnExit());
        String[] names = parent.toFile().list();
        for (String name : names == null ? List.<String>of() : List.of(names)) {
            backup.deleteIfAbandoned(parent.resolve(name));
        }
        return backup;
    }

    /** Returns null if another backup has the directory, or has deleted it. */
    private static UnfinishedBackup tryLock(Path directory) throws IOException {
        Path file = directory.resolve(LOCK);
        FileChannel lock = null;
        boolean isLocked = false;
        try {
            lock = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            isLocked = lock.tryLock() != null && Files.exists(file);
            return isLocked ? new UnfinishedBackup(directory, lock) : null;
        } catch (NoSuchFileException | OverlappingFileLockException e) {
            return null;
        } finally {
            if (lock != null && !isLocked) {
                lock.close();
            }
        }
    }

    private void deleteIfAbandoned(Path path) {
        String name = path.getFileName().toString();
        boolean hasLock = NAME.matcher(name).matches();
        try {
            if (path.equals(directory)
                    || !(hasLock || OLD_NAME.matcher(name).matches())
                    || Files.isSymbolicLink(path)
                    || !Files.getOwner(path).equals(Files.getOwner(directory))) {
                return;
            }
            if (hasLock) {
                UnfinishedBackup killed = tryLock(path);
                if (killed != null) {
                    killed.close();
                }
            } else if (Files.getLastModifiedTime(path).toInstant().plus(OLD).isBefore(Instant.now())) {
                delete(path);
            }
        } catch (IOException e) {
            // A leftover is no reason to go without a backup. The next one tries again.
        }
    }

    /** Returns where the backup is written. */
    Path file() {
        return directory.resolve("backup");
    }

    private static void delete(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            all.sorted(Comparator.reverseOrder()).forEach(path -> path.toFile().delete());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() {
        try (lock) {
            delete(directory);
        } catch (IOException e) {
            // The next backup deletes what remains.
        }
        // On Windows and NFS, the open lock has kept the directory.
        directory.toFile().delete();
    }
}
