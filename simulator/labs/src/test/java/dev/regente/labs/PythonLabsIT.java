package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.process.PythonKernelFactory;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.source.PythonSubmission;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.cli.SimCommand;
import dev.regente.support.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** A solution in Python gets the points of its twin in Java. */
class PythonLabsIT {
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void needsPython() {
        Programs.require("python3", "apt-get install python3");
    }

    private int lab(String... arguments) {
        PrintWriter writer = new PrintWriter(out, true);
        return new CommandLine(new LabCommand()).setOut(writer).setErr(writer).execute(arguments);
    }

    private static String reference(String lab) throws IOException {
        return Files.readString(Path.of(System.getProperty("regente.home", "../.."))
                .resolve("simulator/labs/src/test/resources/" + lab + "/"
                        + PythonSource.fileNameOf(Course.lab(lab).kernel())));
    }

    private static PythonKernelFactory python(Lab lab, String source) {
        return PythonKernelFactory.createLocal(
                new PythonSubmission(lab.kernel(), java.util.Map.of("solution.py", source)));
    }

    @ParameterizedTest
    @MethodSource("dev.regente.labs.Course#labs")
    void referencePassesAllTests(String name) throws IOException {
        Lab lab = Course.lab(name);
        try (PythonKernelFactory kernels = python(lab, reference(name))) {
            for (Lab.Test test : lab.tests()) {
                assertThat(new LabTestRunner(lab, kernels).runTest(test, 1).reason())
                        .as(test.name().en())
                        .isNull();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dev.regente.labs.Course#labs")
    void starterRunsAndItsPageHasNoJava(String name) throws IOException {
        Path project = directory.resolve(name);
        lab(
                "new",
                Course.files(name).directory().toString(),
                project.toString(),
                "--language",
                "python",
                "--lang",
                "pt");
        assertThat(Files.readString(project.resolve("README.md")))
                .contains(PythonSource.fileNameOf(Course.lab(name).kernel()))
                .doesNotContain("host.", "setting.", "Java", "src/main");
        assertThat(Files.readString(
                        project.resolve(PythonSource.fileNameOf(Course.lab(name).kernel()))))
                .doesNotContain(" the ");
        assertThat(lab("test", project.toString(), "--test", "1", "--lang", "en"))
                .isEqualTo(LabCommand.FAILED);
        assertThat(out.toString()).contains("seed 1").doesNotContain("the event was", "cannot load");
    }

    /** Each row makes the change of the variant with this name in {@code variants.txt}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring      | every node starts                  | elif self.starts:            | else:
            bully     | a node follows a lower one         | elif sender > self.id:       | else:
            partition | a node leads at once               | self.listened = False        | self.listened = True
            detector  | it learns nothing                  | self.patience[sender] *= 2   | pass
            majority  | half of the votes is enough        | 2 * len(nodes) >             | 2 * len(nodes) >=
            lease     | no margin for clocks               | self.timeout * 97 // 100     | self.timeout
            log       | followers record what they get     | min(append.committed, self.matching) | self.matching
            """)
    void wrongSolutionLosesWhatItsJavaTwinLoses(String name, String variant, String old, String replacement)
            throws Exception {
        assumeTrue(Course.isGradedRepeatedly(name), "needs -Dregente.long=true");
        Lab lab = Course.lab(name);
        String java = Course.variants(name).stream()
                .filter(each -> each.name().equals(variant))
                .findFirst()
                .orElseThrow()
                .source();
        try (PythonKernelFactory kernels = python(lab, reference(name).replace(old, replacement))) {
            assertThat(failed(lab, kernels))
                    .isNotEmpty()
                    .isEqualTo(failed(
                            lab,
                            Course.compile(List.of(java), lab.kernel(), WORDS).createLocalFactory()));
        }
    }

    private static List<Integer> failed(Lab lab, KernelFactory kernels) {
        LabTestRunner judge = new LabTestRunner(lab, kernels);
        return lab.tests().stream()
                .filter(test -> !judge.runTest(test, 1).passed())
                .map(Lab.Test::number)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}[1]                 | stopped with an error: ring.py, line 4: KeyError | false
            self.send(self.id, 1) | sends a message to itself                        | true
            pass                  | do not agree                                     | true
            """)
    void onlyErrorsOfTheAlgorithmGetTheHint(String statement, String reason, boolean hinted) throws IOException {
        Path project = directory.resolve("ring");
        lab("new", Course.files("ring").directory().toString(), project.toString(), "--language", "python");
        Files.writeString(project.resolve("ring.py"), """
                from regente import Node
                class Ring(Node):
                    def on_start(self):
                        %s
                """.formatted(statement));
        lab("test", project.toString(), "--test", "4", "--lang", "en");
        assertThat(out.toString()).contains(reason);
        assertThat(out.toString()
                        .contains(Course.lab("ring")
                                .withPythonHints()
                                .tests()
                                .get(3)
                                .hint()
                                .en()))
                .isEqualTo(hinted);
    }

    @ParameterizedTest
    @MethodSource("dev.regente.labs.Course#labs")
    void hintsHaveNoNamesOfJava(String name) {
        assertThat(Course.lab(name).withPythonHints().tests())
                .flatExtracting(test -> test.hint().en(), test -> test.hint().pt())
                .allSatisfy(hint -> assertThat((String) hint)
                        .doesNotContainPattern("[a-z][A-Z]|\\bhost\\.|setting\\.|fields\\(|(?<!on_)durable"));
    }

    /** Creates a project with a change of the reference solution, and returns its directory. */
    private String project(String name, String old, String replacement) throws IOException {
        Path project = directory.resolve(name);
        lab("new", Course.files(name).directory().toString(), project.toString(), "--language", "python");
        assertThat(reference(name)).contains(old);
        Files.writeString(
                project.resolve(PythonSource.fileNameOf(Course.lab(name).kernel())),
                reference(name).replace(old, replacement.replace("\\n", "\n")));
        return project.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            def on_link_down       | def linkDown                              | 4 | 0 | never calls linkDown: name it on_link_down
            def on_link_down       | def fields                                | 1 | 10 | never calls fields
            "ANSWER", self.timeout | "ANSWER", 0.5                             | 3 | 0 | times are nanoseconds
            self.lead()            | self.lead(); self.next = self.elect       | 1 | 10 | self.next cannot be saved
            def win(self)          | def win(self                              | 1 | -1 | SyntaxError in Python 3.
            """)
    void feedbackNamesTheMistakeInBothLanguages(String old, String replacement, String test, int points, String said)
            throws IOException {
        String project = project("bully", old, replacement);

        lab("test", project, "--test", test, "--lang", "en");
        assertThat(out.toString()).contains(said, points < 0 ? "cannot load" : "\n" + points + " of ");

        out.getBuffer().setLength(0);
        lab("test", project, "--test", test, "--lang", "pt");
        assertThat(out.toString()).containsPattern("bully.py, linha |Aviso: ").doesNotContain(said);
    }

    @Test
    void newerSyntaxIsNamed() throws IOException {
        lab(
                "test",
                project("ring", "self.sent = False", "match 1:\\n            case _: self.sent = False"),
                "--test",
                "1",
                "--lang",
                "en");

        assertThat(out.toString()).containsPattern("Python 3.9 lacks this syntax|SyntaxError in Python 3.9");
    }

    @Test
    void endlessLoopThatCatchesEverythingFailsOnlyItsTest() throws IOException {
        String loop = """
                self.lead()
                            while True:
                                try:
                                    while True:
                                        pass
                                except:
                                    pass
                        elif self.starts:""";

        lab("test", project("ring", "self.lead()\n        elif self.starts:", loop), "--lang", "en");

        assertThat(out.toString())
                .containsPattern("ring.py, line \\d+: an endless loop")
                .contains("80 of 90 points");
    }

    /** The search restores a node before each event. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            self.same = [self.votes, self] | assert self.same[0] is self.votes and self.same[1] is self |
            self.role = FOLLOWER           | assert self.role is FOLLOWER                               |
            self.role = self.beat          | pass                                                       | cannot be saved: self.role
            """)
    void searchKeepsWhatANodeSharesOrNamesWhatItCannotSave(String first, String later, String refusal)
            throws IOException {
        Lab lab = Course.lab("log");
        String source = reference("log")
                .replace("class Log(", "class Role:\n    pass\nFOLLOWER = Role()\nROLES = [FOLLOWER]\nclass Log(")
                .replace("self.stored: dict[int, int] = {}", "self.stored = {}; " + first)
                .replace("self.votes.add(sender)", "self.votes.add(sender); " + later);
        try (PythonKernelFactory kernels = python(lab, source)) {
            String reason = new LabTestRunner(lab, kernels)
                    .runTest(lab.tests().get(6), 1)
                    .reason();

            assertThat(String.valueOf(reason)).endsWith(String.valueOf(refusal));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            self.sent = True              | self.sent = True              | 0
            message.candidate > self.id   | message.candidate < self.id   | 1
            self.follow(message.number)   | pass                          | 1
            """)
    void searchOfTheRingAsksWhetherAllFollowTheHighest(String old, String replacement, int status) throws IOException {
        String project = project("ring", old, replacement);
        PrintWriter writer = new PrintWriter(out, true);

        int result = SimCommand.createCommandLine()
                .setOut(writer)
                .setErr(writer)
                .execute(
                        "explore",
                        project + "/lab/search.yaml",
                        "--kernel",
                        project + "/ring.py",
                        "--threads=1",
                        "--failures=" + directory);

        assertThat(result).as("%s", out).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"en", "pt"})
    void experimentOfTheHandoutLosesAMessageAndChangesNoFile(String language) throws IOException {
        String handout = Course.files("ring").read(language + "/README.md").orElseThrow();
        String command = handout.replaceFirst("(?s).*`(run --set [^`]*)`.*", "$1");
        String project = project("ring", "self.sent = True", "self.sent = True");
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(
                List.of(project + "/lab/search.yaml", "--kernel", project + "/ring.py", "--failures=" + directory));
        PrintWriter writer = new PrintWriter(out, true);

        int result =
                SimCommand.createCommandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));

        assertThat(result).as("%s", out).isEqualTo(1);
        assertThat(out.toString()).contains("agreed-leader(4)").containsPattern("[1-9] dropped");
        assertThat(handout).doesNotContain("scenario.yaml");
    }

    @ParameterizedTest
    @CsvSource({"one-leader-per-term, 0", "one-leader-at-a-time, 1"})
    void searchOfTheMajorityReportsOnlyWhatItsScenarioAsksFor(String property, int status) throws IOException {
        String project = project("majority", "class Majority(", "class Majority(");
        Path search = Path.of(project, "lab", "search.yaml");
        Files.writeString(search, Files.readString(search).replace("one-leader-per-term", property));
        PrintWriter writer = new PrintWriter(out, true);

        int result = SimCommand.createCommandLine()
                .setOut(writer)
                .setErr(writer)
                .execute(
                        "explore",
                        search.toString(),
                        "--kernel",
                        project + "/majority.py",
                        "--timers=2",
                        "--depth=12",
                        "--threads=1",
                        "--failures=" + directory);

        assertThat(result).as("%s", out).isEqualTo(status);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void sandboxGradesPythonAndRefusesFiles() throws IOException {
        Path submissions = Files.createDirectory(directory.resolve("in"));
        Path secret = Files.writeString(directory.resolve("secret"), "");
        Files.writeString(submissions.resolve("ana.py"), reference("ring"));
        Files.writeString(submissions.resolve("bia.py"), reference("ring") + "\nopen('" + secret + "').close()\n");
        lab("grade", submissions.toString(), "--lab", "ring", "--out", directory + "/out", "--lang", "en");
        if (out.toString().contains("--without-sandbox")) {
            Programs.skipOrFail("this test needs user namespaces: " + out);
        }
        assertThat(out.toString()).containsPattern("ana +100 of").containsPattern("bia +0 of");
        assertThat(directory.resolve("out/grades.csv")).content().contains("uses open");
    }

    @Test
    void pythonIsGradedByJavaWithoutCompiler() throws Exception {
        Path submissions = Files.createDirectory(directory.resolve("in"));
        Files.writeString(submissions.resolve("ana.py"), reference("ring"));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--limit-modules=java.se,jdk.management,jdk.zipfs",
                "-cp",
                System.getProperty("java.class.path"),
                NodeCommandIT.Launcher.class.getName()));
        command.addAll(List.of("grade", "in", "--lab=ring", "--lang=en", "--without-sandbox"));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(process.inputReader().lines()).anyMatch(line -> line.matches("ana +100 of.*"));
        assertThat(process.waitFor()).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void refusedSandboxIsExplainedWithItsRemedy() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("ana.py"), reference("ring"));
        Path unshare = Files.writeString(
                directory.resolve("unshare"), "#!/bin/sh\necho 'uid_map: Operation not permitted'; exit 1\n");
        assertThat(unshare.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                NodeCommandIT.Launcher.class.getName(),
                "grade",
                "in",
                "--lab=ring",
                "--lang=en");
        Files.writeString(directory.resolve("in/caio.java"), Course.solution("ring"));
        builder.environment().put("PATH", directory.toString());

        Process process =
                builder.directory(directory.toFile()).redirectErrorStream(true).start();

        assertThat(String.join("\n", process.inputReader().lines().toList()))
                .contains("Operation not permitted", "kernel.apparmor_restrict_unprivileged_userns=0")
                .contains("add --without-sandbox")
                .doesNotContain("Only Linux");
        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(directory.resolve("grades")).doesNotExist();
        builder.command().add("--without-sandbox");
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        assertThat(builder.redirectOutput(directory.resolve("log").toFile())
                        .start()
                        .waitFor())
                .isZero();
        assertThat(directory.resolve("grades/grades.csv")).content().contains("ana,ana,100,", "caio,caio,100,");
    }

    @Test
    void classWithBothLanguagesIsGradedTwiceAlike() throws IOException {
        Path submissions = Files.createDirectory(directory.resolve("in"));
        String ring = reference("ring");
        Files.writeString(submissions.resolve("ana.py"), ring);
        Files.writeString(submissions.resolve("bia.py"), ring.replace("candidate", "candidato") + "# mine\n");
        Files.writeString(submissions.resolve("caio.java"), Course.solution("ring"));
        Files.writeString(submissions.resolve("davi.py"), "class Ring(Node)\n");
        String lab = Course.files("ring").directory().toString();
        for (String name : List.of("first", "second")) {
            lab(
                    "grade",
                    submissions.toString(),
                    "--lab",
                    lab,
                    "--out",
                    directory.resolve(name).toString(),
                    "--without-sandbox",
                    "--lang",
                    "en");
        }
        assertThat(out.toString())
                .containsPattern("ana +100 of")
                .containsPattern("caio +100 of")
                .containsPattern("davi +0 of")
                .contains("ana and bia are similar: 100 % of the code matches");
        assertThat(directory.resolve("first/grades.csv"))
                .content()
                .contains("SyntaxError")
                .isEqualTo(Files.readString(directory.resolve("second/grades.csv")));
    }
}
