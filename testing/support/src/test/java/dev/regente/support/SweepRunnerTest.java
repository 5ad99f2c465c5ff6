package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.FailingProperties.ExcusesAll;
import dev.regente.support.FailingProperties.LacksCoverage;
import dev.regente.support.FailingProperties.LacksCoverageAndIsFalse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nested classes fail on purpose. Only these tests run them. */
class SweepRunnerTest {
    static final List<Long> DRAWN = new CopyOnWriteArrayList<>();

    static class FailsInRoundFour {
        @Test
        @Sweep
        void sweep() {
            DRAWN.add((long) Seeds.first());
            assertThat(DRAWN).hasSizeLessThan(4);
        }

        @Test
        void noSweep() {
            throw new IllegalStateException("this method draws no seeds");
        }
    }

    static class HasRows {
        @ParameterizedTest
        @ValueSource(ints = {100, 100, 100})
        @Sweep
        void sweep(int count) {
            IntStream.of(Seeds.of(count, count)).asLongStream().forEach(DRAWN::add);
        }
    }

    static class Weighted {
        @Test
        @Sweep(weight = 2)
        void heavy() {}

        @Test
        @Sweep
        void light() {}

        @Test
        @Sweep
        void lightToo() {}
    }

    @BeforeEach
    void forgetSeeds() {
        DRAWN.clear();
    }

    private static SweepRunner createRunner(Class<?> type) {
        return new SweepRunner(new ArrayList<>(TimedSweep.findIn(type)), 5);
    }

    private static Optional<String> run(Class<?> type, int rounds) {
        AtomicInteger begun = new AtomicInteger();
        return createRunner(type).runWhile(() -> begun.incrementAndGet() <= rounds);
    }

    @Test
    void firstFailureEndsTheSweepsAndItsCommandRepeatsTheSameRounds() {
        String failure = run(FailsInRoundFour.class, 1_000).orElseThrow();
        List<Long> seeds = List.copyOf(DRAWN);
        DRAWN.clear();

        String rounds = "FailsInRoundFour#sweep:" + seeds.size();
        assertThat(seeds).hasSize(4).doesNotHaveDuplicates();
        assertThat(failure).endsWith(".ci/sweeps --seed 5 --repeat '" + rounds + "'");
        assertThat(createRunner(FailsInRoundFour.class).repeat(rounds)).contains(failure);
        assertThat(DRAWN).isEqualTo(seeds);
    }

    @Test
    void eachRowOfEachRoundHasItsOwnSeeds() {
        assertThat(run(HasRows.class, 2)).isEmpty();
        assertThat(DRAWN).hasSizeGreaterThanOrEqualTo(600).doesNotHaveDuplicates();
    }

    @Test
    void propertyGetsNewSeedsWhoseCoverageIsNotJudged() {
        assertThat(run(LacksCoverage.class, 5)).isEmpty();
        assertThat(DRAWN.stream().distinct()).hasSizeGreaterThan(3);
    }

    @Test
    void propertyFailsForATryOrARate() {
        assertThat(run(LacksCoverageAndIsFalse.class, 1).orElseThrow()).contains("falsified");
        assertThat(run(ExcusesAll.class, 1).orElseThrow()).contains("which chance does not explain");
    }

    @Test
    void eachSweepGetsATurnBeforeAnyGetsASecond() {
        List<TimedSweep> sweeps = TimedSweep.findIn(Weighted.class);
        AtomicInteger begun = new AtomicInteger();

        new SweepRunner(sweeps, 5).runWhile(() -> begun.incrementAndGet() <= 3);

        assertThat(sweeps).extracting(TimedSweep::rounds).containsExactly(1, 1, 1);
    }

    @Test
    void sweepsAreDividedAmongTheJvmsByWeight() {
        List<List<TimedSweep>> parts = SweepRunner.divide(TimedSweep.findIn(Weighted.class), 2, 5);

        assertThat(parts.get(0)).extracting(TimedSweep::name).containsExactly("Weighted#heavy");
        assertThat(parts.get(1)).hasSize(2);
    }
}
