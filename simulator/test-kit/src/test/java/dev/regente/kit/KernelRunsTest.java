package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.jvm.HandlerWatchdog;
import dev.regente.sim.replay.ShellCommandFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KernelRunsTest {

    /** Passes a number to the next node, increased by one, until it is 100. */
    public static class Passing implements Kernel<Long> {
        private final Setting place;
        private long seen;

        /** Creates the kernel of one node. */
        public Passing(Setting place) {
            this.place = place;
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            if (event instanceof Event.Started && place.index() == 0) {
                host.send(place.ahead(1), 1L);
            } else if (event instanceof Event.Received<Long> received && received.message() < 100) {
                seen = received.message();
                host.send(place.ahead(1), seen + 1);
            }
        }

        @Override
        public Value save() {
            return Value.of(seen);
        }

        @Override
        public void restore(Value state) {
            seen = ((Value.Num) state).value();
        }
    }

    /** Does not save a field that matters for one event in a hundred. */
    public static final class Absentminded extends Passing {
        private boolean tired;

        /** Creates the kernel of one node. */
        public Absentminded(Setting place) {
            super(place);
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            if (event instanceof Event.Received<Long> received) {
                if (tired && received.message() > 90) {
                    host.startTimer("REST", 1, 1);
                }
                tired = received.message() > 80;
            }
            super.on(event, host);
        }
    }

    /** Throws at the fiftieth message. */
    public static final class Breaking extends Passing {
        /** Creates the kernel of one node. */
        public Breaking(Setting place) {
            super(place);
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            if (event instanceof Event.Received<Long> received && received.message() == 50) {
                throw new IllegalStateException("fifty is too many");
            }
            super.on(event, host);
        }
    }

    /** Reads the system clock, which a kernel must not do. */
    public static final class Hasty extends Passing {
        /** Creates the kernel of one node. */
        public Hasty(Setting place) {
            super(place);
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            if (System.currentTimeMillis() > 0) {
                super.on(event, host);
            }
        }
    }

    /** Does not save the field that decides its timers. */
    public static final class Forgetful extends Passing {
        private long heard;

        /** Creates the kernel of one node. */
        public Forgetful(Setting place) {
            super(place);
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            heard++;
            host.startTimer("T", heard * 1_000_000, heard * 1_000_000);
            super.on(event, host);
        }
    }

    /** Loops until the test clears its time limit. */
    public static final class Endless extends Passing {

        /** Creates the kernel of one node. */
        public Endless(Setting place) {
            super(place);
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            while (System.getProperty("regente.handler") != null) {
                Thread.onSpinWait();
            }
        }
    }

    @KernelTest(kernel = Passing.class, scenario = "src/test/resources/five.yaml", runs = 20)
    void correctKernelPasses(KernelRuns runs) {
        runs.check();
        List<Long> events = new ArrayList<>();
        runs.forEach(outcome -> events.add(outcome.events()));
        assertThat(events).hasSize(20).allMatch(count -> count == 5 + 100);
    }

    @KernelTest(kernel = Passing.class, scenario = "src/test/resources/five.yaml", runs = 1, set = "cluster.nodes=7")
    void settingsOverrideScenario(KernelRuns runs) {
        assertThat(runs.scenario().cluster().ids()).hasSize(7);
        assertThat(runs.scenario().cluster().algorithm()).isEqualTo("class:" + Passing.class.getName());
        runs.check();
    }

    @KernelTest(
            kernel = Passing.class,
            scenario = "src/test/resources/five.yaml",
            runs = 3,
            set = "expect.leads-to=[{ from: crashed, to: agreed-leader, within: 1s }]")
    void expectationThatNoRunTestsFails(KernelRuns runs) {
        assertThatThrownBy(runs::check)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("NOT CHECKED in any run: crashed leads to");
    }

    abstract static class Examples {
        @KernelTest(kernel = Breaking.class, scenario = "src/test/resources/five.yaml", firstSeed = 7)
        abstract void breaking(KernelRuns runs);

        @KernelTest(kernel = Hasty.class, scenario = "src/test/resources/five.yaml")
        abstract void hasty(KernelRuns runs);

        @KernelTest(kernel = Forgetful.class, scenario = "src/test/resources/five.yaml", runs = 1)
        abstract void forgetful(KernelRuns runs);

        @KernelTest(kernel = Absentminded.class, scenario = "src/test/resources/five.yaml", runs = 200)
        abstract void absentminded(KernelRuns runs);

        @KernelTest(kernel = Endless.class, scenario = "src/test/resources/five.yaml", firstSeed = 3)
        abstract void endless(KernelRuns runs);

        @KernelTest(
                kernel = Passing.class,
                scenario = "src/test/resources/five.yaml",
                set = "expect.eventually.agreed-leader=1s")
        abstract void leaderless(KernelRuns runs);

        @KernelTest(kernel = Passing.class, scenario = "no-such-scenario")
        abstract void lost(KernelRuns runs);
    }

    private static KernelRuns runs(String example) throws IOException {
        try {
            return new KernelRuns(
                    Examples.class.getDeclaredMethod(example, KernelRuns.class).getAnnotation(KernelTest.class),
                    "Examples#" + example);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(example, e);
        }
    }

    @Test
    void failedRunIsSavedAndErrorNamesReplayCommand() throws IOException {
        KernelRuns runs = runs("breaking");
        String message = null;
        try {
            runs.check();
        } catch (AssertionError e) {
            message = e.getMessage();
        }
        assertThat(message)
                .startsWith("kernel-threw at ")
                .contains("fifty is too many")
                .contains("(run 1 of 100, seed 7, ")
                .containsPattern("\nreplay it: .*REGENTE_CLASSPATH=.*[/\\\\]regente sim replay ")
                .contains("\nreplay it: mvn test -Dtest=Examples#breaking "
                        + ShellCommandFormatter.quote("-Dregente.replay=" + findRecordedRun(message)))
                .contains("how it ended:");
        Path file = Path.of(findRecordedRun(message));
        assertThat(Files.readString(file)).contains("class:" + Breaking.class.getName());
        System.setProperty("regente.replay", file.toString());
        try {
            KernelRuns measuring = runs("breaking");
            assertThatThrownBy(() -> measuring.forEach(outcome -> {}))
                    .as("that run alone, also in a test that only measures")
                    .hasMessageStartingWith("kernel-threw at ")
                    .hasMessageNotContaining("run 1 of 100");
            runs("forgetful").forEach(outcome -> fail("a run of another kernel is not what was asked for"));
        } finally {
            System.clearProperty("regente.replay");
        }
    }

    @Test
    void unmetExpectationFailsAgainInReplay() throws IOException {
        KernelRuns runs = runs("leaderless");
        String[] message = new String[1];
        assertThatThrownBy(runs::check)
                .isInstanceOf(AssertionError.class)
                .satisfies(error -> message[0] = error.getMessage())
                .hasMessageStartingWith("not as expected: eventually agreed-leader");
        System.setProperty("regente.replay", findRecordedRun(message[0]));
        try {
            assertThatThrownBy(runs("leaderless")::check)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith("not as expected: eventually agreed-leader");
        } finally {
            System.clearProperty("regente.replay");
        }
    }

    @Test
    void impureKernelIsRejectedWithReason() throws IOException {
        KernelRuns runs = runs("hasty");
        assertThatThrownBy(runs::check)
                .hasMessageContaining("Hasty is not a deterministic kernel")
                .hasMessageContaining("System.currentTimeMillis; use host.now(), or a timer");
    }

    @Test
    void unsavedStateIsFound() throws IOException {
        KernelRuns runs = runs("forgetful");
        assertThatThrownBy(runs::check).hasMessageContaining("handler twin: ").hasMessageContaining("start timer T");
    }

    /** A test with the usual number of runs must find it, whichever field it is. */
    @Test
    void unsavedFieldThatRarelyMattersIsFound() throws IOException {
        KernelRuns runs = runs("absentminded");
        assertThatThrownBy(runs::check).hasMessageContaining("handler twin: ").hasMessageContaining("REST");
    }

    @Test
    void hangingHandlerIsReportedWithItsEvent() throws IOException {
        KernelRuns runs = runs("endless");
        System.setProperty("regente.handler", "1s");
        try {
            assertThatThrownBy(() -> runs.forEach(outcome -> {}))
                    .isInstanceOf(HandlerWatchdog.HandlerTimeoutException.class)
                    .hasMessageContaining("did not return within 1 s")
                    .hasMessageContaining(Endless.class.getName() + " on n1, event 0 at 0.0 s: Started[")
                    .hasMessageContaining("seed 3)");
        } finally {
            System.clearProperty("regente.handler");
        }
    }

    @Test
    void missingScenarioIsReportedByName() {
        assertThatThrownBy(() -> runs("lost")).hasMessageContaining("no-such-scenario");
    }

    /** Returns the file that the command for Maven names, without the quotes of the shell. */
    private static String findRecordedRun(String message) {
        return message.replaceFirst("(?s).*?-Dregente.replay=(.*?\\.run)['\"]?\\R.*", "$1");
    }
}
