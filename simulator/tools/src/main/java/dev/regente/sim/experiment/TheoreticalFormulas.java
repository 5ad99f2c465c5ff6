package dev.regente.sim.experiment;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * Formulas that predict the cost of election algorithms and the quality of failure detectors. They come from the papers
 * or are derived from the protocols. The parameter n is always the number of nodes. Message counts include messages to
 * crashed nodes, but not heartbeats.
 */
final class TheoreticalFormulas {
    private TheoreticalFormulas() {}

    // ------------------------------------------------------------------ Bully

    /**
     * Returns the number of messages that textbook Bully sends if node n has crashed and i is the lowest node that
     * starts an election.
     */
    public static int bullySentMessages(int n, int i) {
        return (n - i) * (n - i) + n - 2;
    }

    /** Returns how many of the messages counted by {@link #bullySentMessages} are delivered. */
    public static int bullyDeliveredMessages(int n, int i) {
        return (n - i) * (n - i - 1) + n - 2;
    }

    /**
     * Returns the number of messages that textbook Bully sends if all nodes are up and r is the lowest node that starts
     * an election.
     */
    public static int bullyMessagesWithoutCrash(int n, int r) {
        return (n - r) * (n - r + 1) + n - 1;
    }

    /**
     * Returns the number of messages that the modified Bully algorithm sends if node n has crashed and node i starts
     * the election. In this version, the starting node grants leadership to the highest node that answers.
     */
    public static int modifiedBullyMessages(int n, int i) {
        return i == n - 1 ? n - 1 : 2 * (n - i) + n - 2;
    }

    // ------------------------------------------------------------------ rings

    /**
     * Returns the mean number of election messages of the Chang-Roberts algorithm, in a ring with the ids in random
     * order, if only k random nodes compete.
     */
    public static double changRobertsMeanMessages(int n, int k) {
        return n * IntStream.rangeClosed(1, k).mapToDouble(i -> 1.0 / i).sum();
    }

    /**
     * Returns the mean number of election messages of the Hirschberg-Sinclair algorithm, in a ring with the ids in
     * random order, if all nodes start the election.
     */
    public static double hirschbergSinclairMeanMessages(int n) {
        double sum = 2.0 * n;
        for (long r = 1; r < n; r *= 2) {
            long a = r == 1 ? 0 : r / 2;
            double hops = 0;
            for (long h = 1; h <= r; h++) {
                hops += 1.0 / countComparedIds(n, a, h - 1);
            }
            sum += 2.0 * n * (hops + (double) r / countComparedIds(n, a, r));
        }
        return sum;
    }

    /**
     * Returns the number of ids among which a Hirschberg-Sinclair candidate must be the largest for its probe message
     * to get further. These are its own id, the {@code a} ids on each side that the previous phase has covered, and any
     * further ids among the {@code x} nodes that the probe has now visited on one side. The result is at most n.
     */
    private static long countComparedIds(int n, long a, long x) {
        return Math.min(n, a + Math.max(x, a) + 1);
    }

    // ------------------------------------------------------------------ nodes without ids

    /**
     * Returns the mean number of rounds of the synchronous Itai-Rodeh election, in which each of n nodes draws a number
     * from 1 to k in each round.
     */
    public static double itaiRodehMeanRounds(int n, int k) {
        return 1 / (1 - probabilityOfNoUniqueNumber(n, k));
    }

