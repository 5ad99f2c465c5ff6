package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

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
    private static final Words WORDS = new Words(false);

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
        return Files.readString(Path.of(System.getProperty("regente.home"))
                .resolve("simulator/labs/src/test/resources/" + lab + "/" + lab + ".py"));
    }

    private static PythonKernels python(Lab lab, String source) {
        return PythonKernels.local(new PythonProgram(lab.kernel(), java.util.Map.of("solution.py", source)));
    }

    @ParameterizedTest
    @MethodSource("dev.regente.labs.Course#labs")
    void referencePassesAllTests(String name) throws IOException {
        Lab lab = Course.lab(name);
        try (PythonKernels kernels = python(lab, reference(name))) {
            for (Lab.Test test : lab.tests()) {
                assertThat(new Judge(lab, kernels).judge(test, 1).reason())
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
                .contains(name + ".py")
                .doesNotContain("host.", "setting.", "Java", "src/main");
        assertThat(Files.readString(project.resolve(name + ".py"))).doesNotContain(" the ");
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
        Lab lab = Course.lab(name);
        String java = Course.variants(name).stream()
                .filter(each -> each.name().equals(variant))
                .findFirst()
                .orElseThrow()
                .source();
        try (PythonKernels kernels = python(lab, reference(name).replace(old, replacement))) {
            assertThat(failed(lab, kernels))
                    .isNotEmpty()
                    .isEqualTo(failed(
                            lab, Program.of(List.of(java), lab.kernel(), WORDS).inThisJvm()));
        }
    }

    private static List<Integer> failed(Lab lab, KernelFactory kernels) {
        Judge judge = new Judge(lab, kernels);
        return lab.tests().stream()
                .filter(test -> !judge.judge(test, 1).passed())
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
                        .contains(Course.lab("ring").tests().get(3).hint().en()))
                .isEqualTo(hinted);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void sandboxGradesPythonAndRefusesFiles() throws IOException {
        Path submissions = Files.createDirectory(directory.resolve("in"));
        Path secret = Files.writeString(directory.resolve("secret"), "");
        Files.writeString(submissions.resolve("ana.py"), reference("ring"));
        Files.writeString(submissions.resolve("bia.py"), reference("ring") + "\nopen('" + secret + "').close()\n");
        lab("grade", submissions.toString(), "--lab", "ring", "--out", directory + "/out", "--lang", "en");
        if (out.toString().contains("--python-without-sandbox")) {
            Programs.missing("this test needs user namespaces: " + out);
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
        command.addAll(List.of("grade", "in", "--lab=ring", "--lang=en", "--python-without-sandbox"));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(process.inputReader().lines()).anyMatch(line -> line.matches("ana +100 of.*"));
        assertThat(process.waitFor()).isZero();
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
                    "--python-without-sandbox",
                    "--lang",
                    "en");
        }
        assertThat(out.toString())
                .containsPattern("ana +100 of")
                .containsPattern("caio +100 of")
                .containsPattern("davi +0 of")
                .contains("ana and bia are alike: 100 %");
        assertThat(directory.resolve("first/grades.csv"))
                .content()
                .contains("SyntaxError")
                .isEqualTo(Files.readString(directory.resolve("second/grades.csv")));
    }
}
