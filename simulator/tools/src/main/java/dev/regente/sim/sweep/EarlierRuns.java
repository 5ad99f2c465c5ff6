package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Avoids repeating runs by copying results from earlier sweeps in the same directory. A sweep qualifies if it ran on
 * the same build and differs only in its range of seeds.
 */
final class EarlierRuns {
    private static final ObjectMapper JSON = new ObjectMapper();

    private EarlierRuns() {}

    /** Appends to the shard each missing row that an earlier sweep has, renumbered for this sweep. */
    static void copy(SweepPlan plan, Shard shard, Path file, ShardFile rows) throws IOException {
        List<Path> others;
        try (Stream<Path> files = Files.list(file.toAbsolutePath().getParent())) {
            // Skip this shard's own file: opening it again would release this process's lock on it.
            others = files.filter(each -> each.toString().endsWith(".shard") && !each.endsWith(file.getFileName()))
                    .sorted()
                    .toList();
        }
        for (Path other : others) {
            ShardFile.Head head = ShardFile.headOf(other);
            if (head != null
                    && plan.gridDigest().equals(head.grid())
                    && plan.program().equals(head.program())
                    && !plan.digest().equals(head.digest())) {
                copy(other, head.runs() / plan.points(), plan, shard, rows);
            }
        }
    }

    private static void copy(Path other, int seeds, SweepPlan plan, Shard shard, ShardFile rows) throws IOException {
        List<ShardFile.Row> earlier;
        try {
            earlier = ShardFile.read(other).rows();
        } catch (IllegalArgumentException e) {
            return; // a damaged file: its runs are computed again
        }
        try (RandomAccessFile in = new RandomAccessFile(other.toFile(), "r")) {
            for (ShardFile.Row row : earlier) {
                String json = row.json(in);
                int run = plan.run(
                        row.run() / seeds, JSON.readTree(json).get("seed").asLong());
                int place = run < 0 ? -1 : shard.place(run);
                if (place >= 0 && !rows.done().get(place)) {
                    rows.append("{\"i\":" + run + json.substring(json.indexOf(',')));
                    rows.done().set(place);
                }
            }
        }
    }
}
