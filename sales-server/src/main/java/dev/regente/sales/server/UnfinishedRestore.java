package dev.regente.sales.server;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * A restore that is under way. It marks its data directory with a file, which stays if the restore fails or is killed.
 * No server starts there until a restore has succeeded, because the server would found an empty shop.
 */
final class UnfinishedRestore implements AutoCloseable {
    static final String MARK = "unfinished-restore";

    private static final String COPY = "sales.db.part";

    /** Releases up to 0.14 wrote no mark, and left only the copy or its journal. */
    private static final List<String> SIGNS = List.of(MARK, COPY, COPY + "-journal");

    private static final List<String> LEFTOVERS = List.of(COPY, COPY + "-journal", BackupMembership.FILE);

    private final Path data;
    private final FileChannel mark;

    private UnfinishedRestore(Path data, FileChannel mark) {
        this.data = data;
        this.mark = mark;
    }

    /** Returns whether a restore into this directory has begun and not succeeded. The database appears only whole. */
    private static boolean isIn(Path data) {
        return !Files.exists(data.resolve("sales.db"))
                && SIGNS.stream().map(data::resolve).anyMatch(Files::exists);
    }

    /** Refuses the start of a server after an unfinished restore. */
    static void checkBeforeStart(Path data) throws StartException {
        if (isIn(data)) {
            throw new StartException(
                    "a restore into " + data + " has not finished. Run 'regente server restore' again. To start"
                            + " without the backup, move the files of that directory away",
                    null);
        }
        try {
            if (Files.exists(data.resolve(MARK))) {
                // The restore was killed after its last step.
                Files.deleteIfExists(data.resolve(MARK));
            }
        } catch (IOException e) {
            throw new StartException("cannot write to " + data + ": " + DatabaseException.describeReason(e), e);
        }
    }

    /**
     * Returns whether a backup may be restored into a path: it is new, empty, the root of a new volume, or has only what
     * an unfinished restore has left.
     */
    static boolean canBegin(Path data, Path backup) throws IOException {
        if (!Files.isDirectory(data)) {
            return !Files.exists(data);
        }
        if (Files.isSameFile(data, backup.toRealPath().getParent())) {
            return false;
        }
        boolean isRepeated = isIn(data);
        try (Stream<Path> inside = Files.list(data)) {
            return inside.map(each -> each.getFileName().toString())
                    .allMatch(name -> name.equals("lost+found")
                            || (isRepeated && (name.equals(MARK) || LEFTOVERS.contains(name))));
        }
    }

    /** Marks the directory durably, keeps other restores out, and deletes what an earlier one has left. */
    static UnfinishedRestore begin(Path data) throws IOException {
        PrivateFiles.createDirectories(data);
        Path file = data.resolve(MARK);
        FileChannel mark =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        try {
            if (mark.tryLock() == null) {
                throw new IOException("another restore is running there");
            }
            if (Files.exists(data.resolve("sales.db"))) {
                throw new FileAlreadyExistsException(data.resolve("sales.db").toString());
            }
            PrivateFiles.copyOwnerFromParent(file);
            AtomicFiles.makePathDurable(data);
            UnfinishedRestore restore = new UnfinishedRestore(data, mark);
            restore.deleteLeftovers();
            return restore;
        } catch (IOException e) {
            mark.close();
            throw e;
        }
    }

    /** Returns where the database is prepared. */
    Path copy() {
        return data.resolve(COPY);
    }

    /** Makes the prepared copy the node's database. */
    void finish() throws IOException {
        // A database without the file of the members would start as a node of the old cluster.
        AtomicFiles.makeDurable(data);
        AtomicFiles.replace(copy(), data.resolve("sales.db"));
        try {
            AtomicFiles.makeDurable(data);
        } catch (IOException e) {
            Files.delete(data.resolve("sales.db"));
            throw e;
        }
        Files.deleteIfExists(data.resolve(MARK));
    }

    private void deleteLeftovers() throws IOException {
        for (String name : LEFTOVERS) {
            Files.deleteIfExists(data.resolve(name));
        }
    }

    /** Frees the space of a restore that has failed, and keeps its mark. */
    @Override
    public void close() throws IOException {
        try (mark) {
            if (isIn(data)) {
                deleteLeftovers();
            }
        }
    }
}
