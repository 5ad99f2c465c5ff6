package dev.regente.election.platform;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A disk that promises no more than POSIX: the content of a file is durable after an fsync of that file, and a name
 * after an fsync of its directory. Jimfs plays the cache of the operating system. Use it through {@link #startProcess}.
 */
public final class VolatileDisk implements AutoCloseable {
    private static final int SECTOR = 512;
    private static final String DIRECTORY = "directory";

    private final FileSystem cache = Jimfs.newFileSystem(Configuration.unix().toBuilder()
            .setAttributeViews("basic", "owner", "posix", "unix")
            .setWorkingDirectory("/disk")
            .build());
    private final Path root = cache.getPath("/disk");
    /** Holds a hard link to each file, so that a file whose deletion is lost comes back as the same inode. */
    private final Path inodes = cache.getPath("/inodes");

    private final Map<Path, Names> directories = new HashMap<>();
    private final Map<String, byte[]> syncedContents = new HashMap<>();
    private final List<ProcessFileSystem> processes = new ArrayList<>();

    /** The entries of a directory, which lead to an inode. Each unsynced change is atomic; null removes a name. */
    private record Names(Map<String, String> synced, List<Map<String, String>> changes) {
        Names() {
            this(new TreeMap<>(), new ArrayList<>());
        }

        void settle(BooleanSupplier survives) {
            for (Map<String, String> change : changes) {
                if (survives.getAsBoolean()) {
                    change.forEach((name, inode) -> synced.compute(name, (key, old) -> inode));
                }
            }
            changes.clear();
        }
    }

    public VolatileDisk() throws IOException {
        Files.createDirectory(inodes);
    }

    /**
     * Returns the disk's top directory as a new process sees it. The process ends with {@link ProcessFileSystem.Killed}
     * instead of making its change or fsync number {@code calls}, counted from 0.
     */
    public Path startProcess(int calls) {
        ProcessFileSystem process = new ProcessFileSystem(this, cache, calls);
        processes.add(process);
        return process.wrap(root);
    }

    /** Ends all processes, and keeps each unsynced change of a name, and each unsynced sector or length, if told to. */
    public void losePower(BooleanSupplier nameSurvives, BooleanSupplier contentSurvives) throws IOException {
        processes.forEach(ProcessFileSystem::close);
        try (Stream<Path> files = Files.list(inodes)) {
            for (Path file : files.toList()) {
                settleContent(file, contentSurvives);
            }
        }
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        Map<Path, Names> before = new HashMap<>(directories);
        directories.clear();
        rebuild(root, before, nameSurvives);
    }

    private void settleContent(Path file, BooleanSupplier survives) throws IOException {
        String inode = file.getFileName().toString();
        byte[] cached = Files.readAllBytes(file);
        byte[] synced = syncedContents.getOrDefault(inode, new byte[0]);
        byte[] kept = Arrays.copyOf(synced, survives.getAsBoolean() ? cached.length : synced.length);
        int common = Math.min(kept.length, cached.length);
        for (int at = 0; at < common; at += SECTOR) {
            if (survives.getAsBoolean()) {
                System.arraycopy(cached, at, kept, at, Math.min(SECTOR, common - at));
            }
        }
        FileTime modified = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.write(file, kept), modified);
        syncedContents.put(inode, kept);
    }

    private void rebuild(Path directory, Map<Path, Names> before, BooleanSupplier survives) throws IOException {
        Names names = before.getOrDefault(directory, new Names());
        names.settle(survives);
        directories.put(directory, names);
        for (Map.Entry<String, String> entry : names.synced().entrySet()) {
            Path path = directory.resolve(entry.getKey());
            if (entry.getValue().equals(DIRECTORY)) {
                rebuild(Files.createDirectory(path), before, survives);
            } else {
                Files.createLink(path, inodes.resolve(entry.getValue()));
            }
        }
    }

    /** Records that these names of one directory were created, replaced or removed in one step. */
    void recordNames(Path... paths) throws IOException {
        Map<String, String> change = new HashMap<>();
        for (Path path : paths) {
            change.put(path.getFileName().toString(), Files.exists(path) ? findInode(path) : null);
        }
        directories
                .computeIfAbsent(paths[0].getParent(), any -> new Names())
                .changes()
                .add(change);
    }

    String findInode(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return DIRECTORY;
        }
        String inode =
                Files.readAttributes(path, BasicFileAttributes.class).fileKey().toString();
        if (!Files.exists(inodes.resolve(inode))) {
            Files.createLink(inodes.resolve(inode), path);
        }
        return inode;
    }

    void sync(Path path, String inode) throws IOException {
        if (inode.equals(DIRECTORY)) {
            directories.getOrDefault(path, new Names()).settle(() -> true);
        } else {
            syncedContents.put(inode, Files.readAllBytes(inodes.resolve(inode)));
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(ProcessFileSystem::close);
        cache.close();
    }
}
