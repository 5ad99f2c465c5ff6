package dev.regente.labs;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.writer.CsvWriter;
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
 * Fills in the tables of Moodle, Canvas and others: points on the scale of the table, and what cost points after the
 * teacher's own comment, in place of what an earlier grading wrote there. A row belongs to a student by the number, or
 * by the name in a table without the platform's numbers. Other rows stay as they are, and so do marks in words.
 */
final class GradeSheet {
    private static final Pattern IDS =
            Pattern.compile("(?iu)id|identifier|id number|identificador|número de identificação");
    private static final Pattern NAMES = Pattern.compile(
            "(?iu)student|(full |first |last )?name|surname|aluno|estudante|nome( completo)?|sobrenome|apelido(\\(s\\))?");
    private static final Pattern GRADES = Pattern.compile("(?iu)grade|nota|avaliação|classificação");
    private static final Pattern MOST = Pattern.compile("(?iu)maximum grade|(nota|avaliação|classificação) máxima");
    private static final Pattern COMMENTS = Pattern.compile("(?iu)feedback comments|comentários d[eo] feedback");
    /** The row that has the most points of each assignment, in Canvas and Google Classroom. */
    private static final Pattern MOST_ROW = Pattern.compile("(?iu)points( possible)?|pontos( possíveis)?");
    /** A number above zero. */
    private static final Pattern SCALE = Pattern.compile("(?=.*[1-9])\\d{1,6}([.,]\\d{1,6})?");
    /** Such as EX in Canvas, for a student who need not hand in. */
    private static final Pattern HAS_LETTER = Pattern.compile("\\p{L}");
    /** Titles may be above the names of the columns. */
    private static final int MOST_TITLES = 20;

    /** The names in Brazil, in Portugal, and in older versions. */
    private static final Pattern MOODLE_DATE = Pattern.compile("(?iu)(last modified|última (modificação|atualização))"
            + " \\((submission|envio|submissão|entrega|trabalho)\\)");

    private final List<List<String>> rows = new ArrayList<>();
    private final char separator;
    private final Instant written;
    private final Words words;
    private final int head;
    private final int id;
    private final int points;
    /** The maximum grade that the teacher gave in place of the sheet's, or null. */
    private final String outOf;

