package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.table.ImportAnswers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Stores import layouts in a directory. A layout is a set of import options ({@link ImportAnswers}) that say what the
 * columns and values of a sales file mean. The user saves it once for all files with the same column headings. Each
 * layout is one JSON file, which is replaced atomically.
 */
public record SavedLayouts(Path directory) {
    private static final int MAX_BYTES = 1 << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns true if no layout has ever been saved, that is, if the directory does not exist. */
    public boolean isEmpty() {
        return !Files.isDirectory(directory);
    }

    /**
     * Returns the path of the layout file for the given headings. Case, accents, spacing and empty columns at the end
     * do not matter.
     */
    public Path pathFor(List<String> headings) {
        String key = headings.stream()
                .map(ImportAnswers::toComparisonKey)
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        return directory.resolve(UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)) + ".json");
    }

    /** Returns the import options saved for the given headings, or empty if there are none. */
    public Optional<ImportAnswers> find(List<String> headings) throws SalesException {
        Path file = pathFor(headings);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            JsonNode answers = JSON.readTree(in.readNBytes(MAX_BYTES)).required("answers");
            List<String> texts = new ArrayList<>();
            answers.forEach(answer -> texts.add(answer.asText()));
            return Optional.of(ImportAnswers.NONE.withAdded(texts));
        } catch (IOException | IllegalArgumentException e) {
            throw SalesException.notDone(SalesException.Kind.LAYOUT_DAMAGED, file.toString());
        }
    }

    /** Saves import options for the given headings, replacing any that were saved earlier. */
    public void save(List<String> headings, ImportAnswers answers) throws SalesException {
        ObjectNode layout = JSON.createObjectNode();
        headings.forEach(layout.putArray("headings")::add);
        answers.toTexts().forEach(layout.putArray("answers")::add);
        try {
            Path fresh = Files.createTempFile(Files.createDirectories(directory), ".layout", ".tmp");
            try {
                Files.write(fresh, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(layout));
                Files.move(fresh, pathFor(headings), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw SalesException.unusableFile(pathFor(headings), e);
        }
    }

    /** Deletes the import options saved for the given headings, and returns whether there were any. */
    public boolean delete(List<String> headings) throws SalesException {
        try {
            return Files.deleteIfExists(pathFor(headings));
        } catch (IOException e) {
            throw SalesException.unusableFile(pathFor(headings), e);
        }
    }
}
