package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateTest {
    /** Sums the binomial distribution from the first number of hits that fails a sweep. */
    @ParameterizedTest
    @CsvSource({"0.0001, 20", "0.0001, 600", "0.0001, 300000", "0.03, 300", "0.15, 1000"})
    void rateAtItsLimitAlmostNeverFails(double limit, int runs) {
        double chance = 0;
        double logOfTerm = runs * Math.log1p(-limit);
        for (int hits = 0; hits <= runs; hits++) {
            chance += new Rate(limit, hits, runs).isClearlyAboveLimit() ? Math.exp(logOfTerm) : 0;
            logOfTerm += Math.log((runs - hits) * limit / ((hits + 1) * (1 - limit)));
        }

        assertThat(chance).isBetween(1e-14, 1e-9);
    }

    @ParameterizedTest
    @CsvSource({
        "0.0001, 1, 1, false",
        "0.0001, 0, 0, false",
        "0.0001, 5, 500, false",
        "0.0001, 6, 600, true",
        "0.0001, 20, 20000, true",
        "0, 1, 1000, true",
        "0, 0, 1000, false"
    })
    void fewHitsProveNothingUnlessNoneIsAllowed(double limit, int hits, int runs, boolean fails) {
        assertThat(new Rate(limit, hits, runs).isClearlyAboveLimit()).isEqualTo(fails);
    }
}
