package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.scenario.Proposition;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a Portuguese lab, the reasons for failed runs are in Portuguese. */
@Tag("slow")
class ReasonTranslatorTest {
    /** Every English sentence of the program has one of these words, which do not exist in Portuguese. */
    private static final Pattern ENGLISH = Pattern.compile(
            "(?<![\\w.])(the|an|is|are|was|and|not|of|at|to|by|it|its|or|must|never|always|sometimes|eventually|after|within|node"
                    + "|nodes|leader|leaders|line|uses|sent|kernel-threw)(?![\\w(.])|[a-z]+-[a-z]+-[a-z]+",
            Pattern.UNICODE_CHARACTER_CLASS);

    private static final LocalizedTexts PORTUGUESE = new LocalizedTexts(true);

    static void assertPortuguese(String reason) {
        assertThat(reason.replaceAll("[0-9.,]+ s\\b", "")).doesNotContainPattern(ENGLISH);
    }

    /** A lab of a teacher may use any proposition. */
    @Test
    void everyPropositionIsTranslatedWithAndWithoutArguments() {
        for (String name : Proposition.names()) {
            for (String arguments :
                    List.of("", "(5)", "(3 5)", "(1 2 3 4)", "(Answer)", "(Answer 3->4)", "(Answer 9)")) {
                Proposition what;
                try {
                    what = Proposition.parse(name + arguments);
                } catch (IllegalArgumentException e) {
                    continue; // it needs other arguments
                }
                for (String form : List.of(
                        "%s at 2.5 s: must always hold",
                        "not as expected: sometimes %s",
                        "not as expected: eventually %s within 1s after the last fault",
                        "not as expected: up(1) leads to %s within 1s",
                        "not as expected: at 900ms: %s")) {
                    String english = String.format(form, what);
                    assertPortuguese(PORTUGUESE.translate(english));
                    assertPortuguese(PORTUGUESE.translate(english.replace(what.toString(), "not " + what)));
                    assertThat(PORTUGUESE.translate(english)).doesNotContain(name + " ", name + "(");
                }
            }
        }
    }

    @Test
    void timesAreWrittenAsInPortuguese() {
        assertThat(PORTUGUESE.translate("not leader(5) at 0.032794579 s: must always hold"))
                .contains("aos 0,032 s");
    }

    /** Each breaks one rule for kernels, so that every message is tested. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "long x = System.nanoTime();",
                "double x = Math.random();",
                "{ new Thread(); }",
                "{ System.exit(0); }",
                "{ System.identityHashCode(this); }",
                "{ for (String each : new java.util.HashMap<String, String>().keySet()) { each.length(); } }",
                "{ for (String each : java.util.Set.of(\"a\", \"b\")) { each.length(); } }",
                "{ getClass().getMethods(); }",
                "static int x;",
                "synchronized void x() {}",
                "void x() { synchronized (this) { } }"
            })
    void forbiddenCodeIsReportedInPortuguese(String code) throws Exception {
        String source = Course.solution("ring").replace("private boolean sent;", "private boolean sent; " + code);
        try {
            CompiledSubmission program = Course.compile(List.of(source), "Ring", PORTUGUESE);
            assertThat(program).as("a program with " + code).isNull();
        } catch (UnusableSubmissionException e) {
            assertThat(e).hasMessageStartingWith("Usa o que um kernel");
            assertPortuguese(e.getMessage());
        }
    }

    /** The reason contains the exception of the kernel; the sentence around it is translated. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "host.send(place.self(), new Leader(own));",
                "host.startTimer(\"T\", 2, 1);",
                "Integer.parseInt(\"x\");",
                "throw new IllegalStateException();"
            })
    void exceptionOfKernelIsReportedInPortuguese(String code) throws Exception {
        String source = Course.solution("ring").replace("sent = true;", "sent = true; if (own > 0) { " + code + " }");
        CompiledSubmission program = Course.compile(List.of(source), "Ring", PORTUGUESE);
        Lab lab = Course.lab("ring");
        String reason = new LabTestRunner(lab, program.createLocalFactory())
                .runTest(lab.tests().get(0), 1)
                .reason();
        assertPortuguese(PORTUGUESE.translate(reason).replace("For input string", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "event-limit at 0.100 s: the run was stopped after 100000 events, because it seems to loop forever:"
                        + " is there a timer without delay?",
                "a kernel did not return within 30 s, and there is no result: Ring on n1, event 0 at 0.0 s: Started; it is at Ring.on(Ring.java:9)",
                "successor-only at 0.100 s on n1: sends to n3, but may send only to its successor, n2",
                "the submission exceeded the time limit",
                "the submission's process exited unexpectedly: java.io.EOFException",
                "Ring.zip is not a zip file, or is empty",
                "Ring.zip: the submission is larger than 5 MB",
                "unknown lab \"rign\": give a directory that contains a lab.yaml, or one of the bundled labs [ring, bully]"
            })
    void otherReasonsAreTranslated(String english) {
        assertPortuguese(PORTUGUESE.translate(english));
    }
}