    private GradeSheet(Path file, String column, String outOf, Words words) throws IOException {
        this.outOf = outOf;
        this.words = words;
        this.written = Files.getLastModifiedTime(file).toInstant();
        String content = PlainText.decode(Files.readAllBytes(file));
        this.separator = separator(content);
        try (CsvReader<CsvRecord> reader = CsvReader.builder()
                .fieldSeparator(separator)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .ofCsvRecord(content)) {
            reader.forEach(row -> rows.add(new ArrayList<>(row.getFields())));
        }
        this.head = IntStream.range(0, Math.min(MOST_TITLES, rows.size()))
                .filter(i -> isHead(rows.get(i)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(words.say("sheet-unknown", file)));
        students().forEach(row -> {
            while (row.size() < rows.get(head).size()) {
                row.add("");
            }
        });
        this.id = index(IDS);
        this.points = column == null
                ? index(GRADES)
                // platforms add the assignment's number, or the kind of the column
                : index(Pattern.compile("(?iu)([^:]*: ?)?" + Pattern.quote(column.strip()) + "( \\(.*)?"));
        if (points < 0) {
            throw new IllegalArgumentException(
                    words.say("sheet-column", file, column == null ? "" : column, String.join(", ", rows.get(head))));
        }
        for (List<String> row : students()) {
            String most = most(row);
            boolean isStudent = !number(row).isEmpty() || !name(row).isBlank();
            if (isStudent && most != null && !SCALE.matcher(most).matches()) {
                throw new IllegalArgumentException(words.say("sheet-maximum", file, most));
            }
        }
    }

    /** Returns the maximum grade of a row as it is written; null if the sheet has none, and the lab's points count. */
    private String most(List<String> row) {
        if (outOf != null) {
            return outOf;
        }
        return index(MOST) >= 0 ? row.get(index(MOST)).strip() : mostOfAll();
    }

    /**
     * Reads a sheet.
     *
     * @param column the name of the column for the points; null for that of Moodle
     * @param outOf the maximum grade; null for that of the sheet
     * @throws IllegalArgumentException if there is no such file, a column is missing, or the maximum grade is no number
     */
    static GradeSheet read(Path file, String column, String outOf, Words words) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(words.say("no-file", file));
        }
        return new GradeSheet(file, column, outOf, words);
    }

    /** Returns when the file was written. */
    Instant written() {
        return written;
    }

    /** Returns when students handed in, by their numbers, where the sheet has a date that can be read. */
    Map<String, Instant> dates() {
        Map<String, Instant> dates = new HashMap<>(); // looked up, never iterated
        int column = index(MOODLE_DATE);
        for (List<String> row : students()) {
            Instant date = column < 0 ? null : SheetDate.read(row.get(column));
            if (date != null) {
                dates.put(number(row), date);
            }
        }
        return dates;
    }

    private List<List<String>> students() {
        return rows.subList(head + 1, rows.size());
    }

    private String number(List<String> row) {
        return id < 0 ? "" : row.get(id).replaceAll("\\D", "");
    }

    private String name(List<String> row) {
        return columns(NAMES).mapToObj(row::get).collect(Collectors.joining(" "));
    }

    /** Returns the words of a name in alphabetical order: some tables begin with the last name. */
    private static String sorted(String name) {
        return Stream.of(PlainText.simple(name).split("[^\\p{L}\\p{N}]+"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /**
     * Writes a copy with the grades.
     *
     * @return the names of students who are not in the table, or twice
     */
    List<String> fill(Path to, Lab lab, List<Grade> grades) throws IOException {
        int comment = index(COMMENTS);
        OwnRemarks own = new OwnRemarks(lab);
        Set<String> ids = students().stream().map(this::number).collect(Collectors.toSet()); // never iterated
        boolean numbered = grades.stream()
                .anyMatch(grade -> ids.contains(grade.submission().id()));
        Map<String, List<List<String>>> byStudent = students().stream()
                .collect(Collectors.groupingBy(row -> numbered ? number(row) : sorted(name(row)))); // never iterated
        List<String> missing = new ArrayList<>();
        for (Grade grade : grades) {
            Submission student = grade.submission();
            List<List<String>> found =
                    byStudent.getOrDefault(numbered ? student.id() : sorted(student.name()), List.of());
            if (found.size() != 1) {
                missing.add(student.name());
            } else if (grade.graded()
                    && !HAS_LETTER.matcher(found.get(0).get(points)).find()) {
                List<String> row = found.get(0);
                row.set(points, points(grade, lab, most(row)));
                if (comment >= 0) {
                    row.set(comment, comment(own.removeFrom(row.get(comment)), grade.remark(words)));
                }
            }
        }
        write(to, rows, separator);
        return missing;
    }

    /** Returns the points on a scale that ends at {@code most}, with its decimal sign; unscaled without one. */
    private static String points(Grade grade, Lab lab, String most) {
        BigDecimal scale = most == null ? BigDecimal.valueOf(lab.points()) : new BigDecimal(most.replace(',', '.'));
        String points = grade.finalPoints(scale, lab.points());
        return most != null && most.contains(",") ? points.replace('.', ',') : points;
    }

    /** Appends the remark to the teacher's comment. */
    private static String comment(String teachers, String remark) {
        return teachers.isBlank() ? remark : remark.isEmpty() ? teachers : teachers + "\n" + remark;
    }

    /** Returns the most points of the column, from the row that tells them; null if there is none. */
    private String mostOfAll() {
        return students().stream()
                .filter(row -> row.subList(0, points).stream()
                        .anyMatch(cell -> MOST_ROW.matcher(cell.strip()).matches()))
                .map(row -> row.get(points).strip())
                .filter(most -> !most.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Returns the index of the first column with such a name; -1 if there is none. */
    private int index(Pattern name) {
        return columns(name).findFirst().orElse(-1);
    }

    private IntStream columns(Pattern name) {
        List<String> names = rows.get(head);
        return IntStream.range(0, names.size())
                .filter(i -> name.matcher(names.get(i).strip()).matches());
    }

    /** Whether these are the names of the columns. */
    private static boolean isHead(List<String> row) {
        return row.size() > 1
                && row.stream()
                        .map(String::strip)
                        .anyMatch(cell -> IDS.matcher(cell).matches()
                                || NAMES.matcher(cell).matches());
    }

    /** Returns the sign that makes columns of one of the first lines. */
    private static char separator(String text) {
        for (String line : text.lines().limit(MOST_TITLES).toList()) {
            for (String separator : List.of(",", ";", "\t")) {
                if (isHead(List.of(line.replace("\"", "").split(separator, -1)))) {
                    return separator.charAt(0);
                }
            }
        }
        return ',';
    }

    /** Quotes text that a spreadsheet would take for a formula. */
    static String escapeFormula(String text) {
        return text.matches("(?s)[=+\\-@\\t\\r].*") ? "'" + text : text;
    }

    /** Writes a table with a byte order mark, without which Excel does not read UTF-8. */
    static void write(Path file, List<List<String>> rows, char separator) throws IOException {
        StringWriter text = new StringWriter();
        text.write('\uFEFF');
        try (CsvWriter writer = CsvWriter.builder().fieldSeparator(separator).build(text)) {
            rows.forEach(writer::writeRecord);
        }
        Results.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
