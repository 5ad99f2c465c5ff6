package dev.regente.sim.why;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.replay.FailingRuns;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FailureProbabilityCurveTest {
    private static FailureProbabilityCurve.Result curve(String name, int points, int runs) {
        FailingRuns.Failing failing = FailingRuns.named(name);
        return new FailureProbabilityCurve(failing.system(), failing.file(), points, runs).compute(null, done -> {});
    }

    @Test
    void criticalEventIsFoundInARunThatFailsByChance() {
        FailureProbabilityCurve.Result curve = curve("ACK_IS_NO_PROMISE", 12, 20);
        assertThat(curve.property()).isEqualTo("acks-only-grow");
        assertThat(curve.points()).hasSizeGreaterThanOrEqualTo(12);
        for (int i = 1; i < curve.points().size(); i++) {
            assertThat(curve.points().get(i).event())
                    .isGreaterThan(curve.points().get(i - 1).event());
        }
        assertThat(curve.after().event()).isEqualTo(curve.before().event() + 1);
        assertThat(curve.after().failureRate()).isGreaterThan(curve.before().failureRate());
        assertThat(curve.critical()).matches("[0-9]+\\.[0-9]{9} .*");
        FailureProbabilityCurve.Point end = curve.points().get(curve.points().size() - 1);
        assertThat(end.failureRate()).isGreaterThan(curve.points().get(0).failureRate());
        assertThat(end.failed().confidenceInterval().low()).isLessThanOrEqualTo(end.failureRate());
        assertThat(end.failed().of()).isEqualTo(20);
        assertThat(curve("ACK_IS_NO_PROMISE", 12, 20)).isEqualTo(curve);
        assertThat(curve.toSvg("a lease")).startsWith("<svg").contains("<svg").endsWith("</svg>\n");
    }

    @Test
    void runThatAlwaysFailsHasNoCriticalEvent() {
        FailureProbabilityCurve.Result curve = curve("no-stale-writes", 5, 8);
        assertThat(curve.critical()).isEmpty();
        assertThat(curve.always()).isZero();
        assertThat(curve.points())
                .as("nothing rises, so nothing is looked at more closely")
                .hasSize(5)
                .allMatch(point -> point.failureRate() == 1);
    }

    @Test
    void runWithoutAViolationIsRejected() {
        Scenario calm = Scenario.of("calm", "election").until(1_000_000_000);
        RunFile held = RunFile.of(new ScenarioRun(calm).run());
        assertThatThrownBy(
                        () -> new FailureProbabilityCurve(new ElectionSystem(), held, 5, 5).compute(null, done -> {}))
                .hasMessageStartingWith("nothing is violated in this run");
        assertThatThrownBy(() ->
                        new FailureProbabilityCurve(new ElectionSystem(), held, 5, 5).compute("one-view", points -> {}))
                .hasMessage("in this run one-view is not broken; the run violates no property at all");
    }
}
