package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Merges the result files of a {@linkplain dev.regente.sim.sweep sweep} that was split into parts (shards). Each file
 * has one row per run, and the output is sorted by run number. The output is byte-identical for any number of shards,
 * whether or not they were interrupted. Missing runs, duplicate runs and shards of different sweeps are rejected. Only
 * the positions of the rows are kept in memory.
 */
public final class MergedSweep {
    private static final int NAMED_RANGES = 10;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Where the result of a run is stored: the index of the shard file, and the row in that file. */
    private record RowLocation(int file, ShardFile.Row row) {}

    private final List<Path> files;
    private final ShardFile.Head head;
    private final RowLocation[] places;
    private final Set<String> environments = new TreeSet<>();
    private boolean severalPrograms;

    private MergedSweep(List<Path> files, ShardFile.Head head) {
        this.files = files;
        this.head = head;
        this.places = new RowLocation[head.runs()];
    }

    /**
     * Reads and checks the shards.
     *
     * @throws IllegalArgumentException if they are not one complete sweep; the message says what is missing
     */
    public static MergedSweep of(List<Path> files) throws IOException {
        MergedSweep merge = null;
        for (int i = 0; i < files.size(); i++) {
            ShardFile.Content content = ShardFile.read(files.get(i));
            if (content.head() == null) {
                throw new IllegalArgumentException(files.get(i) + " is empty; run this shard again");
            }
            if (merge == null) {
                merge = new MergedSweep(files, content.head());
            }
            merge.addShard(i, content);
        }
        if (merge == null) {
            throw new IllegalArgumentException("there is no shard to merge");
        }
        merge.checkComplete();
        return merge;
    }

    /** Returns the number of runs of the whole sweep to which a shard belongs; empty if the file is no shard. */
    public static Optional<Integer> readRunCount(Path shard) {
        return Optional.ofNullable(ShardFile.readHeader(shard)).map(ShardFile.Head::runs);
    }

    /** Returns the number of runs. */
    public int runCount() {
        return head.runs();
    }

    /** Returns the name of the scenario. */
    public String scenarioName() {
        return head.name();
    }

    private void addShard(int file, ShardFile.Content content) {
        if (!content.head().digest().equals(head.digest())) {
            throw new IllegalArgumentException(files.get(0) + " and " + files.get(file)
                    + " belong to different sweeps (digests " + head.digest() + " and "
                    + content.head().digest() + ")");
        }
        severalPrograms |= !Objects.equals(content.head().program(), head.program());
        environments.add(Objects.requireNonNullElse(content.head().environment(), "unknown"));
        Map<Integer, Path> doubled = new TreeMap<>();
        for (ShardFile.Row row : content.rows()) {
            if (places[row.run()] != null) {
                doubled.put(row.run(), files.get(places[row.run()].file()));
            }
            places[row.run()] = new RowLocation(file, row);
        }
        doubled.entrySet().stream().findFirst().ifPresent(first -> {
            throw new IllegalArgumentException("run " + first.getKey() + " is in " + first.getValue() + " and in "
                    + files.get(file) + (doubled.size() > 1 ? ", and so are " + (doubled.size() - 1) + " more" : "")
                    + "; merge each shard once, and shards of the same split only");
        });
    }

    private void checkComplete() {
        List<String> ranges = new ArrayList<>();
        int missing = 0;
        for (int run = 0; run < places.length; run++) {
            if (places[run] == null) {
                int from = run;
                while (run + 1 < places.length && places[run + 1] == null) {
                    run++;
                }
                missing += run - from + 1;
                ranges.add(from == run ? "" + from : from + "-" + run);
            }
        }
        if (missing > 0) {
            int more = ranges.size() - NAMED_RANGES;
            throw new IllegalArgumentException(missing + " of " + head.runs() + " runs are missing: "
                    + String.join(", ", ranges.subList(0, Math.min(NAMED_RANGES, ranges.size())))
                    + (more > 0 ? " and " + more + " more ranges" : "")
                    + "; add the missing shards, or restart the interrupted ones, which resume where they stopped");
        }
    }

    /** Returns true if the shards were computed by different builds of the program, whose results may differ. */
    public boolean hasShardsFromDifferentBuilds() {
        return severalPrograms;
    }

    /**
     * Returns the scenario as canonical YAML, including its overridden settings and the varied parameters.
     *
     * @throws IllegalArgumentException if the first shard was written by an older version that did not store the
     *     scenario
     */
    String scenarioYaml() {
        if (head.scenario() == null) {
            throw new IllegalArgumentException(files.get(0)
                    + " was written by an older version, which did not store the scenario; run the sweep again");
        }
        return head.scenario();
    }

    /**
     * Returns the distinct environments (program, Java and operating system versions) in which the shards were started.
     */
    Set<String> environments() {
        return environments;
    }

    /** Returns whether any shard was started by a build with uncommitted changes. */
    public boolean ranOnUncommittedCode() {
        return environments.stream().anyMatch(each -> each.contains("-dirty,"));
    }

    /** Returns a message for each fault or expectation that acted in no run. */
    public List<String> findIdleLines() throws IOException {
        return IdleLineFinder.find(files, Objects.requireNonNullElse(head.pointsByLine(), Map.of()));
    }

    /** Returns the number of runs that failed. */
    public long countFailedRuns() {
        return Arrays.stream(places).filter(place -> !place.row().held()).count();
    }

    /** Receives each row, in the order of the runs. */
    private interface RowConsumer {
        void accept(String json) throws IOException;
    }

    private void forEachRow(RowConsumer rows) throws IOException {
        RandomAccessFile[] open = new RandomAccessFile[files.size()];
        try {
            for (RowLocation place : places) {
                int file = place.file();
                if (open[file] == null) {
                    open[file] = new RandomAccessFile(files.get(file).toFile(), "r");
                }
                rows.accept(place.row().readJson(open[file]));
            }
        } finally {
            for (RandomAccessFile file : open) {
                if (file != null) {
                    file.close();
                }
            }
        }
    }

    /** Writes the rows as JSON, one on each line. */
    public void writeJsonLines(Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            forEachRow(json -> out.write(json + '\n'));
        }
    }

    /** Writes the rows as a {@link SweepCsvTable} in CSV. */
    public void writeCsv(Path file) throws IOException {
        SweepCsvTable table = new SweepCsvTable();
        forEachRow(table::registerColumns);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write(table.formatHeader());
            forEachRow(json -> out.write(table.formatLine(json)));
        }
    }

    /** Returns the lines of a {@link SweepTotals}. */
    public List<String> summarize() throws IOException {
        SweepTotals totals = new SweepTotals();
        forEachRow(json -> totals.add(JSON.readTree(json)));
        return totals.describe();
    }
}
