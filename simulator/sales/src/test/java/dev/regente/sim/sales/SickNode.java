package dev.regente.sim.sales;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A fault of the highest node that begins at its start or while it leads, and lasts or recurs until the end. Times are in milliseconds.
 *
 * @param upMillis how long the node runs between two pauses or crashes
 * @param downMillis the length of each pause or crash; 0 for other faults
 */
record SickNode(int nodes, Times times, String kind, List<String> faults, int upMillis, int downMillis) {
    record Times(int heartbeat, int timeout, int lease) {
        int shorter() {
            return Math.min(timeout, lease);
        }

        int longer() {
            return Math.max(timeout, lease);
        }

        int faultBegin() {
            return 4 * longer();
        }

        /** The end of L1's bound. */
        int settled() {
            return faultBegin() + 16 * timeout + 2 * lease;
        }

        int end() {
            return settled() + Math.max(300_000, 200 * timeout);
        }
    }

    static final List<Times> TIMES = List.of(
            new Times(100, 500, 500),
            new Times(100, 1000, 500),
            new Times(100, 3000, 500),
            new Times(100, 500, 3000),
            new Times(500, 3000, 3000));

    /** Returns slowness around each limit, and absences that just end a leadership, both frequent and rare. */
    static List<SickNode> list(int nodes, Times times) {
        List<SickNode> all = new ArrayList<>();
        for (int millis : new int[] {
            times.shorter() - times.heartbeat() / 2,
            times.shorter() * 12 / 10,
            times.longer() * 6 / 10,
            times.longer() * 15 / 10
        }) {
            all.add(of(nodes, times, "slow links", "slow-link: N--any, by: " + millis / 2 + "ms", 0, 0));
            all.add(of(nodes, times, "slow disk", "slow-disk: N, by: " + millis + "ms", 0, 0));
        }
        for (int millis : new int[] {times.heartbeat() / 2, times.heartbeat() * 2}) {
            all.add(of(nodes, times, "slow process", "slow-node: N, by: " + millis + "ms", 0, 0));
        }
        int down = times.shorter() * 14 / 10;
        for (int up : new int[] {times.longer() * 2, times.longer() * 20}) {
            String cycle =
                    ", up: " + up + "ms, down: " + down + "ms, for: " + (times.end() - times.faultBegin()) + "ms";
            all.add(of(nodes, times, "flapping links", "flap: N--any" + cycle, 0, 0));
            all.add(of(nodes, times, "crashes", "flap: N" + cycle, up, down));
            List<String> pauses = IntStream.iterate(
                            times.faultBegin(), at -> at + down < times.end(), at -> at + up + down)
                    .mapToObj(at -> "{ at: " + at + "ms, pause: " + nodes + ", for: " + down + "ms }")
                    .toList();
            all.add(new SickNode(nodes, times, "pauses", pauses, up, down));
        }
        String distant = "{ at: 0s, slow-link: " + nodes + "--any, by: " + times.shorter() / 2 + "ms }";
        all.add(new SickNode(nodes, times, "slow links", List.of(distant), 0, 0));
        return all.stream().distinct().toList();
    }

    private static SickNode of(int nodes, Times times, String kind, String fault, int up, int down) {
        String entry = "{ at: " + times.faultBegin() + "ms, " + fault.replace("N", Integer.toString(nodes)) + " }";
        return new SickNode(nodes, times, kind, List.of(entry), up, down);
    }

    /** Returns whether the node is starved, as the guarantees define it. */
    boolean isStarved() {
        return LastingFault.isStarving(faults.get(0), nodes, times.heartbeat());
    }

    /** Returns whether the settings tell the cluster to wait for the node: it is back within the timeout or the lease. */
    boolean isWaitedOut(String safety) {
        return downMillis > 0 && downMillis < (safety.equals("leased") ? times.longer() : times.timeout());
    }

    @Override
    public String toString() {
        return nodes + " nodes, " + times + ", " + faults.get(0)
                + (faults.size() > 1 ? " after each " + upMillis + "ms" : "");
    }
}
