package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Avoids repeating runs by copying results from earlier {@linkplain dev.regente.sim.sweep sweeps} in the same
 * directory. An earlier sweep qualifies if it ran on the same build and differs only in its range of seeds.
 */
final class EarlierResultCopier {
    private static final ObjectMapper JSON = new ObjectMapper();

    private EarlierResultCopier() {}

    /**
     * Finds the runs that a shard (one part of the sweep) still lacks but that an earlier sweep has already computed,
     * and appends their results to the shard's file. Each copied result gets the run number that it has in this sweep.
     *
     * @param file the path of the shard's result file
     * @param rows that same file, opened for appending
     */
    static void copyMissingResults(SweepPlan plan, Shard shard, Path file, ShardFile rows) throws IOException {
        List<Path> others;
        try (Stream<Path> files = Files.list(file.toAbsolutePath().getParent())) {
            // Skip this shard's own file: opening it again would release this process's lock on it.
            others = files.filter(each -> each.toString().endsWith(".shard") && !each.endsWith(file.getFileName()))
                    .sorted()
                    .toList();
        }
        others = others.stream()
                .filter(other -> hasSameGridAndBuild(other, plan))
                .toList();
        if (!plan.unverifiedKernels().isEmpty()) {
            // The user vouches only for the kernel of the last sweep. If that is this one, it began without earlier
            // rows.
            others = !rows.completedRuns().isEmpty()
                    ? List.of()
                    : others.stream()
                            .max(Comparator.comparingLong(
                                    other -> other.toFile().lastModified()))
                            .stream()
                            .toList();
        }
        for (Path other : others) {
            copyMissingResults(other, ShardFile.readHeader(other).runs() / plan.pointCount(), plan, shard, rows);
        }
    }

    private static boolean hasSameGridAndBuild(Path other, SweepPlan plan) {
        ShardFile.Head head = ShardFile.readHeader(other);
        return head != null
                && plan.gridDigest().equals(head.grid())
                && plan.codeChecksum().equals(head.program())
                && !plan.digest().equals(head.digest());
    }

    private static void copyMissingResults(Path other, int seeds, SweepPlan plan, Shard shard, ShardFile rows)
            throws IOException {
        List<ShardFile.Row> earlier;
        try {
            earlier = ShardFile.read(other).rows();
        } catch (IllegalArgumentException e) {
            // The earlier file is damaged, so its runs will be computed again.
            return;
        }
        try (RandomAccessFile in = new RandomAccessFile(other.toFile(), "r")) {
            for (ShardFile.Row row : earlier) {
                String json = row.readJson(in);
                int run = plan.findRunNumber(
                        row.run() / seeds, JSON.readTree(json).get("seed").asLong());
                int place = run < 0 ? -1 : shard.indexOf(run);
                if (place >= 0 && !rows.completedRuns().get(place)) {
                    rows.append("{\"i\":" + run + json.substring(json.indexOf(',')));
                    rows.completedRuns().set(place);
                }
            }
        }
    }
}
