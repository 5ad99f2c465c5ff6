package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.election.picocli.TimingOptions;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options that all election benchmarks share. */
final class ClusterOptions {
    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3",
            description = "Number of voting nodes; give several comma-separated values to compare them (default: 3).")
    List<Integer> sizes;

    @Option(
            names = "--algorithm",
            split = ",",
            defaultValue = "bully",
            description = "Election algorithms to measure: bully, ring or bully,ring (default: bully).")
    List<String> algorithms;

    @Option(
            names = "--safety",
            split = ",",
            defaultValue = "tokens,leased",
            description = "Safety levels to measure, separated by commas (default: tokens,leased).")
    List<String> levels;

    @Mixin
    TimingOptions timing;

    /** Throws if a cluster size is out of range or a duration is zero. */
    void validate() {
        sizes.forEach(nodes -> AbstractBenchmark.requireBetween("--nodes", nodes, 2, 9));
        if (timing.heartbeat().isZero()
                || timing.timeout().isZero()
                || timing.lease().isZero()) {
            throw new IllegalArgumentException("--heartbeat, --timeout and --lease must be greater than 0");
        }
    }

    /**
     * Returns the number of nodes, for a benchmark that measures only one configuration. Throws if the options are
     * invalid, or if the user gave several cluster sizes or algorithms.
     */
    int requireSingleSize() {
        validate();
        if (sizes.size() != 1 || algorithms.size() != 1) {
            throw new IllegalArgumentException(
                    "this benchmark takes only one value for --nodes and one for --algorithm");
        }
        return sizes.get(0);
    }
}
