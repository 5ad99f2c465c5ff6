package dev.regente.labs.grading;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Collects the grades of a course and reports progress. The table {@code grades.csv} and the student's feedback page
 * are written as soon as each grade is known.
 */
public final class Gradebook {
    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Path directory;
    private final Lab lab;
    private final LocalizedTexts texts;
    private final PrintWriter progress;
    private final Grade[] grades;
    private final Set<Grade> unwritten = new LinkedHashSet<>();
    private final long began = System.nanoTime();
    private long reported = began;
    private int done;
    private int notRegraded;

    public Gradebook(Path directory, Lab lab, List<Submission> submissions, LocalizedTexts texts, PrintWriter progress)
            throws IOException {
        this.directory = directory;
        this.lab = lab;
        this.texts = texts;
        this.progress = progress;
        this.grades = new Grade[submissions.size()];
        Files.createDirectories(directory.resolve("feedback"));
    }

    /** Adds the grade of the submission at the given index. */
    public synchronized void add(int index, Grade grade) {
        grades[index] = grade;
        try {
            writeFeedbackAndTable(grade);
        } catch (IOException e) {
            // The write is retried at the end. On Windows, it fails while the table is open in a spreadsheet.
            unwritten.add(grade);
        }
        countAndReportProgress();
    }

    /** Adds a grade that was cached by an earlier grading. */
    public synchronized void addCached(int index, Grade grade) {
        notRegraded++;
        add(index, grade);
    }

    /** Counts a submission as done in the progress report, without giving it a grade. */
    public synchronized void countSkippedSubmission() {
        notRegraded++;
        done++;
    }

    /**
     * Writes the feedback pages and the table again for the grades whose first write failed.
     *
     * @throws IOException if a write fails again. The teacher can then simply repeat the grading, which is quick
     *     because the test results are cached
     */
    public synchronized void retryFailedWrites() throws IOException {
        for (Grade grade : unwritten) {
            writeFeedbackAndTable(grade);
        }
        unwritten.clear();
    }

    private void writeFeedbackAndTable(Grade grade) throws IOException {
        String page = grade.submission().resultBaseName() + ".html";
        FeedbackPage.write(directory.resolve("feedback").resolve(page), lab, grade, texts);
        writeTable();
    }

    private void countAndReportProgress() {
        done++;
        long now = System.nanoTime();
        if (now - reported > PROGRESS_INTERVAL_NANOS && done < grades.length) {
            reported = now;
            long left = (now - began) / Math.max(1, done - notRegraded) * (grades.length - done);
            progress.println(
                    texts.format("progress", done, grades.length, Math.max(1, TimeUnit.NANOSECONDS.toSeconds(left))));
            progress.flush();
        }
    }

    /** Returns the known grades, in the order of the submissions. */
    public synchronized List<Grade> grades() {
        return Arrays.stream(grades).filter(Objects::nonNull).toList();
    }

    public Path tableFile() {
        return directory.resolve("grades.csv");
    }

    private void writeTable() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        List<String> header = new ArrayList<>(List.of("id", "name", "points", "late", "remark"));
        for (Lab.Test test : lab.tests()) {
            header.add((test.hidden() ? "hidden test " : "test ") + test.number());
        }
        rows.add(header);
        for (Grade grade : grades()) {
            List<String> row = new ArrayList<>(List.of(
                    GradeSheet.escapeFormula(grade.submission().id()),
                    GradeSheet.escapeFormula(grade.submission().name()),
                    grade.graded()
                            ? grade.formatFinalPoints(BigDecimal.valueOf(lab.totalPoints()), lab.totalPoints())
                            : "",
                    grade.submission().late() ? texts.format("late") : "",
                    GradeSheet.escapeFormula(grade.formatRemark(texts))));
            grade.verdicts().forEach(verdict -> row.add(Integer.toString(verdict.points())));
            while (row.size() < header.size()) {
                row.add("");
            }
            rows.add(row);
        }
        GradeSheet.writeCsv(tableFile(), rows, ',');
    }
}
