package dev.regente.election.platform;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The data directory of one node. Only one process at a time can have it open. It holds stores: named files of records,
 * which are the values that a protocol saves, such as its votes.
 *
 * <p>The directory contains:
 *
 * <ul>
 *   <li>a lock file
 *   <li>a metadata file ({@link DirectoryMeta}), which names the owning node and lists the stores
 *   <li>the marker file of {@link DiskCopyDetector}, which shows whether the directory was copied
 *   <li>one file for each store
 * </ul>
 *
 * <p>Every store that the metadata lists must exist and be intact. Otherwise the node refuses to start, because it
 * would forget its votes and begin again at term 0 (rule R13 in {@code docs/internals/protocol/confirmation.md}). A
 * store's file is created before the store is listed. A crash between these steps leaves an unlisted file, which is
 * created anew when the store is next opened.
 */
public final class DataDirectory implements AutoCloseable {
    private static final String RECORD = "record";
    private static final String JOURNAL = "journal";
    private static final String LOCK = "lock";

    private final Path directory;
    private final JvmLock jvmLock;
    private final FileChannel lockFile;
    private final long copy;
    private final List<StoreFile> stores = new CopyOnWriteArrayList<>();
    private DirectoryMeta meta;

    private DataDirectory(Path directory, JvmLock jvmLock, FileChannel lockFile, long copy, DirectoryMeta meta) {
        this.directory = directory;
        this.jvmLock = jvmLock;
        this.lockFile = lockFile;
        this.copy = copy;
        this.meta = meta;
    }

    /**
     * Opens the directory. Creates it if it does not exist, readable by its owner only.
     *
     * @param cluster the name of the cluster, 1 to 64 characters without control characters
     * @throws StorageException if it belongs to another node or cluster, is in use, is damaged or cannot be written
     */
    public static DataDirectory open(Path directory, String cluster, NodeId self) throws StorageException {
        JvmLock jvmLock;
        try {
            // Only the owner may read it, because an application's records may contain secrets.
            AtomicFiles.createDirectories(directory, AtomicFiles.createPermissionAttributes(directory, "rwx------"));
            if (!Files.exists(directory.resolve(DirectoryMeta.FILE))) {
                AtomicFiles.makePathDurable(directory);
            }
            jvmLock = JvmLock.of(directory.toRealPath());
        } catch (IOException e) {
            throw new StorageException("cannot make the data directory " + directory, e);
        }
        if (!jvmLock.tryLock()) {
            throw new StorageException(
                    "the data directory " + directory + " is in use by another election of this process:"
                            + " close that one, or give this node a directory of its own",
                    true);
        }
        FileChannel lockFile = null;
        DataDirectory opened = null;
        try {
            lockFile = lock(directory);
            DirectoryMeta own = loadMeta(directory, cluster, self);
            // The previous process may have ended after creating a file, but before the file's directory entry was on
            // disk.
            syncDirectoryEntries(directory);
            opened = new DataDirectory(directory, jvmLock, lockFile, DiskCopyDetector.detectCopy(directory), own);
            return opened;
        } finally {
            if (opened == null) {
                FileBytes.close(lockFile);
                jvmLock.unlock();
            }
        }
    }

    /** The node to which a directory belongs. */
    public record Owner(String cluster, NodeId node) {}

    /** Reads the owner without opening the directory, or throws if it is no data directory. */
    public static Owner readOwner(Path directory) throws StorageException {
        DirectoryMeta meta = DirectoryMeta.read(directory);
        if (meta == null) {
            throw new StorageException(
                    directory + " is not the data directory of a node, or you may not read it: the file '"
                            + DirectoryMeta.FILE + "' was not found there");
        }
        return new Owner(meta.cluster(), meta.self());
    }

