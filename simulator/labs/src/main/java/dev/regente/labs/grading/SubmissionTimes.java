package dev.regente.labs.grading;

import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines when each submission was handed in. It uses the date from the course platform's export or from the grade
 * sheet. A submission without such a date gets the modification time of its newest file. However, if the file times
 * appear to show when the teacher downloaded the submissions, they are ignored, and the time of that submission is
 * unknown.
 */
public final class SubmissionTimes {
    /** Files whose times lie within this window are assumed to come from one download. */
    private static final Duration DOWNLOAD_WINDOW = Duration.ofMinutes(5);

    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<String, Instant> times = new HashMap<>();
    private final int submissionCount;
    private int undatedCount;
    private boolean hasDownloadTimes;

    private SubmissionTimes(int submissionCount) {
        this.submissionCount = submissionCount;
    }

    /**
     * Determines the submission time of each of the given submissions.
     *
     * @param sheet the grade sheet, or null if the teacher gave none
     * @param exported the submission times from the platform's export, by submission id
     */
    public static SubmissionTimes of(List<Submission> submissions, GradeSheet sheet, Map<String, Instant> exported)
            throws IOException {
        Map<String, Instant> dates = new HashMap<>(sheet == null ? Map.of() : sheet.readSubmissionDates());
        dates.putAll(exported);
        SubmissionTimes chosen = new SubmissionTimes(submissions.size());
        Map<String, Instant> written = new HashMap<>();
        for (Submission each : submissions) {
            written.put(each.id(), each.lastModified());
        }
        chosen.hasDownloadTimes =
                looksLikeDownloadTimes(written.values().stream().sorted().toList(), sheet);
        for (Submission each : submissions) {
            Instant date = dates.get(each.id());
            chosen.undatedCount += date == null ? 1 : 0;
            chosen.times.put(each.id(), date != null ? date : chosen.hasDownloadTimes ? null : written.get(each.id()));
        }
        return chosen;
    }

    /**
     * Returns whether the file times appear to show when the teacher downloaded the submissions. This is assumed if at
     * least 80% of the times lie within {@link #DOWNLOAD_WINDOW}, or are later than the last change of the grade sheet.
     */
    private static boolean looksLikeDownloadTimes(List<Instant> sorted, GradeSheet sheet) {
        int threshold = sorted.size() - sorted.size() / 5;
        if (sheet != null
                && sorted.stream()
                                .filter(time -> time.isAfter(sheet.lastModified()))
                                .count()
                        >= threshold) {
            return true;
        }
        for (int i = 0; threshold > 1 && i + threshold <= sorted.size(); i++) {
            if (!sorted.get(i + threshold - 1).isAfter(sorted.get(i).plus(DOWNLOAD_WINDOW))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the time at which a submission was handed in, or null if that time is unknown. */
    public Instant findTime(Submission submission) {
        return times.get(submission.id());
    }

    /** Returns a warning for the teacher if some submissions have no recorded date, or null if all have one. */
    public String formatWarning(LocalizedTexts texts) {
        return undatedCount == 0
                ? null
                : texts.format(hasDownloadTimes ? "times-unknown" : "times-of-files", undatedCount, submissionCount);
    }
}
