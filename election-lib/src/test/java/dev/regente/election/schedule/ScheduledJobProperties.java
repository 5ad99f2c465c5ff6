package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;

/** For any leaders, clocks and ends of processes, no slot runs twice, and the last one runs. */
class ScheduledJobProperties {
    /**
     * One step of the scenario.
     *
     * @param node that looks for work, with its clock this far from the right one
     * @param leads whether it first becomes the leader
     * @param dies whether it ends in the middle of its work
     */
    record Step(int node, int skew, boolean leads, boolean dies) {}

    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.integers().between(-4, 4),
                        Arbitraries.of(true, false, false),
                        Arbitraries.of(true, false, false, false))
                .as(Step::new)
                .list()
                .ofMaxSize(60);
    }

    /** Sometimes a clock is an hour or a day ahead, or behind. */
    @Provide
    Arbitrary<List<Step>> stepsWithWrongClocks() {
        Arbitrary<Integer> skews = Arbitraries.frequencyOf(
                Tuple.of(30, Arbitraries.integers().between(-4, 4)),
                Tuple.of(1, Arbitraries.of(-86_400, -3_600, 3_600, 86_400)));
        return Combinators.combine(Arbitraries.integers().between(1, 3), skews, Arbitraries.of(true, false, false))
                .as((node, skew, leads) -> new Step(node, skew, leads, false))
                .list()
                .ofMinSize(30)
                .ofMaxSize(60);
    }

    @Property(seed = "11", tries = 100)
    void wrongClocksNeitherRepeatSlotsNorBlockThem(@ForAll("stepsWithWrongClocks") List<Step> steps) {
        // a store remembers four gaps
        Assume.that(steps.stream().filter(step -> Math.abs(step.skew()) > 4).count() < 4);
        Statistics.label("a clock is wrong")
                .collect(steps.stream().anyMatch(step -> Math.abs(step.skew()) > 4))
                .coverage(tries -> tries.check(true).percentage(share -> share >= 50));

        run(steps, 1_000_000);
    }

    @Property(seed = "7", tries = 300)
    void noSlotRunsTwiceAndLastSlotRuns(@ForAll("steps") List<Step> steps) {

        Statistics.label("a leader dies in its work")
                .collect(steps.stream().anyMatch(step -> step.leads() && step.dies()))
                .coverage(tries -> tries.check(true).percentage(share -> share >= 30));
        run(steps, 20);
    }

    private static void run(List<Step> steps, long start) {
        JobCluster nodes = new JobCluster(Duration.ofSeconds(10));
        long token = 1;
        long now = start;
        nodes.lead(1, token);
        nodes.at(now).poll(1);
        for (Step step : steps) {
            now += 3;
            if (step.leads()) {
                nodes.lead(step.node(), ++token);
            }
            if (step.dies()) {
                nodes.interruptWork(step.node());
            }
            nodes.at(now + step.skew()).poll(step.node());
        }
        nodes.lead(3, ++token);
        nodes.interruptWork(0).at(now + 10).poll(3);
        List<String> slots = nodes.ran.stream().map(line -> line.split(" ")[1]).toList();
        assertThat(slots).doesNotHaveDuplicates();
        assertThat(slots).contains(Long.toString((now + 10) / 10 * 10));
    }
}
