package dev.regente.labs;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * When each submission was handed in: the date in the grade sheet, else the time of its newest file. A download may
 * give all files its own time. Then the files tell nothing, and a submission without a date has no time.
 */
final class SubmissionTimes {
    /** Unpacking a download takes less. */
    private static final Duration DOWNLOAD = Duration.ofMinutes(5);

    private final Map<String, Instant> times = new HashMap<>(); // looked up, never iterated
    private final int all;
    private int fromFiles;
    private boolean ofDownload;

    private SubmissionTimes(int all) {
        this.all = all;
    }

    /**
     * Chooses the times.
     *
     * @param sheet null if there is none
     * @param exported the times in the platform's export, by id
     */
    static SubmissionTimes of(List<Submission> submissions, GradeSheet sheet, Map<String, Instant> exported)
            throws IOException {
        Map<String, Instant> dates = new HashMap<>(sheet == null ? Map.of() : sheet.dates());
        dates.putAll(exported);
        SubmissionTimes chosen = new SubmissionTimes(submissions.size());
        Map<String, Instant> written = new HashMap<>();
        for (Submission each : submissions) {
            written.put(each.id(), each.newestFile());
        }
        chosen.ofDownload = areOfDownload(written.values().stream().sorted().toList(), sheet);
        for (Submission each : submissions) {
            Instant date = dates.get(each.id());
            chosen.fromFiles += date == null ? 1 : 0;
            chosen.times.put(each.id(), date != null ? date : chosen.ofDownload ? null : written.get(each.id()));
        }
        return chosen;
    }

    /** Whether nearly all files have the same time, or are newer than the sheet, which lists what was handed in. */
    private static boolean areOfDownload(List<Instant> sorted, GradeSheet sheet) {
        int most = sorted.size() - sorted.size() / 5;
        if (sheet != null
                && sorted.stream().filter(time -> time.isAfter(sheet.written())).count() >= most) {
            return true;
        }
        for (int i = 0; most > 1 && i + most <= sorted.size(); i++) {
            if (!sorted.get(i + most - 1).isAfter(sorted.get(i).plus(DOWNLOAD))) {
                return true;
            }
        }
        return false;
    }

    /** Returns when it was handed in; null if that is not known. */
    Instant of(Submission submission) {
        return times.get(submission.id());
    }

    /** Returns what the teacher should know about the times; null if all are from the sheet. */
    String warning(Words words) {
        return fromFiles == 0 ? null : words.say(ofDownload ? "times-unknown" : "times-of-files", fromFiles, all);
    }
}
