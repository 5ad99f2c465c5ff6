package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** A property fails if one of its lines was put to the test in no try. */
class UntestedLinesProperties {
    private static final FaultScenarios SCENARIOS =
            FaultScenarios.ofNodes(3).faults(FaultKind.CLOCK_DRIFT).lasting(Duration.ofSeconds(2));

    /** Passes a property only if it fails because of exactly one untested line. */
    static final class MustFail implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
                throws Throwable {
            PropertyExecutionResult result = property.execute();
            assertThat(result.throwable()
                            .orElse(new AssertionError("it passed"))
                            .getMessage()
                            .lines())
                    .singleElement()
                    .asString()
                    .startsWith("NOT CHECKED in any try: ")
                    .containsAnyOf("always not sent(VOTR)", "invariant short; a period or sleep");
            return result.mapToSuccessful();
        }

        /** Further out than jqwik's statistics. */
        @Override
        public int aroundPropertyProximity() {
            return -90;
        }
    }

    /** Only in the second try is the node down that the scenario restarts. */
    private static FaultScenarios crashAndRestart(int crashed) {
        return SCENARIOS.set("faults=[{ at: 200ms, crash: " + crashed + " }, { at: 500ms, restart: 2 }]");
    }

    private static SimulatedApplication<List<Long>> createWorker(long periodMillis) {
        return SimulatedApplication.<List<Long>>of(SCENARIOS.draw(1), ArrayList::new)
                .onStart(node ->
                        node.every(Duration.ofMillis(periodMillis), () -> node.write(1L, rows -> rows.add(1L))))
                .invariant("short", rows -> rows.size() < 10_000);
    }

    @Property
    void lineThatActsInOneTryPasses(@ForAll @IntRange(min = 1, max = 3) int crashed) {
        crashAndRestart(crashed).draw(1).check();
    }

    @Property
    @AddLifecycleHook(MustFail.class)
    void expectationThatNoTryTestsFails(@ForAll @IntRange(min = 1, max = 3) int crashed) {
        crashAndRestart(crashed).always("not sent(VOTR)").draw(1).check();
    }

    @Property
    void workerThatRunsInOneTryPasses(@ForAll boolean isSlow) {
        createWorker(isSlow ? 60_000 : 200).run();
    }

    @Property
    @AddLifecycleHook(MustFail.class)
    void workerThatNeverRunsFails(@ForAll boolean isSlower) {
        createWorker(isSlower ? 120_000 : 60_000).run();
    }

    @Example
    void secondOnStartIsRefused() {
        assertThatThrownBy(() -> createWorker(200).onStart(node -> {}))
                .hasMessageContaining("onStart was called before");
    }
}