    /** Returns whether a process has the directory open. Changes no file. */
    public static boolean isInUse(Path directory) throws IOException {
        JvmLock jvmLock = JvmLock.of(directory.toRealPath());
        if (!jvmLock.tryLock()) {
            return true;
        }
        try (FileChannel lockFile = FileChannel.open(directory.resolve(LOCK))) {
            return lockFile.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (NoSuchFileException e) {
            return false;
        } finally {
            jvmLock.unlock();
        }
    }

    private static FileChannel lock(Path directory) throws StorageException {
        try {
            FileChannel lockFile = ProcessLock.tryOpen(
                    directory.resolve(LOCK),
                    ProcessLock.Range.ALL,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            if (lockFile != null) {
                return lockFile;
            }
        } catch (IOException e) {
            throw new StorageException("cannot lock the data directory " + directory, e);
        }
        throw createInUseException(directory);
    }

    /**
     * Opens and locks the file of a store. Each store is locked in addition to the directory, because somebody may
     * delete the directory's lock file while a node runs.
     */
    static FileChannel openStore(Path file) throws StorageException {
        try {
            FileChannel channel = ProcessLock.tryOpen(
                    file, ProcessLock.Range.BEYOND_DATA, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (channel != null) {
                return channel;
            }
        } catch (IOException e) {
            throw new StorageException("cannot open " + file, e);
        }
        throw createInUseException(file.getParent());
    }

    private static StorageException createInUseException(Path directory) {
        return new StorageException(
                "the data directory " + directory
                        + " is in use by another process: stop that one, or give this node a directory of its own",
                true);
    }

    private static DirectoryMeta loadMeta(Path directory, String cluster, NodeId self) throws StorageException {
        DirectoryMeta meta = DirectoryMeta.read(directory);
        if (meta == null) {
            checkNoStoreFilesExist(directory);
            meta = DirectoryMeta.create(cluster, self);
            meta.write(directory);
        }
        if (!meta.cluster().equals(cluster)) {
            throw new StorageException("the data directory " + directory + " belongs to the cluster '" + meta.cluster()
                    + "', not to '" + cluster
                    + "': correct the name of the cluster (--cluster), or give this node a directory of its own");
        }
        if (!meta.self().equals(self)) {
            throw new StorageException("the data directory " + directory + " belongs to node "
                    + meta.self().number() + ", not to node " + self.number()
                    + ": correct the number of the node (--id), or give it a directory of its own");
        }
        return meta;
    }

    /**
     * Throws if the directory contains store files. Called when the metadata file is missing: store files then show
     * that the metadata was deleted, so no content of the directory can be trusted.
     */
    private static void checkNoStoreFilesExist(Path directory) throws StorageException {
        try (DirectoryStream<Path> stores = Files.newDirectoryStream(directory, "*.{record,journal}")) {
            for (Path store : stores) {
                throw StorageException.ofDamage(
                        "the data directory " + directory + " holds " + store.getFileName() + " but its file '"
                                + DirectoryMeta.FILE + "' is missing",
                        "If you have that file, put it back");
            }
        } catch (IOException e) {
            throw new StorageException("cannot read the data directory " + directory, e);
        }
    }

    /** Returns the random number that identifies this directory; never 0. */
    public long identity() {
        return meta.identity();
    }

    /**
     * Opens a store that keeps only its last record. Creates it if this directory never had it.
     *
     * @throws StorageException if its file existed before and is missing, or is damaged
     */
    public RecordStore openRecordStore(String name) throws StorageException {
        Path file = directory.resolve(name + "." + RECORD);
        if (!isRegistered(name, RECORD, file)) {
            RecordStore.create(file);
            registerStore(name, RECORD);
        }
        RecordStore store = RecordStore.open(file);
        store.copy = copy;
        stores.add(store);
        return store;
    }

    boolean hasStore(String name) {
        return meta.stores().containsKey(name);
    }

    /** Returns whether a record was ever written to the {@link RecordStore} called {@code name}. */
    public boolean wasWritten(String name) throws StorageException {
        Path file = directory.resolve(name + "." + RECORD);
        if (!isRegistered(name, RECORD, file)) {
            return false;
        }
        try (RecordStore store = RecordStore.open(file)) {
            return !store.takeRestored().isEmpty();
        }
    }

    /**
     * Opens a store that keeps its records in order. Creates it if this directory never had it.
     *
     * @param isSnapshot tests whether a record is a snapshot, which replaces all earlier records. The earlier records
     *     are dropped once the snapshot is durable
     * @throws StorageException if the store's file existed before and is missing, or is damaged
     */
    public Journal openJournal(String name, Predicate<Value> isSnapshot) throws StorageException {
        Path file = directory.resolve(name + "." + JOURNAL);
        if (!isRegistered(name, JOURNAL, file)) {
            Journal.create(file);
            registerStore(name, JOURNAL);
        }
        Journal journal = Journal.open(file, isSnapshot);
        journal.copy = copy;
        stores.add(journal);
        return journal;
    }

    /**
     * Opens a table of many stores in one file. Creates it if this directory never had it.
     *
     * @throws StorageException if its file existed before and is missing, or is damaged
     */
    public RecordTable openTable(String name) throws StorageException {
        return RecordTable.fromJournal(openJournal(name, RecordTable::isSnapshot));
    }

    /**
     * Checks whether the metadata file was deleted, or the file of an opened store was deleted or replaced. Returns the
     * first such file, which the next start would need; empty if there is none. Call it on the thread that writes.
     */
    Optional<Path> findDeletedFile() {
        return Stream.concat(
                        stores.stream().map(store -> store.watched),
                        Stream.of(new WatchedFile(directory.resolve(DirectoryMeta.FILE), null)))
                .filter(WatchedFile::isGone)
                .map(WatchedFile::path)
                .findFirst();
    }

    private boolean isRegistered(String name, String kind, Path file) throws StorageException {
        DirectoryMeta.checkStoreName(name);
        String registeredKind = meta.stores().get(name);
        if (registeredKind == null) {
            return false;
        }
        if (!registeredKind.equals(kind)) {
            throw new StorageException(
                    "the store '" + name + "' in " + directory + " is a " + registeredKind + ", not a " + kind);
        }
        if (!Files.exists(file)) {
            throw StorageException.ofDamage(
                    file + " is missing although this node has used it", "If you have its latest version, put it back");
        }
        return true;
    }

    private void registerStore(String name, String kind) throws StorageException {
        syncDirectoryEntries(directory);
        DirectoryMeta updated = meta.withStore(name, kind);
        updated.write(directory);
        meta = updated;
    }

    private static void syncDirectoryEntries(Path directory) throws StorageException {
        try {
            AtomicFiles.makeDurable(directory);
        } catch (IOException e) {
            throw new StorageException("cannot write the data directory " + directory, e);
        }
    }

    /** Unlocks the directory for other processes. Close its stores first. Can be called more than once. */
    @Override
    public synchronized void close() {
        if (lockFile.isOpen()) {
            DiskCopyDetector.renameMarkerOnShutdown(directory);
            FileBytes.close(lockFile);
            jvmLock.unlock();
        }
    }
}
