package dev.regente.sim.sales;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Two or three of five or seven nodes that are far from the others, from their start or from a time at which one of them leads.
 * Half of the round trips are within a heartbeat interval of the longest that a leader can afford. Times are in milliseconds.
 *
 * @param changesLease whether the distant nodes restart with a longer lease
 * @param isAtLimit whether some of their round trips are short enough for a leader, and some too long
 * @param lastingMillis how long a leadership must last to count
 */
record DistantNodes(
        String yaml,
        String kind,
        boolean changesLease,
        boolean isAtLimit,
        int beginMillis,
        int boundMillis,
        int lastingMillis) {
    static DistantNodes draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SickNode.Times times = SickNode.TIMES.get(Math.max(0, random.nextInt(SickNode.TIMES.size() + 2) - 2));
        boolean isLeased = random.nextInt(3) > 0;
        String algorithm = random.nextBoolean() ? "bully" : "ring";
        int nodes = random.nextBoolean() ? 5 : 7;
        int distant = nodes == 7 && random.nextBoolean() ? 3 : 2;
        int begin = random.nextBoolean() ? 0 : times.faultBegin() + random.nextInt(times.heartbeat());
        int lowest = nodes - distant + 1 - (begin == 0 && random.nextInt(5) == 0 ? random.nextInt(nodes - distant) : 0);
        int validity = isLeased ? Math.min(times.timeout(), times.lease() * 98 / 100 - 1) : times.timeout();
        int roundTrip = validity
                - 2 * times.heartbeat()
                + random.nextInt(2 * (random.nextBoolean() ? times.heartbeat() : times.timeout()));

        List<String> faults = new ArrayList<>();
        for (int far = lowest; far < lowest + distant; far++) {
            for (int near = 1; near <= nodes; near++) {
                if (near < lowest || near >= lowest + distant) {
                    faults.add("{ at: %dms, slow-link: %d--%d, by: %dms }".formatted(begin, far, near, roundTrip / 2));
                }
            }
        }
        if (begin > 0 && random.nextBoolean()) {
            faults.add("{ at: %dms, crash: leader, for: 50ms }".formatted(begin));
        }
        // As in a rolling change, the distant nodes may already have a lease that would be long enough for them.
        boolean changesLease = isLeased && random.nextInt(4) == 0;
        for (int far = lowest; far < lowest + distant && changesLease; far++) {
            faults.add("{ at: %dms, crash: %d, for: 10ms }".formatted(begin + 100, far));
        }
        // The network adds 2 to 10 ms to each round trip.
        int slack = validity - times.heartbeat() - roundTrip / 2 * 2;
        boolean isAtLimit = slack > 2 && slack < 10;
        int bound = 16 * times.timeout() + (isLeased ? 2 * times.lease() : 0);
        int lasting = 2 * times.longer() + 10 * times.heartbeat();
        String safety = isLeased ? "leased" : "tokens";
        String yaml = """
                seed: %d
                until: %dms
                cluster: { algorithm: %s, safety: %s, nodes: %d, heartbeat: %dms, timeout: %dms, lease: %dms, max-clock-drift: 1%%, settings: { %s } }
                network: { latency: { uniform: [1ms, 5ms] } }
                faults: %s
                """.formatted(
                        seed,
                        begin + bound + lasting,
                        algorithm,
                        safety,
                        nodes,
                        times.heartbeat(),
                        times.timeout(),
                        times.lease(),
                        changesLease ? "restart-lease: " + (times.lease() + roundTrip) + "ms" : "",
                        faults);
        return new DistantNodes(
                yaml,
                "%s at %s, %d of %d".formatted(algorithm, safety, distant, nodes),
                changesLease,
                isAtLimit,
                begin,
                bound,
                lasting);
    }
}
