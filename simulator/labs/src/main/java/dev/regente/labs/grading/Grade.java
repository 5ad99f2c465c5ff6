package dev.regente.labs.grading;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of grading one student's submission for a {@linkplain Lab lab}.
 *
 * @param verdicts the result of each test that finished; empty if no test could run
 * @param problem the reason why some tests could not run, such as compiler errors, or null if all tests ran
 * @param graded whether the submission has a grade. It is false if grading did not finish or the teacher must review
 *     the files; having no grade is not the same as having zero points
 * @param warnings remarks for the student that do not affect the points
 */
public record Grade(
        Submission submission,
        List<LabTestRunner.Verdict> verdicts,
        String problem,
        boolean graded,
        List<String> warnings) {

    /** Creates the result for a submission that gets no grade, for the reason given in {@code problem}. */
    public static Grade ungraded(Submission submission, List<LabTestRunner.Verdict> verdicts, String problem) {
        return new Grade(submission, List.copyOf(verdicts), problem, false, List.of());
    }

    /** Returns the points of the tests, before the penalty for lateness. */
    public int points() {
        return sumPoints(verdicts);
    }

    public static int sumPoints(List<LabTestRunner.Verdict> verdicts) {
        return verdicts.stream().mapToInt(LabTestRunner.Verdict::points).sum();
    }

    /** Returns the points after the late penalty, scaled so that the lab's full points equal {@code maxGrade}. */
    public String formatFinalPoints(BigDecimal maxGrade, int labPoints) {
        return BigDecimal.valueOf(points())
                .multiply(BigDecimal.valueOf(100 - submission.penalty()))
                .multiply(maxGrade)
                .divide(BigDecimal.valueOf(100L * Math.max(1, labPoints)), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    /**
     * Returns the comment for the student: why there is no grade, or where points were lost. Returns an empty string
     * for full points.
     */
    public String formatRemark(LocalizedTexts texts) {
        if (!graded) {
            return texts.format("not-finished", problem);
        } else if (problem != null) {
            return problem;
        }
        String lost = verdicts.stream()
                .filter(verdict -> !verdict.passed())
                .map(verdict -> texts.format(
                        verdict.test().hidden() ? "lost-hidden" : "lost",
                        verdict.test().number(),
                        verdict.test().name().inLanguage(texts.portuguese()),
                        verdict.test().points()))
                .collect(Collectors.joining(" "));
        String penalty = submission.penalty() == 0 ? "" : texts.format("penalty", submission.penalty());
        return (lost + " " + penalty).strip();
    }
}
