package dev.regente.sim.stats;

import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * A number of successes out of a number of trials.
 *
 * @param hits the number of successes
 * @param of the number of trials
 */
public record Proportion(long hits, long of) {

    /**
     * Throws {@link IllegalArgumentException} if the number of successes is negative or exceeds the number of trials.
     */
    public Proportion {
        if (hits < 0 || of < hits) {
            throw new IllegalArgumentException("not a proportion: " + hits + " of " + of);
        }
    }

    /**
     * Returns the proportion with its 95 % Wilson confidence interval, which is valid even for few trials and for
     * proportions near 0 or 1.
     */
    public ConfidenceInterval confidenceInterval() {
        if (of == 0) {
            return new ConfidenceInterval(Double.NaN, 0, 1);
        }
        double z = NormalDistribution.of(0, 1).inverseSurvivalProbability(0.025);
        double share = (double) hits / of;
        double spread = z * z / of;
        double middle = (share + spread / 2) / (1 + spread);
        double half = z * Math.sqrt(share * (1 - share) / of + spread / of / 4) / (1 + spread);
        return new ConfidenceInterval(
                share, hits == 0 ? 0 : Math.max(0, middle - half), hits == of ? 1 : Math.min(1, middle + half));
    }
}
