package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OutageCalculatorTest {
    private static OutageCalculator timing(long... millis) {
        return new OutageCalculator(
                LongStream.of(millis).mapToObj(at -> answer(at, "a")).toList());
    }

    private static long gapMillis(long atMillis, long... acknowledged) {
        long nanos = timing(acknowledged).findOutageAfter(atMillis * 1_000_000);
        return nanos < 0 ? nanos : nanos / 1_000_000;
    }

    @Test
    void gapLastsFromLastAcknowledgementToNextOne() {
        assertThat(gapMillis(100, 80, 90, 340, 350)).isEqualTo(250);
    }

    @Test
    void replyInFlightDoesNotEndGap() {
        assertThat(gapMillis(100, 90, 101, 340, 350)).isEqualTo(239);
    }

    @Test
    void gapThatBeginsMuchLaterIsIgnored() {
        assertThat(gapMillis(100, 90, 110, 900, 1200, 5000)).isEqualTo(790);
        assertThat(gapMillis(100, 90, 110, 120, 2000)).isEqualTo(1880);
    }

    @Test
    void gapNeedsAcknowledgementsBeforeAndAfter() {
        assertThat(gapMillis(100, 110, 120)).isNegative();
        assertThat(gapMillis(100, 80, 90)).isNegative();
        assertThat(gapMillis(100)).isNegative();
    }

    @Test
    void gapMayBeginBeforeItIsObserved() {
        assertThat(timing(90, 100, 340, 350, 360, 3000).findOutageAround(355_000_000L))
                .isEqualTo(-1);
        assertThat(timing(0, 1090, 1100, 1340, 1350, 1360, 1900, 5000, 5010).findOutageAround(2_345_000_000L))
                .isEqualTo(3_100_000_000L);
        assertThat(timing(0, 1090, 1100, 1340, 1350, 1360, 1370, 3400, 5000).findOutageAround(1_355_000_000L))
                .isEqualTo(2_030_000_000L);
        assertThat(timing(0, 1090, 1100, 1340, 1350, 1360, 2360, 5000).findOutageAround(1_355_000_000L))
                .isEqualTo(1_090_000_000L);
    }

    private static OutageCalculator.Answer answer(long atMillis, String node) {
        return new OutageCalculator.Answer(atMillis * 1_000_000, node);
    }

    @Test
    void changeLastsFromLastReplyOfOldNodeToFirstOfNewNode() {
        OutageCalculator timing = new OutageCalculator(List.of(
                answer(0, "a"),
                answer(800, "a"),
                answer(990, "a"),
                answer(1020, "b"),
                answer(1400, "b"),
                answer(1410, "c"),
                answer(5000, "a")));
        assertThat(timing.findCoordinatorChangeNear(300_000_000L)).isEqualTo(30_000_000L);
        assertThat(timing.findCoordinatorChangeNear(2_100_000_000L)).isEqualTo(3_590_000_000L);
        assertThat(timing.findCoordinatorChangeNear(9_000_000_000L)).isEqualTo(-1);
        assertThat(timing().findCoordinatorChangeNear(0)).isEqualTo(-1);
    }

    @Test
    void calmGapsAreFarFromEvents() {
        long[] acknowledged = new long[2_000];
        for (int i = 0; i < acknowledged.length; i++) {
            acknowledged[i] = i * 10L + (i >= 1_000 ? 200 : 0);
        }
        OutageCalculator timing = timing(acknowledged);
        assertThat(timing.findBaselineGaps(new long[] {10_000_000_000L}))
                .hasSizeGreaterThan(4)
                .containsOnly(10_000_000L);
        assertThat(timing.findBaselineGaps(new long[0])).contains(210_000_000L);
        assertThat(timing().findBaselineGaps(new long[0])).isEmpty();
    }

    @Test
    void clientKeepsItsRhythmDespiteSlowSales() {
        SimulatedSeller.Schedule schedule = new SimulatedSeller.Schedule(Duration.ofNanos(3), Duration.ofNanos(40));
        assertThat(schedule.nextDueTime(103, 110)).isEqualTo(143);
        assertThat(schedule.nextDueTime(103, 142)).isEqualTo(143);
        assertThat(schedule.nextDueTime(103, 143)).isEqualTo(183);
        assertThat(schedule.nextDueTime(103, 300)).isEqualTo(303);
    }
}
