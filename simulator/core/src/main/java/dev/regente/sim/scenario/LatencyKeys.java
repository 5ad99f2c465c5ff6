package dev.regente.sim.scenario;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the keys of a scenario's YAML that name a latency's distribution. A latency uses only one of them. */
final class LatencyKeys {
    private LatencyKeys() {}

    /** If {@code path} leads into a distribution, returns a copy without the other distributions of that latency. */
    static YamlTree withoutOtherDistributions(YamlTree root, List<String> path) {
        YamlTree rest = root;
        for (int i = 0; i < path.size(); i++) {
            String chosen = path.get(i);
            YamlTree latency = root.find(path.subList(0, i));
            if (isDistributionMap(latency, path.subList(0, i)) && ValueFormats.DISTRIBUTIONS.contains(chosen)) {
                rest = root.withValueAt(
                        path.subList(0, i),
                        latency.filterKeys(key -> key.equals(chosen) || !ValueFormats.DISTRIBUTIONS.contains(key)));
            }
        }
        return rest;
    }

    private static boolean isDistributionMap(YamlTree tree, List<String> path) {
        String latencies = "network\\.(latency|between\\.[^.]*)|storage\\.sync|faults\\.[0-9]+\\.(at|every|lasting)";
        return tree != null && tree.isMap() && String.join(".", path).matches(latencies);
    }

    /** Adds a warning for each distribution that is ignored, in and below the value at {@code path}. */
    static void warnOfIgnored(YamlTree tree, List<String> path, List<String> warnings) {
        if (isDistributionMap(tree, path)) {
            List<String> named =
                    ValueFormats.DISTRIBUTIONS.stream().filter(tree::has).toList();
            named.stream()
                    .skip(1)
                    .forEach(key -> warnings.add(tree.keyAsScalar(key)
                            .createError(
                                    "\"" + key + "\" is ignored, because a latency has only one distribution, here \""
                                            + named.get(0) + "\"; remove one")
                            .getMessage()));
        }
        int size = tree.isList() ? tree.items().size() : 0;
        List<String> keys = tree.isMap()
                ? tree.keys()
                : IntStream.range(0, size).mapToObj(Integer::toString).toList();
        for (String key : path.size() < 3 ? keys : List.<String>of()) {
            warnOfIgnored(
                    tree.find(List.of(key)),
                    Stream.concat(path.stream(), Stream.of(key)).toList(),
                    warnings);
        }
    }
}
