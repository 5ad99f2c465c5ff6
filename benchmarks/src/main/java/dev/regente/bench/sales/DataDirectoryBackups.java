package dev.regente.bench.sales;

import dev.regente.sim.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Saves copies of the nodes' data directories and restores them later. A node must be paused or stopped while its files
 * are copied.
 *
 * @param directory contains the data directories {@code node-1} and so on
 */
record DataDirectoryBackups(Path directory) {

    private Path resolveDataDirectory(int node) {
        return directory.resolve("node-" + node);
    }

    private Path resolveBackupDirectory(int node) {
        return directory.resolve("copy-of-node-" + node);
    }

    /** Copies a node's data directory, replacing any earlier copy. */
    void saveBackup(int node) throws IOException {
        Directories.delete(resolveBackupDirectory(node));
        copyRecursively(resolveDataDirectory(node), resolveBackupDirectory(node));
    }

    /** Deletes a node's data directory. */
    void deleteDataDirectory(int node) throws IOException {
        Directories.delete(resolveDataDirectory(node));
    }

    /** Restores the copy by recreating the directory and its files, as restoring a file backup does. */
    void restoreAsNewFiles(int node) throws IOException {
        Directories.delete(resolveDataDirectory(node));
        copyRecursively(resolveBackupDirectory(node), resolveDataDirectory(node));
    }

    /** Restores the copy by overwriting the existing files in place, as reverting a virtual machine snapshot does. */
    void restoreInPlace(int node) throws IOException {
        for (Path file : Directories.listBottomUp(resolveDataDirectory(node))) {
            if (!Files.exists(resolveBackupDirectory(node)
                    .resolve(resolveDataDirectory(node).relativize(file)))) {
                Files.delete(file);
            }
        }
        for (Path file : Directories.listBottomUp(resolveBackupDirectory(node))) {
            Path target = resolveDataDirectory(node)
                    .resolve(resolveBackupDirectory(node).relativize(file));
            if (Files.isDirectory(file)) {
                Files.createDirectories(target);
            } else {
                Files.write(target, Files.readAllBytes(file));
            }
        }
    }

    private static void copyRecursively(Path from, Path to) throws IOException {
        List<Path> files = Directories.listBottomUp(from);
        for (int i = files.size() - 1; i >= 0; i--) {
            Files.copy(files.get(i), to.resolve(from.relativize(files.get(i))), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
