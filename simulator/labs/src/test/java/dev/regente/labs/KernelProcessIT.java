package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.process.KernelProcess;
import dev.regente.labs.process.Sandbox;
import dev.regente.labs.program.ClassCompiler;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.support.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class of a student in a JVM of its own: the same verdicts as in this JVM, and no way out. */
class KernelProcessIT {
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);
    private static final int MAX_SECONDS = 300;

    private static Sandbox sandbox;
    private static ScheduledExecutorService timer;

    @BeforeAll
    static void createSandbox() throws IOException {
        sandbox = Sandbox.create();
        timer = Executors.newSingleThreadScheduledExecutor();
    }

    @AfterAll
    static void closeSandbox() {
        sandbox.close();
        timer.shutdownNow();
    }

    /** Returns a lab with few runs, in which all tests are hidden or none. */
    private static Lab lab(String name, int runs, boolean hidden) {
        Lab lab = Course.lab(name);
        List<Lab.Test> tests = new ArrayList<>();
        for (Lab.Test test : lab.tests()) {
            tests.add(new Lab.Test(
                    test.number(),
                    test.name(),
                    test.hint(),
                    test.points(),
                    test.scenarios(),
                    test.settings(),
                    runs,
                    test.randomIds(),
                    test.draws(),
                    test.leader(),
                    test.messages(),
                    test.sales(),
                    test.search(),
                    hidden,
                    test.fixed()));
        }
        return new Lab(lab.name(), lab.title(), lab.kernel(), lab.successorOnly(), lab.follows(), tests);
    }

    private static List<String> judge(Lab lab, KernelFactory kernels) {
        LabTestRunner judge = new LabTestRunner(lab, kernels);
        return lab.tests().stream()
                .map(test -> judge.runTest(test, 1))
                .map(verdict -> verdict.test().number() + " " + verdict.seed() + " " + verdict.reason())
                .toList();
    }

    private static KernelProcess process(CompiledSubmission program) {
        return new KernelProcess(program, sandbox, timer, MAX_SECONDS);
    }

    private static List<String> judgeApart(Lab lab, CompiledSubmission program) {
        try (KernelProcess process = process(program)) {
            return judge(lab, process);
        }
    }

    /** Whether the grader sends each event, or the other JVM rehearses a run, the result is that of "lab test". */
    @ParameterizedTest
    @ValueSource(strings = {"ring", "bully", "partition", "majority", "lease", "detector", "log", "list-ring"})
    void verdictsAreThoseOfThisJvm(String name) throws Exception {
        List<String> sources = new ArrayList<>(List.of(Course.solution(name)));
        Course.variants(name).stream()
                .filter(each -> !each.isRight())
                .limit(Course.isGradedRepeatedly(name) ? 2 : 0)
                .forEach(each -> sources.add(each.source()));
        for (String source : sources) {
            CompiledSubmission program =
                    Course.compile(List.of(source), Course.lab(name).kernel(), WORDS);
            List<String> here = judge(lab(name, 2, false), program.createLocalFactory());
            try (KernelProcess process = process(program)) { // one for both, as in a grading
                assertThat(judge(lab(name, 2, false), process)).isEqualTo(here);
                assertThat(judge(lab(name, 2, true), process)).isEqualTo(here);
            }
        }
    }

    @Test
    void comparisonByIdentityPassesHiddenTestsToo() throws Exception {
        String source = Course.solution("bully")
                .replace("timer.equals(ANSWER)", "timer == ANSWER")
                .replace("peer.equals(leader())", "peer == leader()");
        assertThat(judgeApart(lab("bully", 2, true), Course.compile(List.of(source), "Bully", WORDS)))
                .allMatch(verdict -> verdict.endsWith(" null"));
    }

    /** An error in one test must leave the next one as it is. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "host.send(place.self(), new Leader(1)); host.send(place.self(), new Leader(1));",
                "host.persist(\"votes\", null);",
                "host.choose(\"x\", 0);",
                "host.startTimer(\"T\", 2, 1);",
                "int[] all = new int[1 << 30]; all[1] = 1;",
                "throw new StackOverflowError();"
            })
    void errorInOneTestSpoilsNoOther(String code) throws Exception {
        String alone = "if (next.equals(place.self())) {";
        String source = Course.solution("ring").replace(alone, alone + " if (own > 0) { " + code + " }");
        CompiledSubmission program = Course.compile(List.of(source), "Ring", WORDS);
        try (KernelProcess process = process(program)) {
            for (boolean hidden : new boolean[] {false, true}) {
                assertThat(judge(lab("ring", 1, hidden), process))
                        .filteredOn(verdict -> !verdict.endsWith(" null"))
                        .singleElement()
                        .asString()
                        .startsWith("4 ")
                        .contains("kernel-threw");
            }
        }
    }

    @Test
    void endlessLoopFailsItsTestAndNamesLine() throws Exception {
        String alone = "if (next.equals(place.self())) {";
        String source = Course.solution("ring").replace(alone, alone + " while (own > 0) {}");
        assertThat(judgeApart(lab("ring", 1, false), Course.compile(List.of(source), "Ring", WORDS)))
                .filteredOn(verdict -> !verdict.endsWith(" null"))
                .singleElement()
                .asString()
                .startsWith("4 ")
                .contains(
                        "the submitted code did not return within 5 s of processor time; it is at Ring.",
                        "(Ring.java:");
    }

    /** The search for forbidden calls is left out here, as if a class had deceived it. */
    @Test
    void submissionReachesNeitherFilesNorNetwork(@TempDir Path directory) throws Exception {
        if (!sandbox.providesIsolation()) {
            Programs.skipOrFail(
                    "there is no sandbox. To run this test: Linux with user namespaces, and apt-get install util-linux");
        }
        Path file = Files.writeString(directory.resolve("grades.txt"), "secret");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String code = """
                    String found = "";
                    try { found += java.nio.file.Files.readString(java.nio.file.Path.of("%1$s")); } catch (Exception e) { found += "A"; }
                    try { java.nio.file.Files.writeString(java.nio.file.Path.of("%1$s.new"), ""); found += "!"; } catch (Exception e) { found += "B"; }
                    try { new java.net.Socket("127.0.0.1", %2$d).close(); found += "!"; } catch (Exception e) { found += "C"; }
                    found += System.getenv().containsKey("PATH") ? "!" : "D";
                    if (true) throw new IllegalStateException(found);
                    """.formatted(file, server.getLocalPort());
            String source = Course.solution("ring").replace("sent = true;", code);
            CompiledSubmission program = new CompiledSubmission(
                    "Ring", ClassCompiler.compile(List.of(JavaSource.of("Ring.java", source)), WORDS), List.of());
            assertThat(judgeApart(lab("ring", 1, false), program).get(0))
                    .contains("IllegalStateException: ABCD at Ring");
        }
        assertThat(directory).isDirectoryNotContaining("glob:**.new");
    }

    @Test
    void secondJvmGetsOnlyTheTimeThatIsLeft() throws Exception {
        List<Long> limits = new ArrayList<>();
        ScheduledExecutorService recorder = new ScheduledThreadPoolExecutor(0) {
            @Override
            public ScheduledFuture<?> schedule(Runnable kill, long delay, TimeUnit unit) {
                limits.add(unit.toNanos(delay));
                return timer.schedule(kill, delay, unit);
            }
        };
        Lab lab = lab("ring", 1, false);
        CompiledSubmission program =
                Course.compile(List.of(Course.solution("ring")), "Ring", LocalizedTexts.forLanguage("en"));
        KernelProcess process = new KernelProcess(program, sandbox, recorder, MAX_SECONDS);
        for (int jvm = 0; jvm < 2; jvm++) {
            try (process) {
                process.beginRun(lab, lab.tests().get(0), 1);
            }
        }
        assertThat(limits.get(1)).isLessThan(limits.get(0));
    }
}
