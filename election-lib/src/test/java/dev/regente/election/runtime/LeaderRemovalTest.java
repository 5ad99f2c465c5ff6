package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderRemovalTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void applicationThatNeverAgreesCostsTwoLeadershipsAfterAWait() {
        LeaderRemoval removal = new LeaderRemoval(0);

        assertThat(removal.tryOffer(1, 2 * SECOND)).isFalse();
        assertThat(removal.tryOffer(1, 3 * SECOND)).isTrue();
        assertThat(removal.tryOffer(3, 8 * SECOND)).isTrue();
        assertThat(removal.tryOffer(3, 9 * SECOND))
                .as("an offer that had no effect is repeated")
                .isTrue();
        assertThat(removal.tryOffer(5, 20 * SECOND)).isFalse();
    }
}
