package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.ReasonTranslator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Right solutions get all points, and each broken rule of a lab's page costs points, whatever the seeds. The wrong and
 * right solutions are listed in {@code variants.txt} of each lab. {@code -Dregente.long=true} tries more seeds.
 */
@Tag("slow")
class CourseTest {
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);
    private static final Pattern RULE = Pattern.compile("(?m)^(\\d)\\. ");

    /** One submission may cost this many events, so that a class is graded in minutes. */
    private static final long MOST_EVENTS = 32_000;

    /** Sends nothing: the highest node that it knows leads. */
    private static final String SILENT = """
            import dev.regente.election.kernel.Host;
            import dev.regente.election.kernel.NodeId;
            import dev.regente.election.protocol.ElectionNotice;
            import dev.regente.sim.algorithm.paper.AlgorithmKernel;
            import dev.regente.sim.algorithm.paper.Setting;
            import java.util.Collections;

            public final class Silent extends AlgorithmKernel<String> {
                public Silent(Setting setting) { super(setting); }

                @Override public void received(NodeId from, String message, Host<String> host) {}

                @Override protected void begin() {
                    NodeId highest = Collections.max(setting.nodes());
                    if (highest.equals(self)) {
                        lead(1);
                        host.publish(new ElectionNotice.LeadUntil(1, Long.MAX_VALUE / 2));
                    } else {
                        follow(highest);
                    }
                }
            }
            """;

    static List<String> labs() {
        return Course.labs();
    }

    static Stream<Variant> rightVariants() {
        return labs().stream().flatMap(lab -> Course.variants(lab).stream()).filter(Variant::isRight);
    }

    static Stream<Variant> wrongVariants() {
        return labs().stream().flatMap(lab -> Course.variants(lab).stream()).filter(each -> !each.isRight());
    }

    /** The first seeds of the runs of a test. */
    private static List<Long> seeds() {
        return LongStream.range(0, Boolean.getBoolean("regente.long") ? 20 : 1)
                .mapToObj(i -> 1 + i * 100_000)
                .toList();
    }

    /** Returns the tests that fail with one of the seeds. */
    private static List<LabTestRunner.Verdict> lost(String name, String source) throws Exception {
        Lab lab = Course.lab(name);
        CompiledSubmission program = Course.compile(List.of(source), lab.kernel(), WORDS);
        LabTestRunner judge = new LabTestRunner(lab, program.createLocalFactory());
        return seeds().stream()
                .flatMap(seed -> lab.tests().stream().map(test -> judge.runTest(test, seed)))
                .filter(verdict -> !verdict.passed())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void referenceSolutionGetsFullPointsInFewEvents(String name) throws Exception {
        Lab lab = Course.lab(name);
        AtomicLong events = new AtomicLong();
        CompiledSubmission program = Course.compile(List.of(Course.solution(name)), lab.kernel(), WORDS);
        KernelFactory kernels = program.createLocalFactory();
        LabTestRunner judge = new LabTestRunner(lab, setting -> counted(kernels.createKernel(setting), events));
        assertThat(lab.tests())
                .allSatisfy(test -> assertThat(judge.runTest(test, 1).reason())
                        .as(test.name().en())
                        .isNull());
        assertThat(events.get()).isLessThan(MOST_EVENTS);
        assertThat(lab.totalPoints()).isEqualTo(100);
    }

    private static <M> Kernel<M> counted(Kernel<M> kernel, AtomicLong events) {
        return new Kernel<>() {
            @Override
            public void on(Event<M> event, Host<M> host) {
                events.incrementAndGet();
                kernel.on(event, host);
            }

            @Override
            public Value save() {
                return kernel.save();
            }

            @Override
            public void restore(Value state) {
                kernel.restore(state);
            }
        };
    }

    @ParameterizedTest
    @MethodSource("rightVariants")
    void rightVariantGetsFullPoints(Variant variant) throws Exception {
        assertThat(lost(variant.lab(), variant.source())).isEmpty();
    }

    /** The listed tests fail with every seed, and the reason can be read in Portuguese. */
    @ParameterizedTest
    @MethodSource("wrongVariants")
    void brokenRuleFailsListedTests(Variant variant) throws Exception {
        assertThat(variant.fails()).isNotEmpty();
        Lab lab = Course.lab(variant.lab());
        CompiledSubmission program = Course.compile(List.of(variant.source()), lab.kernel(), WORDS);
        LabTestRunner judge = new LabTestRunner(lab, program.createLocalFactory());
        for (int number : variant.fails()) {
            for (long seed : seeds()) {
                LabTestRunner.Verdict verdict = judge.runTest(lab.tests().get(number - 1), seed);
                assertThat(verdict.passed())
                        .as("test " + number + ", seed " + seed)
                        .isFalse();
                ReasonTranslatorTest.assertPortuguese(ReasonTranslator.toPortuguese(verdict.reason()));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyRuleOfThePageIsBrokenByVariants(String lab) throws Exception {
        List<String> rules = RULE.matcher(Course.files(lab).readRequired("en/README.md"))
                .results()
                .map(MatchResult::group)
                .map(rule -> rule.substring(0, 1))
                .toList();
        assertThat(Course.variants(lab))
                .extracting(Variant::rule)
                .containsAll(rules)
                .contains("right");
        assertThat(RULE.matcher(Course.files(lab).readRequired("pt/README.md")).results())
                .hasSameSizeAs(rules);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void starterCompilesInBothLanguagesAndGetsNoPoints(String lab) throws Exception {
        for (String language : List.of("en", "pt")) {
            String starter =
                    Course.files(lab).readStarter(Course.lab(lab).kernel(), LocalizedTexts.forLanguage(language));
            assertThat(lost(lab, starter))
                    .as(language)
                    .hasSize(Course.lab(lab).tests().size() * seeds().size())
                    .extracting(verdict -> WORDS.translate(verdict.reason()))
                    .noneMatch(reason -> reason.matches(".*(not as expected|must always hold$|\\(any).*"));
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    void classThatSendsNothingGetsNoPoints(String lab) throws Exception {
        String silent = SILENT.replace("Silent", Course.lab(lab).kernel());
        assertThat(lost(lab, silent)).hasSize(Course.lab(lab).tests().size() * seeds().size());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void labHasHiddenTestAndHints(String lab) {
        assertThat(Course.lab(lab).tests())
                .anyMatch(Lab.Test::hidden)
                .allSatisfy(test -> assertThat(test.hint().en()).isNotEmpty());
    }

    @Test
    void classThatSharesMemoryBetweenNodesIsRejected() {
        String source = Course.solution("ring")
                .replace("private boolean sent;", "private boolean sent; private static int highest;");
        assertThatThrownBy(() -> lost("ring", source)).isInstanceOf(UnusableSubmissionException.class);
    }
}
