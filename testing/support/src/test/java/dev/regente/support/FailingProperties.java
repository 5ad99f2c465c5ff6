package dev.regente.support;

import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;

/** The nested classes fail on purpose. Only {@link SweepRunnerTest} runs them. */
abstract class FailingProperties {
    @StatisticsReport(StatisticsReport.StatisticsReportMode.OFF)
    static class LacksCoverage {
        @Property(tries = 1, seed = "1", edgeCases = EdgeCasesMode.NONE)
        void property(@ForAll long number) {
            SweepRunnerTest.DRAWN.add(number);
            Statistics.collect(false);
            Statistics.coverage(tries -> tries.check(true).count(count -> count > 0));
        }
    }

    @StatisticsReport(StatisticsReport.StatisticsReportMode.OFF)
    static class LacksCoverageAndIsFalse {
        @Property(tries = 1, seed = "1")
        void property(@ForAll boolean any) {
            Statistics.collect(false);
            Statistics.coverage(tries -> tries.check(true).count(count -> count > 0));
            throw new AssertionError("falsified");
        }
    }

    static class ExcusesAll {
        @Property(tries = 50, seed = "1")
        void property(@ForAll long any) {
            Bounds.limitShare("excused", 3, 1, 1);
        }
    }
}
