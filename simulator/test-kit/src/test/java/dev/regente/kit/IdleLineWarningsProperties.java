package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** The warnings come after a property has ended, so the container checks them. */
class IdleLineWarningsProperties {
    private static final ByteArrayOutputStream WARNINGS = new ByteArrayOutputStream();
    private static PrintStream standardError;

    @BeforeContainer
    static void captureWarnings() {
        standardError = System.err;
        System.setErr(new PrintStream(WARNINGS, true, StandardCharsets.UTF_8));
    }

    /** Only in the second try is the node down that the scenario restarts. */
    @Property
    void lineActsInOneTry(@ForAll @IntRange(min = 1, max = 3) int crashed) {
        FaultScenarios.ofNodes(3)
                .faults(FaultKind.CLOCK_DRIFT)
                .lasting(Duration.ofSeconds(2))
                .set("faults=[{ at: 200ms, crash: " + crashed + " }, { at: 500ms, restart: 2 }]")
                .always("not sent(VOTR)")
                .draw(1)
                .check();
    }

    @AfterContainer
    static void onlyTheLineThatNeverActedIsListed() {
        System.setErr(standardError);
        assertThat(WARNINGS.toString(StandardCharsets.UTF_8).lines())
                .singleElement()
                .asString()
                .contains("#lineActsInOneTry: NOT CHECKED in any try: always not sent(VOTR)");
    }
}
