package dev.regente.bench.sales;

import dev.regente.sim.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Copies of the data directories of nodes, to restore them later. A node must be paused or stopped while its files are
 * copied.
 *
 * @param directory contains the data directories {@code node-1} and so on
 */
record DirectoryCopies(Path directory) {

    private Path data(int node) {
        return directory.resolve("node-" + node);
    }

    private Path copy(int node) {
        return directory.resolve("copy-of-node-" + node);
    }

    /** Replaces the copy of a node's directory. */
    void save(int node) throws IOException {
        Directories.delete(copy(node));
        copy(data(node), copy(node));
    }

    /** Deletes a node's data directory. */
    void delete(int node) throws IOException {
        Directories.delete(data(node));
    }

    /** Restores the copy in new files, as from a backup of the directory. */
    void restoreFolder(int node) throws IOException {
        Directories.delete(data(node));
        copy(copy(node), data(node));
    }

    /** Restores the copy by overwriting the existing files in place, as reverting a virtual machine snapshot does. */
    void restoreDisk(int node) throws IOException {
        for (Path file : Directories.contentFirst(data(node))) {
            if (!Files.exists(copy(node).resolve(data(node).relativize(file)))) {
                Files.delete(file);
            }
        }
        for (Path file : Directories.contentFirst(copy(node))) {
            Path target = data(node).resolve(copy(node).relativize(file));
            if (Files.isDirectory(file)) {
                Files.createDirectories(target);
            } else {
                Files.write(target, Files.readAllBytes(file));
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> files = Directories.contentFirst(from);
        for (int i = files.size() - 1; i >= 0; i--) {
            Files.copy(files.get(i), to.resolve(from.relativize(files.get(i))), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
