package dev.regente.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The formulas give the numbers of the literature, and the simulator gives the numbers of the formulas. */
@Tag("slow")
class TheoreticalFormulasTest {
    @Test
    void meanOfChangRobertsMatchesLiterature() {
        assertThat(TheoreticalFormulas.changRobertsMeanMessages(5, 5)).isCloseTo(11.4167, within(1e-4));
        assertThat(TheoreticalFormulas.changRobertsMeanMessages(4096, 4096)).isCloseTo(36434.35, within(0.01));
    }

    @Test
    void meanOfHirschbergSinclairMatchesLiterature() {
        assertThat(TheoreticalFormulas.hirschbergSinclairMeanMessages(3)).isCloseTo(23, within(1e-9));
        assertThat(TheoreticalFormulas.hirschbergSinclairMeanMessages(8)).isCloseTo(80.0762, within(1e-4));
        assertThat(TheoreticalFormulas.hirschbergSinclairMeanMessages(64)).isCloseTo(1215.229, within(1e-3));
        assertThat(TheoreticalFormulas.hirschbergSinclairMeanMessages(4096)).isCloseTo(154770.3, within(0.1));
    }

    @Test
    void roundsWithoutIdsMatchLiterature() {
        assertThat(TheoreticalFormulas.itaiRodehMeanRounds(4, 3)).isCloseTo(27 / 20.0, within(1e-9));
        assertThat(TheoreticalFormulas.itaiRodehMeanRounds(5, 4)).isCloseTo(256 / 225.0, within(1e-9));
        assertThat(TheoreticalFormulas.itaiRodehMeanRounds(8, 2)).isCloseTo(16, within(1e-9));
        assertThat(TheoreticalFormulas.itaiRodehMeanRounds(8, 8)).isCloseTo(262144 / 256711.0, within(1e-9));
        assertThat(TheoreticalFormulas.volunteerElectionMeanRounds(2)).isCloseTo(2, within(1e-9));
        assertThat(TheoreticalFormulas.volunteerElectionMeanRounds(3)).isCloseTo(13 / 6.0, within(1e-9));
        assertThat(TheoreticalFormulas.volunteerElectionMeanRounds(10)).isCloseTo(2.36524, within(1e-5));
        assertThat(TheoreticalFormulas.volunteerElectionMeanRounds(400)).isCloseTo(2.4417, within(2e-3));
    }

    @Test
    void probabilityOfSplitVotesMatchesLiterature() {
        assertThat(TheoreticalFormulas.raftSplitVoteProbability(5, 4, 0.01)).isCloseTo(0.00059203, within(1e-8));
        assertThat(TheoreticalFormulas.raftSplitVoteProbability(5, 4, 0.2)).isCloseTo(0.1808, within(1e-6));
        assertThat(TheoreticalFormulas.raftSplitVoteProbability(5, 3, 0.2)).isCloseTo(0.488, within(1e-6));
        assertThat(TheoreticalFormulas.raftSplitVoteProbability(9, 5, 0.2)).isCloseTo(0.67232, within(1e-6));
    }

    @Test
    void swimPeriodsAndRaftTimesMatchLiterature() {
        assertThat(TheoreticalFormulas.swimMeanDetectionPeriods(3)).isCloseTo(4 / 3.0, within(1e-9));
        assertThat(TheoreticalFormulas.swimMeanDetectionPeriods(8)).isCloseTo(1.5149603, within(1e-6));
        assertThat(TheoreticalFormulas.swimMeanDetectionPeriods(100_000))
                .isCloseTo(Math.E / (Math.E - 1), within(1e-4));
        assertThat(TheoreticalFormulas.raftMeanElectionTime(5, 4, 0.1) - 0.25).isCloseTo(1.2217421, within(1e-6));
    }

    @Test
    void qualityOfFailureDetectorsMatchesLiterature() {
        TheoreticalFormulas.DetectorQuality tight =
                TheoreticalFormulas.computeNfdSQuality(1, 0.05, 0.01, x -> Math.exp(-x / 0.02));
        assertThat(tight.recurrence()).isCloseTo(11.067884, within(1e-5));
        assertThat(tight.duration()).isCloseTo(0.12520024, within(1e-5));
        assertThat(tight.accuracy()).isCloseTo(0.98868797, within(1e-6));
        TheoreticalFormulas.DetectorQuality two =
                TheoreticalFormulas.computeNfdSQuality(1, 1, 0.01, x -> Math.exp(-x / 0.02));
        assertThat(two.recurrence()).isCloseTo(101.0101, within(1e-3));
        TheoreticalFormulas.DetectorQuality wide =
                TheoreticalFormulas.computeNfdSQuality(1, 1.05, 0.01, x -> Math.exp(-x / 0.02));
        assertThat(wide.recurrence()).isCloseTo(1106.7884, within(1e-2));
        assertThat(TheoreticalFormulas.phiTimeout(100, 10, 1)).isCloseTo(112.81552, within(1e-4));
        assertThat(TheoreticalFormulas.phiTimeout(100, 10, 8)).isCloseTo(156.12001, within(1e-4));
    }

    @Test
    void phasesOfLocalMaximaAreCounted() {
        assertThat(TheoreticalFormulas.countLocalMaximaPhases(new int[] {3, 1, 2}))
                .isEqualTo(1);
        assertThat(TheoreticalFormulas.countLocalMaximaPhases(new int[] {1, 4, 2, 3}))
                .isEqualTo(2);
        assertThat(TheoreticalFormulas.countAlternatingPhases(new int[] {1, 2, 3}))
                .isEqualTo(2);
        assertThat(TheoreticalFormulas.countAlternatingPhases(new int[] {3, 2, 1}))
                .isEqualTo(1);
    }

    /** The exact rows include those of every ring of up to five nodes. */
    @Test
    void simulatorMatchesTheExactFormulas() {
        TheoryComparisonTable all = new TheoryComparisonTable();
        new BullyTheoryComparison(all, 1).addComparisons(64);
        new RingTheoryComparison(all, 1, 20).addComparisons(5, 32);
        assertThat(all.rows()).hasSizeGreaterThan(600);
        assertThat(all.findMismatches()).isEmpty();
    }
}
