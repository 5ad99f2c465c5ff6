package dev.regente.sim.files;

import dev.regente.election.platform.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists and deletes whole directories. Does not follow symbolic links. */
public final class Directories {
    private Directories() {}

    /**
     * Lists a directory and all its contents recursively. Each directory comes after its contents, which is the order
     * needed for deleting them.
     */
    public static List<Path> listBottomUp(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /** Deletes a directory and all its contents. Does nothing if the directory does not exist. */
    public static void delete(Path directory) throws IOException {
        AtomicFiles.deleteTree(directory);
    }
}
