package dev.regente.labs.submission;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.regente.labs.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * The submissions in a Gradescope export, which has one folder per submission and a metadata file that names the
 * submitters. Each member of a group gets a separate submission with the group's files.
 *
 * @param dates the submission times by submission id, without those that cannot be parsed
 */
public record GradescopeExport(List<Submission> submissions, Map<String, Instant> dates) {
    private static final String METADATA = "submission_metadata.yml";
    /**
     * The size limit of the metadata file. It is large because the file includes the results of all earlier attempts.
     */
    private static final int MAX_CHARACTERS = 200_000_000;

    /** Reads an export, or returns null if the directory is not a Gradescope export. */
    public static GradescopeExport read(Path directory) throws IOException {
        Path file = directory.resolve(METADATA);
        if (!Files.isRegularFile(file)) {
            return null;
        }
        LoaderOptions limits = new LoaderOptions();
        limits.setCodePointLimit(MAX_CHARACTERS);
        JsonNode all;
        try {
            all = new ObjectMapper(YAMLFactory.builder().loaderOptions(limits).build()).readTree(file.toFile());
        } catch (JacksonException e) {
            throw new IllegalArgumentException(file + ": " + PlainText.truncate(e.getOriginalMessage()), e);
        }
        List<Path> folders;
        try (Stream<Path> entries = Files.list(directory)) {
            folders = entries.filter(entry -> all.has(entry.getFileName().toString()))
                    .sorted()
                    .toList();
        }
        Map<String, Submission> submissions = new TreeMap<>();
        Map<String, Instant> dates = new TreeMap<>();
        for (Path folder : folders) {
            String folderName = folder.getFileName().toString();
            JsonNode entry = all.get(folderName);
            Instant date = parseTime(entry.path(":created_at").asText());
            JsonNode students = entry.path(":submitters");
            for (int i = 0; i < Math.max(1, students.size()); i++) {
                JsonNode student = students.path(i);
                String id = readText(student, ":sid", readText(student, ":email", folderName));
                id = submissions.containsKey(id) ? id + "-" + folderName + "-" + i : id;
                submissions.put(id, new Submission(id, readText(student, ":name", id), List.of(folder), false, 0));
                if (date != null) {
                    dates.put(id, date);
                }
            }
        }
        return new GradescopeExport(List.copyOf(submissions.values()), dates);
    }

    private static String readText(JsonNode node, String key, String otherwise) {
        String text = node.path(key).asText("").strip();
        return text.isEmpty() ? otherwise : text;
    }

    /**
     * Parses a time in Ruby's format, such as {@code 2027-03-31 17:34:00.861687000 Z}. Returns null if the text is not
     * a valid time.
     */
    private static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text.replaceFirst(" ", "T").replace(" ", ""))
                    .toInstant();
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
