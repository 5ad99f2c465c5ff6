package dev.regente.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A link that works in only one direction causes at most one change of leader, and the cluster settles. */
@Tag("slow")
class OneWayCutsTest {
    @ParameterizedTest
    @CsvSource({"bully, tokens", "bully, leased", "ring, tokens", "ring, leased"})
    void oneWayCutCausesAtMostOneChangeOfLeader(String algorithm, String safety) {
        for (String cut : OneWayCuts.listCuts()) {
            for (long seed = 1; seed <= (Boolean.getBoolean("regente.long") ? 5 : 1); seed++) {
                OneWayCuts.Effect effect = OneWayCuts.measureEffectOfCut(algorithm, safety, cut, seed);
                assertThat(effect.changes()).as(cut + ", seed " + seed).isLessThanOrEqualTo(1);
                assertThat(effect.elections()).as(cut + ", seed " + seed).isLessThanOrEqualTo(2);
                assertThat(effect.settledMillis()).as(cut + ", seed " + seed).isLessThan(9_000);
            }
        }
    }

    /** Node 4 becomes a candidate just as node 3 wins, so node 3 needs a token above that candidate's term. */
    @Test
    void renewedTokenIsNoChangeOfLeader() {
        OneWayCuts.Effect effect = OneWayCuts.measureEffectOfCut("bully", "leased", "5->any", 1016218268);
        assertThat(effect.elections()).isEqualTo(2);
        assertThat(effect.changes()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"bully", "ring"})
    void leaderThatReceivesNothingIsReplaced(String algorithm) {
        OneWayCuts.Effect effect = OneWayCuts.measureEffectOfCut(algorithm, "leased", "any->5", 1);
        assertThat(effect.changes()).isEqualTo(1);
        assertThat(effect.leader()).isLessThan(5);
        assertThat(effect.leaderlessMillis()).isPositive();
    }
}
