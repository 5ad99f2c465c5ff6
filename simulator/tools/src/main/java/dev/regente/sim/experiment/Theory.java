package dev.regente.sim.experiment;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * Theoretical results about the algorithms: formulas of papers, and recursions derived from the protocols. The
 * parameter n is the number of nodes. Messages to crashed nodes count, heartbeats do not.
 */
public final class Theory {
    private Theory() {}

    // ------------------------------------------------------------------ Bully

    /** The number of sent messages of textbook Bully, if node n has crashed and i is the lowest starter. */
    public static int bullySent(int n, int i) {
        return (n - i) * (n - i) + n - 2;
    }

    /** The number of delivered messages for the case of {@link #bullySent}. */
    public static int bullyDelivered(int n, int i) {
        return (n - i) * (n - i - 1) + n - 2;
    }

    /** The number of sent messages of textbook Bully, if all nodes run and r is the lowest starter. */
    public static int bullyAllUp(int n, int r) {
        return (n - r) * (n - r + 1) + n - 1;
    }

    /** The number of sent messages of the modified Bully with answers and grants, if n has crashed and i starts. */
    public static int bullyGrant(int n, int i) {
        return i == n - 1 ? n - 1 : 2 * (n - i) + n - 2;
    }

    // ------------------------------------------------------------------ rings

    /** The mean number of election messages of Chang and Roberts in a random ring, if only k random nodes compete. */
    public static double changRobertsMean(int n, int k) {
        return n * IntStream.rangeClosed(1, k).mapToDouble(i -> 1.0 / i).sum();
    }

    /** The mean number of election messages of Hirschberg and Sinclair in a random ring, if all nodes start. */
    public static double hirschbergSinclairMean(int n) {
        double sum = 2.0 * n;
        for (long r = 1; r < n; r *= 2) {
            long a = r == 1 ? 0 : r / 2;
            double hops = 0;
            for (long h = 1; h <= r; h++) {
                hops += 1.0 / window(n, a, h - 1);
            }
            sum += 2.0 * n * (hops + (double) r / window(n, a, r));
        }
        return sum;
    }

    /**
     * Returns how many ids a probe has compared so far: its own, {@code a} on one side, and {@code x} (at least {@code
     * a}) on the other.
     */
    private static long window(int n, long a, long x) {
        return Math.min(n, a + Math.max(x, a) + 1);
    }

    // ------------------------------------------------------------------ nodes without ids

    /** The mean number of rounds of synchronous Itai-Rodeh, if n nodes draw numbers from 1 to k. */
    public static double itaiRodehRounds(int n, int k) {
        return 1 / (1 - probabilityOfNoUniqueNumber(n, k));
    }

    /**
     * Returns the probability that no number is drawn exactly once, n! [x^n] (e^(x/k) - x/k)^k, computed by adding the
     * numbers one at a time.
     */
    private static double probabilityOfNoUniqueNumber(int n, int k) {
        double[] ways = new double[n + 1]; // P(this number of nodes is placed, no number used once), numbers so far
        ways[0] = 1;
        for (int number = k; number >= 1; number--) {
            double[] next = new double[n + 1];
            for (int placed = 0; placed <= n; placed++) {
                for (int more = 0; placed + more <= n; more++) {
                    if (more != 1) {
                        next[placed + more] += ways[placed]
                                * BinomialDistribution.of(n - placed, 1.0 / number)
                                        .probability(more);
                    }
                }
            }
            ways = next;
        }
        return ways[n];
    }

    /**
     * The mean number M(n) of rounds of the volunteers' algorithm: M(1) = 0 and M(m) = 1 + sum over v of P(v) M(v), if
     * v of m nodes volunteer with probability P(v). A round is repeated if none or all volunteer.
     */
    public static double volunteerRounds(int n) {
        double[] rounds = new double[n + 1];
        for (int m = 2; m <= n; m++) {
            BinomialDistribution volunteers = BinomialDistribution.of(m, 1.0 / m);
            double mean = 1;
            for (int v = 1; v < m; v++) {
                mean += volunteers.probability(v) * rounds[v];
            }
            rounds[m] = mean / (1 - volunteers.probability(0) - volunteers.probability(m));
        }
        return rounds[n];
    }

    // ------------------------------------------------------------------ Raft

