package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.grading.GeneratedRemarkRemover;
import dev.regente.labs.grading.Grade;
import dev.regente.labs.grading.GradeSheet;
import dev.regente.labs.grading.MoodleDateParser;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.submission.LatePolicy;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.files.UnicodeText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class GradeSheetTest {
    private static final LocalizedTexts WORDS = new LocalizedTexts(true);
    private static final Instant DEADLINE = Instant.parse("2027-03-31T23:59:00Z");

    @TempDir
    Path directory;

    private String outOf;

    /** A grade of the ring lab without the points of one test; 0 for none. */
    private static Grade grade(String id, int lost, int penalty) {
        return grade(id, "Ana", lost, penalty);
    }

    private static Grade grade(String id, String name, int lost, int penalty) {
        List<LabTestRunner.Verdict> verdicts = new ArrayList<>();
        for (Lab.Test test : Course.lab("ring").tests()) {
            verdicts.add(new LabTestRunner.Verdict(test, 0, 1, test.number() == lost ? "why" : null));
        }
        return new Grade(new Submission(id, name, List.of(), penalty > 0, penalty), verdicts, null, true, List.of());
    }

    @Test
    void sheetInAnotherEncodingIsRefusedInTheTeachersLanguage() throws IOException {
        Path file = Files.writeString(
                directory.resolve("sheet.csv"), "Nome;Nota\nJoão;\n", Charset.forName("windows-1252"));

        assertThatThrownBy(() -> GradeSheet.read(file, null, null, new LocalizedTexts(true)))
                .hasMessageEndingWith(
                        "sheet.csv não está em UTF-8, mas talvez em Windows-1252; salve o arquivo como UTF-8");
    }

    private String fill(String sheet, String column, Grade... grades) throws IOException {
        Path file = directory.resolve("sheet.csv");
        Files.writeString(file, sheet);
        Path filled = directory.resolve("filled.csv");
        GradeSheet.read(file, column, outOf, WORDS).writeWithGrades(filled, Course.lab("ring"), List.of(grades));
        return UnicodeText.decode("filled", Files.readAllBytes(filled)).replace("\r\n", "\n");
    }

    @Test
    void moodleSheetGetsPointsOnItsScaleAndKeepsComments() throws IOException {
        Lab.Test test = Course.lab("ring").tests().get(3);
        String points =
                String.valueOf((100 - test.points()) / 10.0).replace('.', ',').replaceAll(",0$", "");
        String remark = "Teste 4, " + test.name().pt() + ": 0 de " + test.points() + " pontos.";
        String sheet = "Identificador;Nome;Nota;Nota máxima;Comentários de feedback\n";
        String filled = fill(
                sheet
                        + "Participante 7;Ana;;10,00;Ótima aula\nParticipante 8;Bia;;10,00;\nParticipante 9;Caio;3;10,00;fica\n",
                null,
                grade("7", 4, 0),
                grade("8", 0, 0));
        assertThat(filled)
                .isEqualTo(sheet + "Participante 7;Ana;" + points + ";10,00;\"Ótima aula\n" + remark
                        + "\"\nParticipante 8;Bia;10;10,00;\nParticipante 9;Caio;3;10,00;fica\n");
        assertThat(fill(filled, null, grade("7", 4, 0), grade("8", 0, 0))).isEqualTo(filled);
    }

    /** The sheet was filled in before, in either language, and the student has improved since. */
    @Test
    void newRemarksReplaceOldOnesBesideTeachersComment() throws IOException {
        String sheet = "Identificador;Nota;Comentários de feedback\n7;%s;\"%s\"\n";
        String teachers = "Ótima aula. Teste 4, veja o livro.\n\nAtraso: combinado\n";
        for (LocalizedTexts texts : List.of(new LocalizedTexts(true), new LocalizedTexts(false))) {
            String old = grade("7", 4, 20).formatRemark(texts);
            assertThat(old).contains("-20 %");
            assertThat(fill(sheet.formatted("72", teachers + old + "\nAté logo"), null, grade("7", 0, 0)))
                    .isEqualTo(sheet.formatted("100", teachers + "Até logo"));
            assertThat(fill(sheet.formatted("72", teachers + old), null, grade("7", 5, 0)))
                    .isEqualTo(sheet.formatted(
                            100 - Course.lab("ring").tests().get(4).points(),
                            teachers + grade("7", 5, 0).formatRemark(WORDS)));
        }
        for (String source : List.of(
                "class Ring { int x = ; String s = 1; }",
                "public class Ring {}",
                "class Ring { void run() { undefined(); } }",
                Course.solution("ring").replace("own = place", "own = System.identityHashCode(this) + place"))) {
            for (LocalizedTexts texts : List.of(new LocalizedTexts(true), new LocalizedTexts(false))) {
                assertThatThrownBy(() -> Course.compile(List.of(source), "Ring", texts))
                        .isInstanceOf(UnusableSubmissionException.class)
                        .satisfies(old -> assertThat(new GeneratedRemarkRemover(Course.lab("ring"))
                                        .removeFrom(teachers + old.getMessage() + "\nAté logo"))
                                .isEqualTo(teachers + "Até logo"));
            }
        }
    }

    @Test
    void canvasSheetGetsPointsOnItsScale() throws IOException {
        String sheet = "Student,ID,Lab 1 (55)\n    Points Possible,,5\nAna,7,%s\n";
        assertThat(fill(sheet.formatted(""), "Lab 1", grade("7", 0, 50))).isEqualTo(sheet.formatted("2.5"));
        assertThatThrownBy(() -> fill(sheet.formatted(""), "Lab 2", grade("7", 0, 0)))
                .hasMessageContaining("Lab 2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "ID;Nota;Nota máxima|7;%s;10 pontos",
                "ID;Nota;Nota máxima|7;%s;1.000,00",
                "ID;Nota;Nota máxima|7;%s;",
                "ID;Nota;Nota máxima|7;%s;0",
                "Student,ID,Grade|Points Possible,,(read only)|Ana,7,%s"
            })
    void unreadableMaximumIsAQuestionThatAnOptionAnswers(String sheet) throws IOException {
        String text = sheet.replace('|', '\n') + "\n";
        assertThatThrownBy(() -> fill(text.formatted(""), null, grade("7", 0, 50)))
                .hasMessageContainingAll("Qual é a nota máxima", "--out-of");
        outOf = "20";
        assertThat(fill(text.formatted(""), null, grade("7", 0, 50))).isEqualTo(text.formatted("10"));
    }

    /** Ana has all points and Bia 90 %: {@code |} ends a line, and the marks are in their places. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                // Moodle: in Portugal, with titles above, and the table of the whole course
                "! Identificador,Avaliação,Avaliação máxima|Participante 7,%s,20.00|Participante 8,%s,20.00! 20! 18",
                "! sep=;|Turma A|Identificador;Nota;Nota máxima|7;%s;10,00|8;%s;10,00! 10! 9",
                "Lab 1! Nome;Sobrenome;Número de identificação;Tarefa: Lab 1 (Real)|Ana;Sá;2026;%s|Bia;Reis;2027;%s! 100! 90",
                // Canvas: other assignments, rows without students, a student who is excused
                "Lab 1! Student,ID,Lab 10 (3),Lab 1 (4)|,,,Manual Posting|    Points Possible,,5,20|\"Sá, Ana\",7,1,%s|x,8,1,%s! 20! 18",
                "Lab 1! Student,ID,Lab 1 (4)|\"Sá, Ana\",7,%s|x,8,%s! 100! EX",
                // Google Classroom, and a table of one's own
                "Lab 1! Last Name,First Name,Email Address,Lab 1|,,Points,10|sa,ANA,a@b,%s|Reis,Bia,b@b,%s! 10! 9",
                "! Nome;Nota|Bia Reis;|Ana Sá;%s|Bia Reis;%s! 100! ''"
            })
    void tablesOfAllKindsAreFilledIn(String column, String sheet, String ana, String bia) throws IOException {
        String text = sheet.replace('|', '\n') + "\n";
        String before = bia.equals("EX") ? bia : "";
        assertThat(fill(text.formatted("", before), column, grade("7", "Ana Sá", 0, 0), grade("8", "Bia Reis", 4, 0)))
                .isEqualTo(text.formatted(ana, bia));
    }

    @Test
    void tableWithoutColumnForPointsIsExplained() {
        assertThatThrownBy(() -> fill("Nome;Lab 1;Lab 2\nAna;;\n", null, grade("7", 0, 0)))
                .hasMessageContaining("Nome, Lab 1, Lab 2")
                .hasMessageContaining("--column");
        assertThatThrownBy(() -> fill("a;b\n1;2\n", null, grade("7", 0, 0))).hasMessageContaining("ID");
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.ValueSource(
            strings = {
                "Friday, 19 December 2026, 10:15 PM",
                "Saturday, December 19, 2026, 10:15\u202fPM",
                "Sat, 19 Dec 2026, 22:15",
                "19 December 2026, 10:15 PM",
                "sexta, 19 dez 2026, 22:15",
                "sábado, 19 dez. 2026, 22:15",
                "sexta-feira, 19 de dezembro de 2026, 22:15",
                "Sábado, 19 de Dezembro de 2026 às 22:15"
            })
    void datesOfMoodleAreRead(String date) {
        assertThat(MoodleDateParser.parse(date))
                .isEqualTo(LocalDateTime.parse("2026-12-19T22:15")
                        .atZone(ZoneId.systemDefault())
                        .toInstant());
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.ValueSource(
            strings = {"", "-", "Never", "19/12/2026 22:15", "sexta, 31 fev 2026, 22:15", "1 Foo 2026, 10:15"})
    void otherTextsAreNoDates(String text) {
        assertThat(MoodleDateParser.parse(text)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        ", 300, 0",
        "20%, 1, 20",
        "20, 300, 20",
        "10%/day, 1, 10",
        "10%/day, 24, 10",
        "10 % / dia, 25, 20",
        "10%/day, 900, 100",
        "2%/hour, 3, 6",
        "10%/day, -5, 10"
    })
    void latePenaltyFollowsRule(String rule, long hours, int penalty) {
        LatePolicy lateness = LatePolicy.of(DEADLINE, rule, WORDS);
        assertThat(lateness.computePenalty(DEADLINE.plus(Duration.ofHours(hours))))
                .isEqualTo(penalty);
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.ValueSource(strings = {"", "x", "101%", "5%/week", "-3%"})
    void wrongRuleIsNamed(String rule) {
        assertThatThrownBy(() -> LatePolicy.of(DEADLINE, rule, WORDS)).hasMessageContaining("\"" + rule + "\"");
    }
}
