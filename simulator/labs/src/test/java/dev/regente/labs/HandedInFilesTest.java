package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.labs.grading.GradeSheet;
import dev.regente.labs.grading.SubmissionTimes;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.SourceFileSelector;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.submission.LatePolicy;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.ReasonTranslator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Students hand in more than one file, and less: the right one is found, or the teacher is asked. */
@Tag("slow")
class HandedInFilesTest {
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);
    private static final String STARTER = "class Ring { /* your work */ }";
    private static final String RIGHT = "public class Ring { int right; }";
    private static final String OTHER = "public class Ring { int other; }";

    private static final Instant DEADLINE = LocalDateTime.parse("2026-12-20T23:59")
            .atZone(ZoneId.systemDefault())
            .toInstant();

    @TempDir
    Path directory;

    /** Files by name, and the names of the chosen ones, or a part of the question. */
    record Case(String name, Map<String, String> files, List<String> chosen, String question) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Case chooses(String name, List<String> chosen, String... files) {
        return new Case(name, files(files), chosen, null);
    }

    private static Case asks(String name, String question, String... files) {
        return new Case(name, files(files), null, question);
    }

    private static Map<String, String> files(String... namesAndTexts) {
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            files.put(namesAndTexts[i], namesAndTexts[i + 1]);
        }
        return files;
    }

    static List<Case> cases() {
        return List.of(
                chooses("one file", List.of("Ring.java"), "Ring.java", RIGHT),
                chooses("capital letters", List.of("RING.JAVA"), "RING.JAVA", RIGHT),
                chooses("an editor's ending", List.of("Ring.java.txt"), "Ring.java.txt", RIGHT),
                chooses("a folder named test", List.of("test/Ring.java"), "test/Ring.java", RIGHT),
                chooses("an old copy in a folder", List.of("Ring.java"), "Ring.java", RIGHT, "old/Ring.java", OTHER),
                chooses(
                        "a copy that Windows named",
                        List.of("Ring.java"),
                        "Ring - Cópia.java",
                        OTHER,
                        "Ring.java",
                        RIGHT),
                chooses(
                        "the starter beside a package",
                        List.of("anel/Ring.java"),
                        "Ring.java",
                        STARTER,
                        "anel/Ring.java",
                        "package anel;\n" + RIGHT),
                chooses("only the starter", List.of("Ring.java"), "Ring.java", STARTER),
                chooses("the same file twice", List.of("Ring.java"), "Ring.java", RIGHT, "x/Ring.java", RIGHT + " "),
                chooses(
                        "a commented-out class",
                        List.of("Ring.java"),
                        "Ring.java",
                        "/*\npublic class RingOld {}\n*/\n// class A {}\n" + RIGHT),
                chooses(
                        "a helper, and files that are not used",
                        List.of("a/Ring.java", "a/Help.java"),
                        "a/Ring.java",
                        "package a; class Ring { Help help; String s = \"Unused\"; }",
                        "a/Help.java",
                        "package a; class Help {}",
                        "a/Unused.java",
                        "this does not compile: class Unused",
                        "b/Help.java",
                        "package b; class Help { int other; }"),
                asks("two versions", "Ring.java, v2/Ring.java", "Ring.java", RIGHT, "v2/Ring.java", OTHER),
                asks("another name", "no class Ring in these files: MyRing.java", "MyRing.java", "class MyRing {}"),
                asks("nothing", "no Java files"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void rightFilesAreChosenOrTeacherIsAsked(Case each) throws Exception {
        for (Map.Entry<String, String> file : each.files().entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        List<JavaSource> sources = SubmissionSources.of(List.of(directory)).javaFiles();
        List<JavaSource> starters = List.of(JavaSource.of("Ring.java", STARTER));
        if (each.question() != null) {
            assertThatThrownBy(() -> SourceFileSelector.selectFiles(sources, "Ring", starters, WORDS))
                    .isInstanceOfSatisfying(
                            UnusableSubmissionException.class,
                            e -> assertThat(e.needsReview()).isTrue())
                    .hasMessageContaining(each.question());
        } else {
            assertThat(SourceFileSelector.selectFiles(sources, "Ring", starters, WORDS))
                    .extracting(JavaSource::name)
                    .containsExactlyElementsOf(each.chosen());
        }
    }

    /** A class in such a package could pass for one of the grader's, or replace another student's file. */
    @ParameterizedTest
    @org.junit.jupiter.params.provider.ValueSource(
            strings = {"dev.regente", "dev.regente.labs", "java.util", "javax.tools", "jdk.x", "sun.misc", "com.sun.x"})
    void packagesOfProjectAndJdkAreRefused(String name) {
        List<String> sources = List.of("package " + name + ";\npublic class Ring {}");
        assertThatThrownBy(() -> Course.compile(sources, "Ring", WORDS))
                .isInstanceOf(UnusableSubmissionException.class)
                .hasMessageContaining("the package " + name + " is reserved");
    }

    @Test
    void otherEncodingIsNamedUnlessTheFileIsAScriptBesideJava() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        Files.writeString(directory.resolve("ring.py"), "# ação", windows);
        assertThatThrownBy(() -> SubmissionSources.of(List.of(directory)))
                .hasMessage("ring.py is not in UTF-8, but perhaps in Windows-1252; save it as UTF-8");

        Files.writeString(directory.resolve("Ring.java"), "// ação");
        assertThat(SubmissionSources.of(List.of(directory)).allFiles()).hasSize(1);

        Files.writeString(directory.resolve("Ring.java"), "// ação", windows);
        assertThatThrownBy(() -> SubmissionSources.of(List.of(directory)))
                .hasMessageStartingWith("Ring.java is not in UTF-8");
    }

    @Test
    void textsOfAllEditorsAreRead() throws IOException {
        String text = "class Ring { String s = \"ação\"; }";
        Map<String, byte[]> files = new TreeMap<>();
        files.put("a.java", text.getBytes(StandardCharsets.UTF_8));
        files.put("b.java", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8));
        files.put("d.java", text.getBytes(StandardCharsets.UTF_16));
        files.put("e.java", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.write(directory.resolve(file.getKey()), file.getValue());
        }
        assertThat(SubmissionSources.of(List.of(directory)).javaFiles())
                .hasSize(4)
                .extracting(JavaSource::text)
                .containsOnly(text);
    }

    @Test
    void damagedNameInZipFileIsThatStudentsProblem() throws IOException {
        byte[] archive = zip(Map.of("Ring.java", new byte[9]));
        // the first byte of the name in the central directory
        archive[new String(archive, StandardCharsets.ISO_8859_1).lastIndexOf("Ring.java")] = (byte) 0xFF;
        Files.write(directory.resolve("lab.zip"), archive);
        assertThatThrownBy(() -> SubmissionSources.of(List.of(directory)))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("lab.zip cannot be unpacked");
    }

    @Test
    void zipFilesInZipFilesAreUnpackedAndOtherKindsAreNamed() throws IOException {
        byte[] inner = zip(Map.of("src/Ring.java", RIGHT.getBytes(StandardCharsets.UTF_8)));
        Files.write(
                directory.resolve("all.zip"),
                zip(Map.of("work.ZIP", inner, "report.pdf", new byte[9], "__MACOSX/Ring.java", new byte[9])));
        Files.write(directory.resolve("work.rar"), new byte[9]);
        SubmissionSources sources = SubmissionSources.of(List.of(directory));
        assertThat(sources.javaFiles()).extracting(JavaSource::name).containsExactly("src/Ring.java");
        assertThat(sources.otherFileNames()).containsExactlyInAnyOrder("report.pdf", "work.rar");
    }

    /** Makes submissions 1 to 10, each written so many minutes after the one before, and returns the late ones. */
    private List<String> late(Instant firstWritten, int minutesBetween, String sheet, String warning)
            throws IOException {
        Path folder = Files.createDirectories(directory.resolve("handed in"));
        for (int i = 1; i <= 10; i++) {
            Path file = folder.resolve("Ana_" + i + "_assignsubmission_file_Ring.java");
            Files.writeString(file, RIGHT);
            Files.setLastModifiedTime(
                    file, FileTime.from(firstWritten.plus(Duration.ofMinutes((long) minutesBetween * i))));
        }
        GradeSheet dates = null;
        if (sheet != null) {
            Path file = directory.resolve("sheet.csv");
            Files.writeString(file, sheet);
            Files.setLastModifiedTime(file, FileTime.from(DEADLINE.plus(Duration.ofDays(2))));
            dates = GradeSheet.read(file, null, null, WORDS);
        }
        List<Submission> all = Submission.readAll(folder, directory);
        SubmissionTimes times = SubmissionTimes.of(all, dates, Map.of());
        if (warning == null) {
            assertThat(times.formatWarning(WORDS)).isNull();
        } else {
            assertThat(times.formatWarning(WORDS)).contains(warning);
        }
        LatePolicy lateness = LatePolicy.of(DEADLINE, "10%/day", WORDS);
        return all.stream()
                .map(each -> each.withLatePenalty(lateness, times.findTime(each)))
                .filter(Submission::late)
                .map(each -> each.id() + " -" + each.penalty())
                .toList();
    }

    private static String sheet(String column, int dated) {
        StringBuilder sheet = new StringBuilder("Identifier,Grade,\"" + column + "\"\n");
        for (int i = 1; i <= 10; i++) {
            String date = i == 2 ? "Monday, 21 December 2026, 10:15 PM" : "sexta, 18 dez 2026, 22:15";
            sheet.append("Participant " + i + ",,\"" + (i <= dated ? date : "-") + "\"\n");
        }
        return sheet.toString();
    }

    @Test
    void dateInSheetDecidesWhoIsLate() throws IOException {
        Instant download = DEADLINE.plus(Duration.ofDays(1));
        for (String column :
                List.of("Last modified (submission)", "Última modificação (envio)", "Última atualização (submissão)")) {
            assertThat(late(download, 0, sheet(column, 10), null)).containsExactly("2 -10");
        }
        assertThat(late(download, 0, sheet("Last modified (submission)", 7), "3 of 10"))
                .containsExactly("2 -10");
    }

    @Test
    void timesOfFilesDecideUnlessTheyAreOfDownload() throws IOException {
        Instant before = DEADLINE.minus(Duration.ofHours(9));
        assertThat(late(before, 60, null, "newest file")).containsExactly("10 -10");
        assertThat(late(before, 60, sheet("Last modified (grade)", 10), "newest file"))
                .containsExactly("10 -10");
        Instant after = DEADLINE.plus(Duration.ofDays(1));
        assertThat(late(after, 0, null, "time of the download")).isEmpty();
        assertThat(late(after.plus(Duration.ofDays(2)), 60, sheet("x", 10), "time of the download"))
                .isEmpty();
    }

    @Test
    void partOfNameChoosesSubmission() {
        List<Submission> all = Stream.of("João Lima", "Joana Reis", "Ana", "Ana Souza", "Zoe\u0308")
                .map(name -> new Submission("7" + name.length(), name, List.of(), false, 0))
                .toList();
        Map.of("João", "João Lima", "joao", "João Lima", "REIS", "Joana Reis", "ana", "Ana", "zoë", "Zoe\u0308")
                .forEach((part, name) -> assertThat(Submission.findByIdOrName(part, all, WORDS))
                        .extracting(Submission::name)
                        .containsExactly(name));
        assertThat(Submission.findByIdOrName("79", all, WORDS))
                .extracting(Submission::name)
                .contains("Ana Souza");
        assertThatThrownBy(() -> Submission.findByIdOrName("jo", all, WORDS))
                .hasMessageContaining("João Lima (79), Joana Reis (710)");
        for (String none : List.of("Bia", "", "7")) {
            assertThatThrownBy(() -> Submission.findByIdOrName(none, all, WORDS))
                    .hasMessageContaining("No submission matches \"" + none + "\"");
        }
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /** Each of these takes hours if a file is searched in quadratic time. */
    @ParameterizedTest
    @org.junit.jupiter.params.provider.ValueSource(
            strings = {"/*", "\n", "\"", "'", "class ", "a.", "package a", "\\", "{"})
    void longFilesAreReadInLinearTime(String part) {
        String text = part.repeat(1_000_000) + "\n" + RIGHT;
        assertThat(JavaSource.of("Ring.java", text).text()).hasSameSizeAs(text);
        String reason = ("it " + part).repeat(1_000);
        assertThat(ReasonTranslator.toPortuguese(reason)).isNotEmpty();
    }
}
