package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the lines of a scenario that acted in no run of a sweep. */
final class IdleLineFinder {
    private static final ObjectMapper JSON = new ObjectMapper();

    private IdleLineFinder() {}

    /**
     * Returns a message for each such line. Runs that a violation has cut short do not count.
     *
     * @param pointsByLine the number of points that have a line, unless all have it
     */
    static List<String> find(List<Path> shards, Map<String, Integer> pointsByLine) throws IOException {
        Map<JsonNode, Map<String, String>> idleByPoint = new HashMap<>(); // its order does not affect the result
        Map<String, String> reasons = new TreeMap<>();
        for (Path shard : shards) {
            try (RandomAccessFile file = new RandomAccessFile(shard.toFile(), "r")) {
                for (ShardFile.Row place : ShardFile.read(shard).rows()) {
                    JsonNode row = JSON.readTree(place.readJson(file));
                    Map<String, String> idle = new TreeMap<>();
                    row.path("idleLines")
                            .forEach(each -> idle.put(
                                    each.path("line").asText(), each.path("why").asText()));
                    if (row.path("violations").asInt() == 0) {
                        idle.forEach(reasons::putIfAbsent);
                        idleByPoint
                                .computeIfAbsent(row.get("point"), any -> idle)
                                .keySet()
                                .retainAll(idle.keySet());
                    }
                }
            }
        }
        List<String> found = new ArrayList<>();
        reasons.forEach((line, why) -> {
            long points = idleByPoint.values().stream()
                    .filter(idle -> idle.containsKey(line))
                    .count();
            if (points == pointsByLine.getOrDefault(line, idleByPoint.size())) {
                found.add(IdleLines.describe(line, why));
            }
        });
        return found;
    }
}
