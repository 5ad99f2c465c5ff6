package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Finds the lines of a scenario that acted in no run of a sweep. */
final class IdleLineFinder {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The lines that were idle in all runs of one combination of parameter values, and one of these runs. */
    private record Point(int run, Map<String, String> idleLines) {}

    private IdleLineFinder() {}

    /**
     * Returns each such line with the reason from one run. Runs that a violation has cut short do not count.
     *
     * @param linesOfRun tells whether the scenario of a run has a line, because a parameter may change the lines
     */
    static Map<String, String> find(List<Path> shards, IntFunction<Predicate<String>> linesOfRun) throws IOException {
        Map<JsonNode, Point> points = new HashMap<>();
        Map<String, String> found = new TreeMap<>();
        for (Path shard : shards) {
            try (RandomAccessFile file = new RandomAccessFile(shard.toFile(), "r")) {
                for (ShardFile.Row place : ShardFile.read(shard).rows()) {
                    JsonNode row = JSON.readTree(place.readJson(file));
                    Map<String, String> idle = new TreeMap<>();
                    row.path("idleLines")
                            .forEach(each -> idle.put(
                                    each.path("line").asText(), each.path("why").asText()));
                    if (row.path("violations").asInt() == 0) {
                        idle.forEach(found::putIfAbsent);
                        Point point = points.computeIfAbsent(row.get("point"), any -> new Point(place.run(), idle));
                        point.idleLines().keySet().retainAll(idle.keySet());
                    }
                }
            }
        }
        for (Point point : points.values()) {
            if (!found.isEmpty()) {
                found.keySet().removeIf(linesOfRun.apply(point.run()).and(line -> !point.idleLines()
                        .containsKey(line)));
            }
        }
        return found;
    }
}
