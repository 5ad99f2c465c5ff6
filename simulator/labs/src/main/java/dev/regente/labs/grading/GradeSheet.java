package dev.regente.labs.grading;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.writer.CsvWriter;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.files.UnicodeText;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A CSV grade sheet exported from Moodle, Canvas or another learning platform. This class reads the sheet, and writes a
 * copy with the grades filled in.
 *
 * <p>Points are scaled to the sheet's maximum grade. A generated remark that lists the failed tests is appended to the
 * teacher's own comment, and replaces the remark from an earlier grading. Rows are matched to submissions by student
 * id, or by name if the sheet lacks the platform's ids. Rows without a submission, and grades that are not numbers, are
 * left unchanged.
 */
public final class GradeSheet {
    private static final Pattern IDS =
            Pattern.compile("(?iu)id|identifier|id number|identificador|número de identificação");
    private static final Pattern NAMES = Pattern.compile(
            "(?iu)student|(full |first |last )?name|surname|aluno|estudante|nome( completo)?|sobrenome|apelido(\\(s\\))?");
    private static final Pattern GRADES = Pattern.compile("(?iu)grade|nota|avaliação|classificação");
    private static final Pattern MAX_GRADE =
            Pattern.compile("(?iu)maximum grade|(nota|avaliação|classificação) máxima");
    private static final Pattern COMMENTS = Pattern.compile("(?iu)feedback comments|comentários d[eo] feedback");
    /** Matches the label of the row that holds each assignment's maximum points in Canvas and Google Classroom. */
    private static final Pattern MAX_POINTS_ROW = Pattern.compile("(?iu)points( possible)?|pontos( possíveis)?");
    /** Matches a valid maximum grade, which is a number above zero. */
    private static final Pattern SCALE = Pattern.compile("(?=.*[1-9])\\d{1,6}([.,]\\d{1,6})?");
    /** Detects non-numeric grades, such as Canvas's EX for an excused student. */
    private static final Pattern HAS_LETTER = Pattern.compile("\\p{L}");
    /** How many rows are searched for the header row, because title lines may precede it. */
    private static final int MAX_TITLE_ROWS = 20;

    /**
     * Matches Moodle's heading for the submission date in English, in Brazilian and European Portuguese, and in older
     * versions.
     */
    private static final Pattern MOODLE_DATE = Pattern.compile("(?iu)(last modified|última (modificação|atualização))"
            + " \\((submission|envio|submissão|entrega|trabalho)\\)");

    private final List<List<String>> rows = new ArrayList<>();
    private final char separator;
    private final Instant lastModified;
    private final LocalizedTexts texts;
    private final int headerIndex;
    private final int id;
    private final int points;
    /** The maximum grade from {@code --out-of}, which overrides the sheet's; null if the option is absent. */
    private final String outOf;

    private GradeSheet(Path file, String column, String outOf, LocalizedTexts texts) throws IOException {
        this.outOf = outOf;
        this.texts = texts;
        this.lastModified = Files.getLastModifiedTime(file).toInstant();
        String content = decode(file, texts);
        this.separator = detectSeparator(content);
        try (CsvReader<CsvRecord> reader = CsvReader.builder()
                .fieldSeparator(separator)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .ofCsvRecord(content)) {
            reader.forEach(row -> rows.add(new ArrayList<>(row.getFields())));
        }
        this.headerIndex = IntStream.range(0, Math.min(MAX_TITLE_ROWS, rows.size()))
                .filter(i -> isHeader(rows.get(i)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(texts.format("sheet-unknown", file)));
        studentRows().forEach(row -> {
            while (row.size() < rows.get(headerIndex).size()) {
                row.add("");
            }
        });
        this.id = findColumn(IDS);
        this.points = column == null
                ? findColumn(GRADES)
                // The heading may have extra text around the name, because platforms add the assignment's number or the
                // column's type.
                : findColumn(Pattern.compile("(?iu)([^:]*: ?)?" + Pattern.quote(column.strip()) + "( \\(.*)?"));
        if (points < 0) {
            throw new IllegalArgumentException(texts.format(
                    "sheet-column", file, column == null ? "" : column, String.join(", ", rows.get(headerIndex))));
        }
        for (List<String> row : studentRows()) {
            String maxGrade = findMaxGrade(row);
            boolean isStudent =
                    !readStudentId(row).isEmpty() || !readStudentName(row).isBlank();
            if (isStudent && maxGrade != null && !SCALE.matcher(maxGrade).matches()) {
                throw new IllegalArgumentException(texts.format("sheet-maximum", file, maxGrade));
            }
        }
    }

    private static String decode(Path file, LocalizedTexts texts) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try {
            return UnicodeText.decode(file.toString(), bytes);
        } catch (IOException e) {
            throw new IllegalArgumentException(texts.translate(e.getMessage()), e);
        }
    }

