package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundsTest {
    @TempDir
    Path saved;

    private Tally tally;

    @BeforeEach
    void createTally() {
        tally = new Tally(saved);
    }

    private void round(String sweep, int first, Runnable runs) {
        try (Round _ = Round.begin(tally, sweep, first)) {
            runs.run();
        }
    }

    /** Makes a hundred runs, of which the first misses. */
    private static void missOnce() {
        Bounds.check(Seeds.first(), "until: 1s", () -> fail("a wrong caption"));
        IntStream.range(1, 100).forEach(_ -> Bounds.countRun());
    }

    @Test
    void missFailsFromFixedSeedsAndIsSavedFromNewOnes() {
        assertThatThrownBy(() -> round("A#b", 1, BoundsTest::missOnce)).hasMessage("a wrong caption");
        assertThat(saved).isEmptyDirectory();

        round("A#b", 7, BoundsTest::missOnce);

        assertThat(saved.resolve("A.b-7-1.yaml")).hasContent("until: 1s");
        assertThat(saved.resolve("A.b-7-1.txt")).content().contains("a wrong caption", "-Dtest=A#b -Dregente.first=");
    }

    @Test
    void exceptionIsNoMiss() {
        Runnable broken = () -> Bounds.check(7, "", () -> {
            throw new IllegalStateException("broken");
        });

        assertThatThrownBy(() -> round("A#b", 7, broken)).hasMessage("broken");
    }

    @Test
    void missesAddUpOverRounds() {
        IntStream.range(2, 7).forEach(first -> round("A#b", first, BoundsTest::missOnce));

        assertThatThrownBy(() -> round("A#b", 7, BoundsTest::missOnce))
                .hasMessageStartingWith("A#b has missed a bound in 6 of 600 runs");
    }

    @Test
    void missesAddUpOverSweeps() {
        IntStream.range(2, 7).forEach(first -> round("A#b" + first, first, BoundsTest::missOnce));

        assertThatThrownBy(() -> round("A#c", 7, BoundsTest::missOnce))
                .hasMessageStartingWith("all sweeps together have missed a bound in 6 of 600 runs");
    }

    @Test
    void missesWithOneSeedCountOnce() {
        IntStream.range(0, 20).forEach(_ -> round("A#b", 7, BoundsTest::missOnce));

        assertThat(tally.misses()).isEqualTo(new Rate(Bounds.STATED_RATE, 1, 2_000));
    }

    @Test
    void shareMayExceedItsLimitOnlyByChance() {
        round("A#b", 1, () -> Bounds.limitShare("excused", 3, 3, 100));
        assertThatThrownBy(() -> round("A#b", 1, () -> Bounds.limitShare("excused", 3, 4, 100)))
                .hasMessageStartingWith("excused: 4 of 100 runs");

        round("A#b", 7, () -> Bounds.limitShare("excused", 3, 10, 100));
        assertThatThrownBy(() -> round("A#b", 8, () -> Bounds.limitShare("excused", 3, 90, 900)))
                .hasMessageStartingWith("A#b: excused: 100 of 1000 runs");
    }

    @Test
    void onlyASweepDrawsSeeds() {
        assertThatThrownBy(() -> Seeds.of(1, 1)).hasMessageContaining("@Sweep");
    }
}
