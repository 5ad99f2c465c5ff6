package dev.regente.bench.sales;

import dev.regente.bench.tool.CommandLineArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives individual processes a wrong wall clock, by loading the library libfaketime (from Debian's package {@code
 * faketime}) into them. The machine's own clock and the monotonic clocks are not changed.
 *
 * @param library the path of libfaketime
 * @param directory the directory for the files that hold the clock offset of each node
 */
record FakeClocks(Path library, Path directory) {
    private static final Path LIBRARIES = Path.of("/usr/lib");
    /**
     * The relative path of the single-threaded variant of libfaketime. The multi-threaded variant is avoided, because
     * its locks make each reading of the clock take 40 microseconds.
     */
    private static final String LIBRARY = "faketime/libfaketime.so.1";

    /**
     * Looks for the library, and returns empty if it is not installed.
     *
     * @param directory the directory for the files that hold the clock offset of each node
     */
    static Optional<FakeClocks> find(Path directory) throws IOException {
        if (!Files.isDirectory(LIBRARIES)) {
            return Optional.empty();
        }
        try (Stream<Path> found = Files.list(LIBRARIES)) {
            return Stream.concat(Stream.of(LIBRARIES), found)
                    .map(each -> each.resolve(LIBRARY))
                    .filter(Files::exists)
                    .findFirst()
                    .map(library -> new FakeClocks(library, directory));
        }
    }

    /** Returns the command prefix that gives a node its own wall clock. */
    List<String> buildCommandPrefix(int node) {
        return CommandLineArguments.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + offsetFile(node),
                "FAKETIME_CACHE_DURATION=1",
                "DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0", // without this setting, the JVM's timed waits become busy loops
                "NO_FAKE_STAT=1");
    }

    /** Sets how many days the clock of {@code node} is ahead. The node notices within a second. */
    void setAhead(int node, int days) throws IOException {
        Files.writeString(offsetFile(node), "+" + days + "d\n");
    }

    private Path offsetFile(int node) {
        return directory.resolve("clock-" + node);
    }
}