    /** The mean time of a Raft election from the start of all timers, without disk delays. Timeouts: 1 to 2 units. */
    public static double raftMean(int n, int up, double latency) {
        return (1 + 1.0 / (up + 1) + latency) / (1 - raftSplit(n, up, latency)) + latency;
    }

    /**
     * The probability that a Raft term ends without a leader, if {@code up} of n servers run. Timeouts are uniform over
     * a range of one unit; the one-way latency is in the same unit.
     */
    public static double raftSplit(int n, int up, double latency) {
        int enough = up - n / 2 + 1;
        return BinomialDistribution.of(up, latency).survivalProbability(enough - 2);
    }

    // ------------------------------------------------------------------ failure detectors

    /** The mean number of periods after which SWIM detects a crashed node. */
    public static double swimPeriods(int n) {
        return 1 / (1 - Math.pow(1 - 1.0 / (n - 1), n - 1));
    }

    /**
     * The quality of service of a failure detector (Chen, Toueg and Aguilera 2002).
     *
     * @param recurrence the mean time from one mistake to the next
     * @param duration the mean duration of a mistake
     * @param accuracy the probability that its answer is right at a random time
     */
    public record Quality(double recurrence, double duration, double accuracy) {}

    /**
     * The quality of service of NFD-S with the period {@code eta} and the shift {@code delta}.
     *
     * @param loss the probability that a heartbeat is lost
     * @param above the probability that a delay is longer than its argument
     */
    public static Quality nfdS(double eta, double delta, double loss, DoubleUnaryOperator above) {
        int k = (int) Math.ceil(delta / eta - 1e-12);
        DoubleUnaryOperator u = x -> {
            double product = 1;
            for (int j = 0; j <= k; j++) {
                double wait = delta + x - j * eta;
                product *= wait < 0 ? 1 : loss + (1 - loss) * above.applyAsDouble(wait);
            }
            return product;
        };
        double arrived = (1 - loss) * (1 - above.applyAsDouble(delta + eta));
        double mistake = arrived * u.applyAsDouble(0);
        double integral = integral(u, eta);
        return new Quality(eta / mistake, integral / mistake, 1 - integral / eta);
    }

    private static double integral(DoubleUnaryOperator f, double to) {
        int steps = 200_000; // Simpson's rule; the integrand has a few kinks
        double h = to / steps;
        double sum = f.applyAsDouble(0) + f.applyAsDouble(to);
        for (int i = 1; i < steps; i++) {
            sum += (i % 2 == 0 ? 2 : 4) * f.applyAsDouble(i * h);
        }
        return sum * h / 3;
    }

    /** The time from the last heartbeat until phi accrual (Hayashibara et al. 2004) reaches a threshold. */
    public static double phiTimeout(double mean, double deviation, double phi) {
        return mean + deviation * phiQuantile(phi);
    }

    /** The time of {@link #phiTimeout}, as a number of standard deviations above the mean. */
    static double phiQuantile(double phi) {
        return NormalDistribution.of(0, 1).inverseSurvivalProbability(Math.pow(10, -phi));
    }

    // ------------------------------------------------------------------ local maxima of a circle

    /** Counts how often one can keep only the local maxima of a ring until one number is left. */
    public static int phases(int[] ring) {
        int[] left = ring;
        int phases = 0;
        while (left.length > 1) {
            int[] now = left;
            left = IntStream.range(0, now.length)
                    .filter(i -> now[i] > now[(i + 1) % now.length] && now[i] > now[Math.floorMod(i - 1, now.length)])
                    .map(i -> now[i])
                    .toArray();
            phases++;
        }
        return phases;
    }

    /** Counts the phases of Peterson's alternating algorithm on a ring, in the direction of the messages. */
    public static int alternatingPhases(int[] ring) {
        int[] left = Arrays.copyOf(ring, ring.length);
        int phases = 0;
        while (left.length > 1) {
            phases++;
            int[] now = left;
            boolean odd = phases % 2 == 1;
            left = IntStream.range(0, now.length)
                    .filter(i -> odd == now[i] > now[Math.floorMod(i - 1, now.length)])
                    .map(i -> Math.max(now[i], now[Math.floorMod(i - 1, now.length)]))
                    .toArray();
        }
        return phases;
    }
}
