package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Grades a folder of submissions as teachers get it, with separate JVMs for the programs of students. */
class GradeCommandIT {
    private static final String SOLUTION = Course.solution("ring");

    @TempDir
    Path directory;

    private Path submissions;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void makeFolder() throws IOException {
        submissions = Files.createDirectories(directory.resolve("handed in"));
    }

    private int run(String... arguments) {
        return new CommandLine(new LabCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }

    private int grade(String... more) {
        String[] arguments = {
            "grade",
            submissions.toString(),
            "--lab",
            Path.of(System.getProperty("regente.home"), "docs/labs/ring").toString(),
            "--out",
            directory.resolve("out").toString(),
            "--without-sandbox",
            "--lang",
            "en"
        };
        String[] all = java.util.Arrays.copyOf(arguments, arguments.length + more.length);
        System.arraycopy(more, 0, all, arguments.length, more.length);
        return run(all);
    }

    private void addSubmission(String name, String source) throws IOException {
        Path file = submissions.resolve(name);
        Files.createDirectories(file.getParent());
        if (name.endsWith(".zip")) {
            try (OutputStream to = Files.newOutputStream(file);
                    ZipOutputStream zip = new ZipOutputStream(to)) {
                zip.putNextEntry(new ZipEntry("__MACOSX/._Ring.java"));
                zip.write(1);
                zip.putNextEntry(new ZipEntry("ring/src/main/java/Ring.java"));
                zip.write(source.getBytes(StandardCharsets.UTF_8));
            }
        } else {
            Files.writeString(file, source);
        }
    }

    @Test
    void submissionsGetExpectedGradesAndFeedback() throws IOException {
        addSubmission("Ana Souza_1001_assignsubmission_file_/Ring.java", SOLUTION);
        addSubmission(
                "Zoë Lima_1002_assignsubmission_file_ring.zip",
                SOLUTION.replace("host.send(next, new Leader(own));", ""));
        addSubmission("Caio_1003_assignsubmission_file_Ring-1.java", "public class Ring { int x = ; }");
        addSubmission(
                "Gil_1005_assignsubmission_file_Ring.java",
                SOLUTION.replace("own = place", "own = System.identityHashCode(this) + place"));
        Path sheet = directory.resolve("Grades.csv");
        Files.writeString(
                sheet,
                "Identifier,\"Full name\",Grade,\"Feedback comments\"\n"
                        + "\"Participant 1001\",\"Ana Souza\",,\n\"Participant 9\",Leo,7,kept\n");

        assertThat(grade("--sheet", sheet.toString())).as(out + " " + err).isZero();

        String table = Files.readString(directory.resolve("out/grades.csv"));
        assertThat(table)
                .contains("1001,Ana Souza,100,")
                .contains("1002,Zoë Lima,0,")
                .contains("1003,Caio,0,")
                .contains("Ring.java:1: illegal start of expression")
                .contains("1005,Gil,0,")
                .contains("System.identityHashCode");
        assertThat(directory.resolve("out/Grades-filled.csv"))
                .content()
                .contains("Participant 1001,Ana Souza,100,")
                .contains("Participant 9,Leo,7,kept");
        assertThat(directory.resolve("out/feedback/Zoë-Lima-1002.html"))
                .content()
                .contains("regente lab test --test 1 --seed 1")
                .contains("does the winner tell the others, and also publish LeaderChanged for itself?");
        assertThat(out.toString())
                .contains("4 of 4 submissions are graded")
                .contains("Ana Souza and", "resemble each other", "Grades-filled.csv");
    }

    /** A question to the teacher is no grade; what is known stays, and a second call grades only what is new. */
    @Test
    void secondCallGoesOnWhereFirstEnded() throws IOException {
        addSubmission("ana/Ring.java", SOLUTION.replace("sent = true;", "sent = true; System.out.println(own);"));
        addSubmission("bia.rar", "no archive that we can read");
        addSubmission("caio/Ring.java", SOLUTION);
        addSubmission("caio/v2/Ring.java", SOLUTION.replace("sent = true;", ""));
        assertThat(grade()).isEqualTo(1);
        Path table = directory.resolve("out/grades.csv");
        assertThat(table)
                .content()
                .contains("ana,ana,100,,,", "bia,bia,,", "bia.rar", "caio,caio,,", "Ring.java, v2/Ring.java");
        assertThat(directory.resolve("out/feedback/ana-ana.html"))
                .content()
                .contains("Ring, line", "prints to the console. This costs no points");

        Path result = directory.resolve("out/results/ana-ana.json");
        String known = Files.readString(result).replace("\"reason\":null", "\"reason\":\"kept\"");
        Files.writeString(result, known);
        Files.delete(submissions.resolve("caio/v2/Ring.java"));
        assertThat(grade()).isEqualTo(1);
        assertThat(table).content().contains("ana,ana,0,", "caio,caio,100,,");
        assertThat(grade("--only", "ÁN")).isZero();
        assertThat(table).content().contains("ana,ana,100,", "caio,caio,100,,");
    }

    @Test
    void loopThatPrintsFailsItsTest() throws IOException {
        addSubmission(
                "ana/Ring.java",
                SOLUTION.replaceFirst(
                        "host.send\\(next, new Election\\(own\\)\\);", "while (sent) { System.out.println(own); }"));
        assertThat(grade()).as("%s", out).isZero();
        try (Stream<Path> pages = Files.list(directory.resolve("out/feedback"))) {
            assertThat(pages.findFirst().orElseThrow()).content().contains("an endless loop", "Ring.java");
        }
    }

    @Test
    void missingFilesAreNamedBeforeGradingBegins() throws IOException {
        addSubmission("ana/Ring.java", SOLUTION);
        for (String option : new String[] {"--sheet", "--secret"}) {
            assertThat(grade(option, "nada.csv")).isEqualTo(2);
            assertThat(err.toString()).contains("There is no file nada.csv").doesNotContain("Exception");
            err.getBuffer().setLength(0);
        }
        assertThat(directory.resolve("out")).doesNotExist();
    }

    /** The files are as new as their download; the sheet knows when they were handed in. */
    @Test
    void submissionInTimeLosesNothingByItsDownload() throws IOException {
        addSubmission("Ana_1_assignsubmission_file_/Ring.java", SOLUTION);
        addSubmission("Bia_2_assignsubmission_file_/Ring.java", SOLUTION);
        Path sheet = directory.resolve("Notas.csv");
        Files.writeString(
                sheet,
                "Identificador,Nota,\"Última modificação (envio)\",\"Comentários de feedback\"\n"
                        + "Participante 1,,\"sexta, 18 dez 2020, 22:15\",\nParticipante 2,,\"segunda, 21 dez 2020, 22:15\",\n");
        String[] late = {"--deadline", "2020-12-20T23:59", "--late", "10%/dia"};
        assertThat(grade("--sheet", sheet.toString(), late[0], late[1], late[2], late[3]))
                .isZero();
        assertThat(directory.resolve("out/Notas.csv"))
                .content()
                .contains("Participante 1,100,", "Participante 2,90,", "Late: -10 %");
        assertThat(err.toString()).doesNotContain("date in the grade sheet");
        assertThat(grade(late[0], late[1], late[2], late[3])).isEqualTo(2);
        assertThat(err.toString()).contains("--deadline applies to no submission", "remove --deadline");
        assertThat(directory.resolve("out/grades.csv")).content().contains("1,Ana,100,", "2,Bia,90,");
        addSubmission("caio_LATE_3_33_Ring.java", SOLUTION);
        assertThat(grade(late[2], late[3])).isZero();
        assertThat(directory.resolve("out/grades.csv")).content().contains("2,Bia,100,", "3,caio,90,");
    }

    @Test
    void hiddenTestsGetARandomSecretThatLaterRunsKeep() throws IOException {
        addSubmission("ana/Ring.java", SOLUTION);
        Path secret = directory.resolve("out/secret");
        assertThat(grade()).isZero();
        String first = Files.readString(secret);
        assertThat(grade()).isZero();
        assertThat(secret).hasContent(first);
        Files.writeString(secret, "\n");
        assertThat(grade()).isEqualTo(2);
        assertThat(err.toString()).contains("is empty");
        Files.delete(secret);
        assertThat(grade()).isZero();
        assertThat(secret).content().hasSize(32).isNotEqualTo(first);
    }

    @Test
    void submissionThatHangsIsNotGraded() throws IOException {
        addSubmission("eva/Ring.java", SOLUTION.replace("sent = true;", "while (own > 0) {}"));
        assertThat(grade("--most", "3")).isEqualTo(1);
        assertThat(directory.resolve("out/grades.csv"))
                .content()
                .contains("eva,eva,,,not graded: the submission exceeded the time limit");
    }

    /** Returns the events in a page that shows a run. */
    private static String trace(Path page) throws IOException {
        String packed = Files.readString(page).replaceAll("(?s).*id=\"trace\">([^<]*)<.*", "$1");
        try (var in = new GZIPInputStream(
                new ByteArrayInputStream(Base64.getMimeDecoder().decode(packed)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void studentProjectIsCreatedAndTested() throws IOException {
        Path project = directory.resolve("meu anel");
        String lab =
                Path.of(System.getProperty("regente.home"), "docs/labs/ring").toString();
        assertThat(run(
                        "new",
                        lab,
                        project.toString(),
                        "--lang",
                        "pt",
                        "--classroom",
                        "https://example.org/regente.tar.gz"))
                .as(err.toString())
                .isZero();
        assertThat(project.resolve("README.md")).content().startsWith("# Um anel elege um líder");
        assertThat(project.resolve("DEBUGGING.md")).content().startsWith("# Como depurar");
        // the project works on every machine
        assertThat(project.resolve("pom.xml"))
                .content()
                .contains("${project.basedir}/lib")
                .doesNotContain(directory.toString(), System.getProperty("regente.home"));
        // Maven keeps one POM for each name, so a lab's must not take the place of a published one
        assertThat(Pattern.compile("<dependency>\\s*<groupId>(.*)<.*\\s*<artifactId>(.*)<")
                        .matcher(Files.readString(project.resolve("pom.xml")))
                        .results())
                .hasSize(2)
                .allSatisfy(dependency -> {
                    assertThat(dependency.group(1)).isNotEqualTo("dev.regente");
                    assertThat(project.resolve("lib/" + dependency.group(1).replace('.', '/'))
                                    .resolve(dependency.group(2)))
                            .isDirectory();
                });
        try (Stream<Path> library = Files.walk(project.resolve("lib"))) {
            assertThat(library.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString()))
                    .hasSize(6)
                    .anyMatch(name -> name.matches("simulator-core-.*-sources.jar"));
        }
        assertThat(project.resolve(".github/workflows/classroom.yml"))
                .content()
                .contains("https://example.org/regente.tar.gz", "lab test . --test 5 --lang pt", "max-score: 20")
                .doesNotContain("--test 6");
        assertThat(run("test", project.toString(), "--lang", "pt")).isEqualTo(1);
        assertThat(out.toString())
                .contains("0 de 90 pontos")
                .contains("\n   execução 1 de 10 (semente 1): líder: os nós")
                .contains("--test 1 --seed 1 --lang pt");

        Files.writeString(project.resolve("src/main/java/Ring.java"), SOLUTION);
        assertThat(run("test", project.toString(), "--lang", "pt")).isZero();
        assertThat(run("test", project.toString(), "--test", "2", "--seed", "7"))
                .isZero();
        assertThat(project.resolve("test-2-seed-7.html")).content().contains("Election");
        Files.writeString(
                project.resolve("src/main/java/Ring.java"),
                SOLUTION.replace("sent = true;", "sent = true; System.out.println(\"meu número: \" + own);"));
        assertThat(run("test", project.toString(), "--test", "2", "--lang", "pt"))
                .isZero();
        assertThat(out.toString()).containsPattern("Ring, linha \\d+, escreve no console");
        assertThat(run("test", project.toString(), "--test", "2", "--seed", "8"))
                .isZero();
        assertThat(out.toString()).containsPattern("started.*prints, text=meu número: \\d");
        assertThat(trace(project.resolve("test-2-seed-8.html"))).contains("meu número: ");
        assertThat(out.toString()).doesNotContain("Aviso: ao salvar");
        Files.writeString(
                project.resolve("src/main/java/Ring.java"),
                SOLUTION.replace("with(\"sent\", sent)", "with(\"sent\", false)"));
        assertThat(run("test", project.toString(), "--test", "2", "--lang", "pt"))
                .isZero();
        assertThat(out.toString())
                .contains(
                        "Aviso: ao salvar e restaurar o estado, perde-se sent. Inclua todo campo que muda em save() e restore()");
        assertThat(run("new", lab, project.toString())).isEqualTo(2);
        assertThat(run("test", directory.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("is not a project created by regente lab new");
    }

    @Test
    void noTwoOutputsDifferOnlyInLetterCase() throws IOException {
        addSubmission("ana lima.rar", "unreadable");
        addSubmission("Ana_Lima.pdf", "unreadable");
        grade(
                "--sheet",
                Files.writeString(directory.resolve("GRADES.CSV"), "Name,Grade\nLeo,\n")
                        .toString());
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> file.toString().toLowerCase(Locale.ROOT)))
                    .hasSize(5)
                    .doesNotHaveDuplicates();
        }
    }
}