    /**
     * Returns the probability that no number is drawn by exactly one node, when n nodes each draw a number from 1 to k.
     * The method goes through the k numbers one at a time, and considers how many nodes drew each. In closed form, the
     * result is n! times the coefficient of x^n in (e^(x/k) - x/k)^k.
     */
    private static double probabilityOfNoUniqueNumber(int n, int k) {
        // ways[m] is the probability that m nodes drew the numbers considered so far, and none of those numbers was
        // drawn exactly once.
        double[] ways = new double[n + 1];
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
     * Returns the mean number of rounds of an election by volunteering among n nodes. In each round, each of the m
     * remaining nodes volunteers with probability 1/m, and only the volunteers go on to the next round. A round is
     * repeated if no node or every node volunteers.
     *
     * <p>The mean M follows from M(1) = 0 and M(m) = 1 + the sum over v of P(v) M(v), where P(v) is the probability
     * that v of the m nodes go on.
     */
    public static double volunteerElectionMeanRounds(int n) {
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

    /**
     * Returns the mean duration of a Raft election if {@code up} of n servers run. The duration is measured from the
     * moment when all timers start, and disk writes take no time. Election timeouts are uniformly distributed between 1
     * and 2 time units, and the one-way {@code latency} is in the same unit.
     */
    public static double raftMeanElectionTime(int n, int up, double latency) {
        return (1 + 1.0 / (up + 1) + latency) / (1 - raftSplitVoteProbability(n, up, latency)) + latency;
    }

    /**
     * Returns the probability that a Raft term ends without a leader, if {@code up} of n servers run. Timeouts are
     * uniform over a range of one unit; the one-way latency is in the same unit.
     */
    public static double raftSplitVoteProbability(int n, int up, double latency) {
        int enough = up - n / 2 + 1;
        return BinomialDistribution.of(up, latency).survivalProbability(enough - 2);
    }

    // ------------------------------------------------------------------ failure detectors

    /** Returns the mean number of probe periods after which the failure detector SWIM detects a crashed node. */
    public static double swimMeanDetectionPeriods(int n) {
        return 1 / (1 - Math.pow(1 - 1.0 / (n - 1), n - 1));
    }

    /**
     * The quality of service of a failure detector (Chen, Toueg and Aguilera 2002).
     *
     * @param recurrence the mean time from one false suspicion to the next
     * @param duration the mean duration of a false suspicion
     * @param accuracy the probability that the detector's output is correct at a random time
     */
    public record DetectorQuality(double recurrence, double duration, double accuracy) {}

    /**
     * Computes the quality of service of the failure detector NFD-S, which expects a heartbeat every {@code eta} time
     * units and tolerates a delay of {@code delta}.
     *
     * @param loss the probability that a heartbeat is lost
     * @param above a function that returns the probability that a message delay exceeds its argument
     */
    public static DetectorQuality computeNfdSQuality(double eta, double delta, double loss, DoubleUnaryOperator above) {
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
        double integral = integrate(u, eta);
        return new DetectorQuality(eta / mistake, integral / mistake, 1 - integral / eta);
    }

    private static double integrate(DoubleUnaryOperator f, double to) {
        // Simpson's rule needs many steps here, because the integrand is not smooth at a few points.
        int steps = 200_000;
        double h = to / steps;
        double sum = f.applyAsDouble(0) + f.applyAsDouble(to);
        for (int i = 1; i < steps; i++) {
            sum += (i % 2 == 0 ? 2 : 4) * f.applyAsDouble(i * h);
        }
        return sum * h / 3;
    }

    /**
     * Returns the time from the last heartbeat until the phi accrual failure detector (Hayashibara et al. 2004) reaches
     * the threshold {@code phi} and suspects the node.
     *
     * @param mean the mean interval between heartbeats
     * @param deviation the standard deviation of that interval
     */
    public static double phiTimeout(double mean, double deviation, double phi) {
        return mean + deviation * phiQuantile(phi);
    }

    /**
     * Returns by how many standard deviations the silence after a heartbeat must exceed the mean interval for the phi
     * accrual failure detector to reach the threshold {@code phi}.
     */
    static double phiQuantile(double phi) {
        return NormalDistribution.of(0, 1).inverseSurvivalProbability(Math.pow(10, -phi));
    }

    // ------------------------------------------------------------------ phases of ring algorithms

    /**
     * Counts the phases until one id is left in the ring, if each phase keeps only the ids that are larger than both
     * neighbours.
     */
    public static int countLocalMaximaPhases(int[] ring) {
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

    /**
     * Counts the phases of Peterson's alternating algorithm on a ring whose ids are listed in the order in which
     * messages travel.
     */
    public static int countAlternatingPhases(int[] ring) {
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
