package dev.regente.sim.replay;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** The times from a leader's crash to the next election, in drawn clusters that lose messages and have another node down. */
record Failovers(long medianMillis, long p99Millis) {
    private static final long CRASH_MILLIS = 4_000;
    private static final long END_MILLIS = 13_000;

    /** The times and the drift are the defaults of 0.14.0, so that only the kernels differ from that release. */
    private static final String SCENARIO = """
            seed: %d
            until: %dms
            cluster: { algorithm: %s, safety: %s, nodes: %d, heartbeat: 100ms, timeout: 500ms, lease: 500ms, max-clock-drift: 1%% }
            network: { latency: { uniform: [1ms, %dms] }, loss: %d%% }
            faults: [{ at: %dms, crash: leader, silent: %b }%s]
            """;

    private static final class Stopwatch implements Checker {
        private final long crashMillis;
        private long electedMillis = END_MILLIS;

        Stopwatch(long crashMillis) {
            this.crashMillis = crashMillis;
        }

        @Override
        public void after(Occurrence occurrence, World world) {
            long now = world.now() / 1_000_000;
            if (now >= crashMillis
                    && occurrence.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance)) {
                electedMillis = Math.min(electedMillis, now);
            }
        }
    }

    static Failovers measure(String algorithm, String safety, int[] seeds) {
        long[] millis = Arrays.stream(seeds)
                .parallel()
                .mapToLong(seed -> measure(algorithm, safety, seed))
                .sorted()
                .toArray();
        return new Failovers(millis[millis.length / 2], millis[millis.length * 99 / 100]);
    }

    private static long measure(String algorithm, String safety, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = 3 + 2 * random.nextInt(3);
        long crashMillis = CRASH_MILLIS + random.nextInt(100);
        String other = nodes > 3 && random.nextBoolean()
                ? ", { at: 1s, crash: " + random.nextInt(1, nodes + 1) + ", silent: true }"
                : "";
        String yaml = SCENARIO.formatted(
                seed,
                END_MILLIS,
                algorithm,
                safety,
                nodes,
                random.nextInt(2, 40),
                random.nextInt(3),
                crashMillis,
                random.nextBoolean(),
                other);
        Stopwatch watch = new Stopwatch(crashMillis);
        new ScenarioRun(ScenarioYaml.read("failover", yaml)).run(Choices.seeded(seed), List.of(watch));
        return watch.electedMillis - crashMillis;
    }

    @Override
    public String toString() {
        return "median " + medianMillis + " ms, 99th percentile " + p99Millis + " ms";
    }
}
