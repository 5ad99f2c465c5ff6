package dev.regente.sim.cli;

import dev.regente.sim.core.StableHash;
import dev.regente.sim.sweep.MergedSweep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Chooses among the sweeps of a folder, of which there are several after seeds were added. */
final class SweepChoice {
    private SweepChoice() {}

    /**
     * Returns the largest sweep if it has every row of the others, with the same results.
     *
     * @param sweeps the shards or the JSON Lines file of each sweep
     */
    static Optional<List<Path>> findContaining(Collection<List<Path>> sweeps) throws IOException {
        if (sweeps.size() == 1) {
            return sweeps.stream().findFirst();
        }
        Map<List<Path>, long[]> rows = new LinkedHashMap<>();
        for (List<Path> sweep : sweeps) {
            rows.put(sweep, hashRows(sweep));
        }
        List<Path> largest = Collections.max(sweeps, Comparator.comparingInt(sweep -> rows.get(sweep).length));
        long[] all = rows.remove(largest);
        // A sweep that was interrupted may have few rows so far, and yet be the one that the user means.
        boolean containsOthers = sweeps.stream()
                        .allMatch(sweep -> sweep.equals(largest)
                                || countPlannedRuns(sweep, rows.get(sweep).length)
                                        < countPlannedRuns(largest, all.length))
                && rows.values().stream()
                        .flatMapToLong(Arrays::stream)
                        .allMatch(row -> Arrays.binarySearch(all, row) >= 0);
        return containsOthers ? Optional.of(largest) : Optional.empty();
    }

    /** Returns a file of the sweep that was written last. */
    static Path findNewest(Collection<List<Path>> sweeps) {
        return sweeps.stream()
                .flatMap(List::stream)
                .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                .orElseThrow();
    }

    private static int countPlannedRuns(List<Path> sweep, int rows) {
        return MergedSweep.readRunCount(sweep.get(0)).orElse(rows);
    }

    /** Returns the sorted hashes of the rows, without their run numbers, which depend on the range of seeds. */
    private static long[] hashRows(List<Path> files) throws IOException {
        LongStream.Builder hashes = LongStream.builder();
        for (Path file : files) {
            // This charset also reads a last row that was cut off within a letter.
            try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                lines.map(line -> line.replaceFirst("\t.*", ""))
                        .filter(row -> row.startsWith("{\"i\":") && row.endsWith("}"))
                        .forEach(row -> hashes.add(StableHash.of(row.substring(row.indexOf(',') + 1))));
            }
        }
        return hashes.build().sorted().toArray();
    }
}
