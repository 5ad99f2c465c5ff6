package dev.regente.sim.experiment;

import static dev.regente.sim.experiment.IdealCluster.MILLI;
import static dev.regente.sim.experiment.IdealCluster.range;

import dev.regente.sim.core.Latency;
import java.util.List;

/** Compares theory and simulation of three versions of Bully: the textbooks', the published one and a modified one. */
record BullyTheory(Comparison table, long seed) {
    private static final String BULLY = "bully";
    private static final String PUBLISHED = "bully-1982";
    private static final String MODIFIED = "bully-grant";

    /** Adds the comparison rows, for clusters of up to {@code largest} nodes. */
    void compare(int largest) {
        table.section("Bully as textbooks have it");
        for (int n = 3; n <= 16; n++) {
            for (int i = 1; i <= n; i++) {
                compareSingleStarter(n, i);
            }
        }
        for (int n = 32; n <= largest; n *= 2) {
            IdealCluster crashed = IdealCluster.of(BULLY, n).down(List.of(n));
            table.of(BULLY, n).exact("n crashed, 1 starts: sent", Theory.bullySent(n, 1), sent(crashed, 1));
            table.of(BULLY, n).exact("n crashed, all start: sent", Theory.bullySent(n, 1), sent(crashed));
        }
        for (int n : new int[] {5, 8, 12}) {
            for (int i = 1; i < n; i++) {
                compareRandomDelays(n, i);
            }
        }
        table.section("Bully as published, and modified");
        for (int n : new int[] {3, 5, 8, 16, 32, 64}) {
            IdealCluster crashed = IdealCluster.of(PUBLISHED, n).down(List.of(n));
            table.of(PUBLISHED, n).exact("n crashed, n-1 elects: 1 + 6(n-2)", 1 + 6 * (n - 2), sent(crashed, n - 1));
            table.of(PUBLISHED, n).exact("n crashed, all elect: 1 + 8(n-2)", 1 + 8 * (n - 2), sent(crashed));
        }
        for (int n : new int[] {3, 5, 8, 16, 32}) {
            IdealCluster up = IdealCluster.of(MODIFIED, n);
            for (int i = 1; i < n; i++) {
                double sent = sent(up.down(List.of(n)), i);
                table.of(MODIFIED, n).exact("n crashed, " + i + " starts: sent", Theory.bullyGrant(n, i), sent);
            }
            table.of(MODIFIED, n).exact("nobody down, 1 starts: 3n-2", 3 * n - 2, sent(up, 1));
        }
    }

    private void compareSingleStarter(int n, int i) {
        IdealCluster up = IdealCluster.of(BULLY, n).starters(List.of(i));
        table.of(BULLY, n).exact("nobody down, " + i + " starts: sent", Theory.bullyAllUp(n, i), sent(up));
        if (i < n) {
            Measured run = up.down(List.of(n)).run(seed);
            String what = "n crashed, " + i + " starts: ";
            table.of(BULLY, n).exact(what + "sent", Theory.bullySent(n, i), run.totalMessages());
            table.of(BULLY, n).exact(what + "delivered", Theory.bullyDelivered(n, i), run.deliveredMessages());
            table.of(BULLY, n).exact(what + "last told at", i < n - 1 ? 5 : 4, run.number("agreedAtMillis"));
        }
    }

    /** Checks that the number of sent messages depends neither on the delays nor on the other starters. */
    private void compareRandomDelays(int n, int lowest) {
        IdealCluster world = IdealCluster.of(BULLY, n)
                .down(List.of(n))
                .starters(range(lowest, Math.min(n, lowest + 2)))
                .times(new Latency.Uniform(0, 5 * MILLI), 10 * MILLI);
        String what = "random delays, " + lowest + " is the lowest of several starters: sent";
        double sent = world.run(seed + lowest).totalMessages();
        table.of(BULLY, n).exact(what, Theory.bullySent(n, lowest), sent);
    }

    private double sent(IdealCluster world) {
        return world.run(seed).totalMessages();
    }

    private double sent(IdealCluster world, int starter) {
        return sent(world.starters(List.of(starter)));
    }
}