    /**
     * Returns the maximum grade for a row: the value of {@code --out-of} if given, otherwise the maximum that the sheet
     * states. Returns null if there is neither; the lab's points are then not scaled.
     */
    private String findMaxGrade(List<String> row) {
        if (outOf != null) {
            return outOf;
        }
        return findColumn(MAX_GRADE) >= 0 ? row.get(findColumn(MAX_GRADE)).strip() : findMaxGradeInPointsRow();
    }

    /**
     * Reads a sheet.
     *
     * @param column the name of the column for the points, or null to use Moodle's grade column
     * @param outOf the maximum grade, or null to use the maximum that the sheet specifies
     * @throws IllegalArgumentException if there is no such file, a column is missing, or the maximum grade is not a
     *     number
     */
    public static GradeSheet read(Path file, String column, String outOf, LocalizedTexts texts) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(texts.format("no-file", file));
        }
        return new GradeSheet(file, column, outOf, texts);
    }

    /** Returns the time at which the sheet's file was last modified. */
    Instant lastModified() {
        return lastModified;
    }

    /** Returns the submission times by student id, omitting rows without a readable date. */
    Map<String, Instant> readSubmissionDates() {
        // This collection is used only for lookups, so its undefined order cannot affect results.
        Map<String, Instant> dates = new HashMap<>();
        int column = findColumn(MOODLE_DATE);
        for (List<String> row : studentRows()) {
            Instant date = column < 0 ? null : MoodleDateParser.parse(row.get(column));
            if (date != null) {
                dates.put(readStudentId(row), date);
            }
        }
        return dates;
    }

    private List<List<String>> studentRows() {
        return rows.subList(headerIndex + 1, rows.size());
    }

    private String readStudentId(List<String> row) {
        return id < 0 ? "" : row.get(id).replaceAll("\\D", "");
    }

    private String readStudentName(List<String> row) {
        return findColumns(NAMES).mapToObj(row::get).collect(Collectors.joining(" "));
    }

    /** Returns the parts of a name in alphabetical order, because some sheets put the last name first. */
    private static String normalizeName(String name) {
        return Stream.of(PlainText.normalize(name).split("[^\\p{L}\\p{N}]+"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /**
     * Writes a copy of this sheet with the grades filled in.
     *
     * @return the names of the students whose grade could not be entered because the sheet has no row for them, or more
     *     than one
     */
    public List<String> writeWithGrades(Path to, Lab lab, List<Grade> grades) throws IOException {
        int comment = findColumn(COMMENTS);
        GeneratedRemarkRemover own = new GeneratedRemarkRemover(lab);
        // This collection is used only for lookups, so its undefined order cannot affect results.
        Set<String> ids = studentRows().stream().map(this::readStudentId).collect(Collectors.toSet());
        boolean numbered = grades.stream()
                .anyMatch(grade -> ids.contains(grade.submission().id()));
        // This collection is used only for lookups, so its undefined order cannot affect results.
        Map<String, List<List<String>>> byStudent = studentRows().stream()
                .collect(Collectors.groupingBy(
                        row -> numbered ? readStudentId(row) : normalizeName(readStudentName(row))));
        List<String> missing = new ArrayList<>();
        for (Grade grade : grades) {
            Submission student = grade.submission();
            List<List<String>> found =
                    byStudent.getOrDefault(numbered ? student.id() : normalizeName(student.name()), List.of());
            if (found.size() != 1) {
                missing.add(student.name());
            } else if (grade.graded()
                    && !HAS_LETTER.matcher(found.get(0).get(points)).find()) {
                List<String> row = found.get(0);
                row.set(points, formatPoints(grade, lab, findMaxGrade(row)));
                if (comment >= 0) {
                    row.set(comment, appendRemark(own.removeFrom(row.get(comment)), grade.formatRemark(texts)));
                }
            }
        }
        writeCsv(to, rows, separator);
        return missing;
    }

    /**
     * Formats the points scaled to {@code maxGrade}, with the same decimal separator as {@code maxGrade}. Does not
     * scale if {@code maxGrade} is null.
     */
    private static String formatPoints(Grade grade, Lab lab, String maxGrade) {
        BigDecimal scale =
                maxGrade == null ? BigDecimal.valueOf(lab.totalPoints()) : new BigDecimal(maxGrade.replace(',', '.'));
        String points = grade.formatFinalPoints(scale, lab.totalPoints());
        return maxGrade != null && maxGrade.contains(",") ? points.replace('.', ',') : points;
    }

    /** Appends the remark to the teacher's comment. */
    private static String appendRemark(String teachers, String remark) {
        return teachers.isBlank() ? remark : remark.isEmpty() ? teachers : teachers + "\n" + remark;
    }

    /** Returns the maximum grade from the "Points possible" row, or null if there is none. */
    private String findMaxGradeInPointsRow() {
        return studentRows().stream()
                .filter(row -> row.subList(0, points).stream()
                        .anyMatch(cell -> MAX_POINTS_ROW.matcher(cell.strip()).matches()))
                .map(row -> row.get(points).strip())
                .filter(maxGrade -> !maxGrade.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Returns the index of the first column whose heading matches the pattern, or -1 if there is none. */
    private int findColumn(Pattern name) {
        return findColumns(name).findFirst().orElse(-1);
    }

    private IntStream findColumns(Pattern name) {
        List<String> names = rows.get(headerIndex);
        return IntStream.range(0, names.size())
                .filter(i -> name.matcher(names.get(i).strip()).matches());
    }

    /** Returns whether {@code row} is the header row. */
    private static boolean isHeader(List<String> row) {
        return row.size() > 1
                && row.stream()
                        .map(String::strip)
                        .anyMatch(cell -> IDS.matcher(cell).matches()
                                || NAMES.matcher(cell).matches());
    }

    /**
     * Returns the field separator of a CSV text. It tries comma, semicolon and tab on the first lines, and picks the
     * separator that yields a header row. If none does, returns a comma.
     */
    private static char detectSeparator(String text) {
        for (String line : text.lines().limit(MAX_TITLE_ROWS).toList()) {
            for (String separator : List.of(",", ";", "\t")) {
                if (isHeader(List.of(line.replace("\"", "").split(separator, -1)))) {
                    return separator.charAt(0);
                }
            }
        }
        return ',';
    }

    /** Prefixes text with an apostrophe if a spreadsheet would otherwise interpret it as a formula. */
    static String escapeFormula(String text) {
        return text.matches("(?s)[=+\\-@\\t\\r].*") ? "'" + text : text;
    }

    /** Writes a table with a byte order mark, without which Excel does not read UTF-8. */
    static void writeCsv(Path file, List<List<String>> rows, char separator) throws IOException {
        StringWriter text = new StringWriter();
        text.write('\uFEFF');
        try (CsvWriter writer = CsvWriter.builder().fieldSeparator(separator).build(text)) {
            rows.forEach(writer::writeRecord);
        }
        ResultCache.replaceFile(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
