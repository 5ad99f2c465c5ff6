package dev.regente.labs.submission;

import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The submission of one student.
 *
 * @param id the student's number on the learning platform, or the name if there is no number
 * @param files the folders, archives and single files that the student submitted
 * @param late whether the platform marked it as late, or it was submitted after the deadline
 * @param penalty the percentage of the points that is deducted for lateness
 * @param resultBaseName the base name of this submission's result file and feedback page
 */
public record Submission(String id, String name, List<Path> files, boolean late, int penalty, String resultBaseName) {
    /**
     * Matches Moodle's file names, such as "Ana Souza_1234567_assignsubmission_file_Ring.java", and its folder names,
     * which lack the trailing "_Ring.java".
     */
    private static final Pattern MOODLE = Pattern.compile("(.+)_(\\d+)_assignsubmission_\\w+?(_.*)?");
    /**
     * Matches Canvas's file names, such as "souzaana_LATE_31415_2718281_Ring.java". The first number identifies the
     * student, and the second the file.
     */
    private static final Pattern CANVAS = Pattern.compile("([^_]+)_(LATE_)?(\\d+)_(\\d+)_.+");
    /**
     * Matches the file types that students submit, including some that cannot be graded. Other files, such as the grade
     * sheet, belong to the teacher.
     */
    private static final Pattern HANDED_IN = Pattern.compile(
            "(?i)(.+?)(\\.java|\\.py|\\.tar)?\\.(java|py|txt|zip|rar|7z|tar|gz|tgz|jar|class|pdf|docx?|odt)");

    /** Creates a submission whose result files are named after the student. */
    public Submission(String id, String name, List<Path> files, boolean late, int penalty) {
        this(id, name, files, late, penalty, (name + "-" + id).replaceAll("[^\\p{L}\\p{N}]+", "-"));
    }

    /** The student to whom a file belongs, and whether the platform marked the file as late. */
    private record Owner(String id, String name, boolean late) {
        /** Parses the student from a file name, or returns null if the file is not a submission. */
        static Owner of(String file, boolean isDirectory) {
            Matcher moodle = MOODLE.matcher(file);
            Matcher canvas = CANVAS.matcher(file);
            Matcher other = HANDED_IN.matcher(file);
            if (moodle.matches()) {
                return new Owner(moodle.group(2), moodle.group(1), false);
            } else if (canvas.matches()) {
                return new Owner(canvas.group(3), canvas.group(1), canvas.group(2) != null);
            } else if (isDirectory) {
                return new Owner(file, file, false);
            }
            return other.matches() ? new Owner(other.group(1), other.group(1), false) : null;
        }
    }

    /**
     * Reads all submissions in a directory. Files and folders that Moodle or Canvas has named are grouped by the
     * student number in their names. Any other folder or submitted file is taken to belong to the student after whom it
     * is named.
     *
     * @param results the output directory of the grading, which is skipped
     */
    public static List<Submission> readAll(Path directory, Path results) throws IOException {
        List<Path> entries;
        try (Stream<Path> all = Files.list(directory)) {
            entries = all.filter(entry -> !isHidden(entry))
                    .filter(entry -> !entry.toAbsolutePath()
                            .normalize()
                            .equals(results.toAbsolutePath().normalize()))
                    .sorted()
                    .toList();
        }
        Map<String, Submission> found = new TreeMap<>();
        for (Path entry : entries) {
            Owner owner = Owner.of(entry.getFileName().toString(), Files.isDirectory(entry));
            if (owner == null) {
                continue;
            }
            Submission one = new Submission(owner.id(), owner.name(), List.of(entry), owner.late(), 0);
            found.merge(owner.id(), one, Submission::merge);
        }
        return List.copyOf(found.values());
    }

    /** Returns whether a file is hidden, or the folder that macOS adds to archives. */
    static boolean isHidden(Path entry) {
        return entry.getFileName().toString().matches("\\..*|__MACOSX");
    }

    /** Returns whether Moodle or Canvas has named this file or folder after a student. */
    static boolean isNamedByPlatform(Path entry) {
        String name = entry.getFileName().toString();
        return MOODLE.matcher(name).matches() || CANVAS.matcher(name).matches();
    }

    private Submission merge(Submission more) {
        List<Path> both = new ArrayList<>(files);
        both.addAll(more.files);
        return new Submission(id, name, both, late || more.late, Math.max(penalty, more.penalty));
    }

    /**
     * Returns a copy of this submission with the late penalty that the policy imposes.
     *
     * @param time the time at which the submission was handed in, or null if it is unknown; then only the platform's
     *     late flag counts
     */
    public Submission withLatePenalty(LatePolicy lateness, Instant time) {
        boolean isLate = late || lateness.isLate(time);
        return new Submission(id, name, files, isLate, isLate ? lateness.computePenalty(time) : 0, resultBaseName);
    }

    /**
     * Finds submissions by student id, full name or part of a name. If several students have the same full name, all of
     * them are returned.
     *
     * @throws IllegalArgumentException if nothing matches, or a partial name matches several students
     */
    public static List<Submission> findByIdOrName(String wanted, List<Submission> all, LocalizedTexts texts) {
        String simple = PlainText.normalize(wanted);
        List<Submission> found = all.stream()
                .filter(each -> each.id.equals(wanted.strip())
                        || PlainText.normalize(each.name).equals(simple))
                .toList();
        if (!found.isEmpty()) {
            return found;
        }
        found = all.stream()
                .filter(each ->
                        !simple.isEmpty() && PlainText.normalize(each.name).contains(simple))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(texts.format("no-such", wanted));
        } else if (found.size() > 1) {
            String names = found.stream()
                    .map(each -> each.name.equals(each.id) ? each.name : each.name + " (" + each.id + ")")
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException(texts.format("many-such", wanted, names));
        }
        return found;
    }

    /** Numbers the result files whose names would otherwise be equal on a file system that ignores letter case. */
    public static List<Submission> withDistinctResultNames(List<Submission> all) {
        Map<String, Integer> uses = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<Submission> distinct = new ArrayList<>();
        for (Submission each : all) {
            int use = uses.merge(each.resultBaseName, 1, Integer::sum);
            String baseName = each.resultBaseName + (use == 1 ? "" : "_" + use);
            distinct.add(new Submission(each.id, each.name, each.files, each.late, each.penalty, baseName));
        }
        return distinct;
    }

    /** Returns the modification time of the newest file. */
    public Instant lastModified() throws IOException {
        Instant newest = Instant.EPOCH;
        for (Path entry : files) {
            try (Stream<Path> all = Files.walk(entry)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    Instant written = Files.getLastModifiedTime(file).toInstant();
                    newest = written.isAfter(newest) ? written : newest;
                }
            }
        }
        return newest;
    }
}
