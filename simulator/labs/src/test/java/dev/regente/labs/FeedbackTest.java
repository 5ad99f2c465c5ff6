package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.program.ShortTimerDetector;
import dev.regente.labs.text.LocalizedTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The feedback on a usual mistake names that mistake, and the rules by which solutions are graded stay. */
@Tag("slow")
class FeedbackTest {
    private static final LocalizedTexts ENGLISH = new LocalizedTexts(false);
    private static final LocalizedTexts PORTUGUESE = new LocalizedTexts(true);

    private static KernelFactory compileListRing(String old, String replacement) throws Exception {
        assertThat(Course.solution("list-ring")).contains(old);
        return Course.compile(List.of(Course.solution("list-ring").replace(old, replacement)), "Ring", ENGLISH)
                .createLocalFactory();
    }

    private static String runTest(Lab lab, int number, KernelFactory kernels) {
        return new LabTestRunner(lab, kernels)
                .runTest(lab.tests().get(number - 1), 1)
                .reason();
    }

    @Test
    void winnerThatFollowsItselfIsToldToLead() throws Exception {
        String reason =
                runTest(Course.lab("list-ring"), 1, compileListRing("decide(winner.number());", "follow(winner);"));
        assertThat(ENGLISH.translate(reason)).contains("follows itself, but has not called lead()");
        ReasonTranslatorTest.assertPortuguese(PORTUGUESE.translate(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host.send(next, new Election(own)) | after sending 50000 messages
            follow(own, host)                  | does not return
            host.persist("s", Value.rec("r"))  | does not return
            """)
    void endlessLoopFailsItsTestWithItsLine(String call, String words) throws Exception {
        String source = Course.solution("ring")
                .replaceFirst("host.send\\(next, new Election\\(own\\)\\);", "while (sent) { " + call + "; }");
        KernelFactory looping = Course.compile(List.of(source), "Ring", ENGLISH).createLocalFactory();

        String reason = runTest(Course.lab("ring"), 1, looping);

        assertThat(ENGLISH.translate(reason)).contains("an endless loop", words, "Ring.java");
        assertThat(PORTUGUESE.translate(reason)).contains("um laço infinito", "Ring.java");
        ReasonTranslatorTest.assertPortuguese(PORTUGUESE.translate(reason));
    }

    @Test
    void timerInMillisecondsGetsAWarning() throws Exception {
        KernelFactory wrong = new ShortTimerDetector(compileListRing("setting.timeoutNanos()", "500"));
        KernelFactory right = new ShortTimerDetector(compileListRing("", ""));
        assertThat(runTest(Course.lab("list-ring"), 1, wrong)).isNotNull();
        assertThat(runTest(Course.lab("list-ring"), 1, right)).isNull();
        assertThat(wrong.warnings(ENGLISH)).singleElement().asString().contains("of 500 ns runs out at once");
        assertThat(wrong.warnings(PORTUGUESE)).singleElement().asString().contains("de 500 ns, dispara imediatamente");
        assertThat(right.warnings(ENGLISH)).isEmpty();
    }

    /** As in {@code sim run}, this scenario has 12 messages, because each answer is in time. */
    @Test
    void answerAtTheInstantOfATimeoutIsInTime(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("lab.yaml"),
                "{ title: tie, kernel: Ring, tests: [{ name: tie, runs: 1, messages: 12 }] }");
        Files.writeString(
                folder.resolve("scenario.yaml"),
                "{ until: 20ms, cluster: { starters: [1], heartbeat: off, timeout: 2ms }, network: { latency: 1ms } }");
        assertThat(runTest(Lab.read(LabFiles.find(folder.toString())), 1, compileListRing("", "")))
                .isNull();
    }
}
