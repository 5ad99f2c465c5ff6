package dev.regente.labs.grading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.source.SourceFile;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.scenario.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Caches grading results in one file per submission. A result is reused as long as the submission's files, the lab, the
 * teacher's secret (which seeds the hidden tests), the language and Regente's version are unchanged.
 */
public final class ResultCache {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final Lab lab;
    private final LocalizedTexts texts;
    private final String configuration;

    public ResultCache(Path directory, Lab lab, byte[] secret, LocalizedTexts texts) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.lab = lab;
        this.texts = texts;
        String version = ResultCache.class.getPackage().getImplementationVersion();
        this.configuration = version + "\n" + texts + "\n" + HexFormat.of().formatHex(secret) + "\n"
                + lab.withPoints(lab.tests().stream().collect(Collectors.toMap(Lab.Test::number, test -> 0)));
    }

    /** Replaces a file by renaming a temporary one, so that no reader sees a partly written file. */
    public static void replaceFile(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, content);
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Returns the cached grade of a submission. Returns null if the submission has no readable result in the cache, or
     * if its files or the grading configuration have changed since that result was stored.
     */
    public Grade find(Submission submission, List<? extends SourceFile> files) throws IOException {
        Path file = cacheFileOf(submission);
        if (!Files.exists(file)) {
            return null;
        }
        JsonNode result;
        try {
            result = JSON.readTree(file.toFile());
        } catch (com.fasterxml.jackson.core.JacksonException e) {
            return null;
        }
        if (!result.path("of").asText().equals(computeDigest(files))) {
            return null;
        }
        List<LabTestRunner.Verdict> verdicts = new ArrayList<>();
        for (JsonNode each : result.path("verdicts")) {
            Lab.Test test = lab.tests().get(each.path("test").asInt() - 1);
            // The cached hint is already worded for the submission's programming language.
            String hint = each.path("hint").asText();
            verdicts.add(new LabTestRunner.Verdict(
                    test.withHintAndPoints(new Lab.BilingualText(hint, hint), test.points()),
                    each.path("runs").asInt(),
                    each.path("seed").asLong(),
                    each.path("reason").textValue()));
        }
        List<String> warnings = new ArrayList<>();
        result.path("warnings").forEach(warning -> warnings.add(warning.asText()));
        return new Grade(submission, verdicts, result.path("problem").textValue(), true, warnings);
    }

    /**
     * Caches the grade that a submission has received for the given files. If the submission could not be graded,
     * deletes its earlier result instead.
     */
    public void store(Grade grade, List<? extends SourceFile> files) throws IOException {
        if (!grade.graded()) {
            Files.deleteIfExists(cacheFileOf(grade.submission()));
            return;
        }
        ObjectNode result = JSON.createObjectNode();
        result.put("of", computeDigest(files));
        ArrayNode verdicts = result.putArray("verdicts");
        for (LabTestRunner.Verdict each : grade.verdicts()) {
            verdicts.addObject()
                    .put("test", each.test().number())
                    .put("hint", each.test().hint().inLanguage(texts.portuguese()))
                    .put("runs", each.runs())
                    .put("seed", each.seed())
                    .put("reason", each.reason());
        }
        result.put("problem", grade.problem());
        ArrayNode warnings = result.putArray("warnings");
        grade.warnings().forEach(warnings::add);
        replaceFile(cacheFileOf(grade.submission()), JSON.writeValueAsBytes(result));
    }

    private Path cacheFileOf(Submission submission) {
        return directory.resolve(submission.resultBaseName() + ".json");
    }

    private String computeDigest(List<? extends SourceFile> files) {
        StringBuilder all = new StringBuilder(configuration);
        files.forEach(file -> all.append(file.name() + "\0" + file.text().length() + "\0" + file.text()));
        return Sha256.of(all.toString().getBytes(StandardCharsets.UTF_8));
    }
}
