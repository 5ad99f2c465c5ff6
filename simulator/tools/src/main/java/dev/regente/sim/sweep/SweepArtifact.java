package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.stats.SweepSummary;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes and compares artifacts. An artifact is a folder with everything that other researchers need to check and
 * reproduce a {@linkplain dev.regente.sim.sweep sweep}, as scientific conferences require with a paper. Two sweeps with
 * equal results give identical files, except for {@code environment.txt}.
 */
public final class SweepArtifact {
    private static final String SCENARIO = "scenario.yaml";
    private static final String ROWS = "runs.jsonl";
    private static final String TABLE = "runs.csv";
    private static final String SUMMARY = "summary.csv";
    private static final String ENVIRONMENT = "environment.txt";
    private static final String README = "README.md";
    private static final String CHECKSUMS = "SHA256SUMS";
    private static final List<String> FILES = List.of(README, SCENARIO, ROWS, TABLE, SUMMARY, ENVIRONMENT);
    /**
     * The fields of a run's JSON row that are labels rather than results: the program version, and the settings as the
     * user wrote them.
     */
    private static final List<String> LABELS = List.of("regente", "point");

    private static final ObjectMapper JSON = new ObjectMapper();

    private SweepArtifact() {}

    /**
     * Writes the artifact into a new folder. The folder appears atomically, once all its files are complete.
     *
     * @throws IllegalArgumentException if the folder exists, or the sweep's result files do not contain the scenario
     */
    public static void write(MergedSweep merge, Path folder) throws IOException {
        if (Files.exists(folder)) {
            throw new IllegalArgumentException(folder + " exists; name a new folder, or delete this one");
        }
        Path target = folder.toAbsolutePath();
        Path begun = target.resolveSibling("." + target.getFileName() + ".part");
        // An earlier command that was killed may have left this temporary folder behind.
        delete(begun);
        Files.createDirectories(begun);
        Files.writeString(begun.resolve(SCENARIO), merge.scenarioYaml());
        merge.writeJsonLines(begun.resolve(ROWS));
        merge.writeCsv(begun.resolve(TABLE));
        Files.writeString(
                begun.resolve(SUMMARY),
                SweepSummary.of(begun.resolve(ROWS)).toTable(List.of()).toCsv());
        Files.writeString(begun.resolve(ENVIRONMENT), String.join("\n", merge.environments()) + "\n");
        Files.writeString(begun.resolve(README), createReadme(merge));
        StringBuilder checksums = new StringBuilder();
        for (String file : FILES) {
            checksums.append(computeSha256(begun.resolve(file)) + "  " + file + "\n");
        }
        Files.writeString(begun.resolve(CHECKSUMS), checksums);
        Files.move(begun, target);
    }

    /** Deletes a folder that {@link #write} made; does nothing if there is none. */
    public static void delete(Path folder) throws IOException {
        for (String file : FILES) {
            Files.deleteIfExists(folder.resolve(file));
        }
        Files.deleteIfExists(folder.resolve(CHECKSUMS));
        Files.deleteIfExists(folder);
    }

    private static String createReadme(MergedSweep merge) {
        String own = merge.scenarioYaml().contains("class:")
                ? "The scenario names a kernel by its class. Set `REGENTE_CLASSPATH` to the directory or jar that has it.\n"
                : merge.scenarioYaml().contains("process:")
                        ? "The scenario names a kernel in a process. Add `--kernel` with its program to the commands.\n"
                        : "";
        return """
                # %s

                Results of %d simulated runs.

                | file | content |
                |---|---|
                | `scenario.yaml` | the experiment: all settings, the faults, the varied parameters and the seeds |
                | `runs.csv`, `runs.jsonl` | a line for each run; columns whose name ends in `Millis` are in milliseconds |
                | `summary.csv` | for each combination of parameter values: means with 95 %% intervals, percentiles, extremes |
                | `environment.txt` | the versions with which the runs were computed |
                | `SHA256SUMS` | checksums of these files, for `sha256sum -c SHA256SUMS` |

                ## Repeat it

                You need Java 25 or later, and Regente in the version of `environment.txt`. In this folder, run:

                ```
                regente sim sweep scenario.yaml --out again
                regente sim artifact again --compare .
                ```

                The first command uses all cores. If it is stopped, start it again: it resumes where it stopped. The second one
                says whether all runs have the same results, or which ones differ. The results depend on neither the
                machine nor the version of Java.
                %s""".formatted(merge.scenarioName().replaceAll("[\\\\`*_\\[\\]<>#|&]", "\\\\$0"), merge.runCount(), own);
    }

    private static String computeSha256(Path file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }

    /**
     * The result of a comparison.
     *
     * @param same whether all runs have the same results
     * @param lines sentences that describe what is the same and what differs
     */
    public record Comparison(boolean same, List<String> lines) {}

    /**
     * Compares a published artifact with the artifact of a repeated sweep, run by run.
     *
     * @throws IllegalArgumentException if the folder {@code published} is not an artifact
     */
    public static Comparison compare(Path published, Path repeated) throws IOException {
        for (String file : List.of(SCENARIO, ROWS)) {
            if (!Files.isRegularFile(published.resolve(file))) {
                throw new IllegalArgumentException(published + " is not an artifact: there is no " + file + " in it");
            }
        }
        if (Files.mismatch(published.resolve(SCENARIO), repeated.resolve(SCENARIO)) >= 0) {
            return new Comparison(
                    false,
                    List.of("the given results belong to another experiment: their scenario differs from the"
                            + " one in " + published));
        }
        Comparison rows = compareRows(published.resolve(ROWS), repeated.resolve(ROWS));
        List<String> lines = new ArrayList<>(rows.lines());
        Path environment = published.resolve(ENVIRONMENT);
        if (Files.isRegularFile(environment) && Files.mismatch(environment, repeated.resolve(ENVIRONMENT)) >= 0) {
            lines.add("then: " + String.join("; ", Files.readAllLines(environment)));
            lines.add("now:  " + String.join("; ", Files.readAllLines(repeated.resolve(ENVIRONMENT))));
        }
        return new Comparison(rows.same(), lines);
    }

    private static Comparison compareRows(Path published, Path repeated) throws IOException {
        int runs = 0;
        int differing = 0;
        String first = "";
        Set<String> labels = new TreeSet<>();
        try (BufferedReader then = Files.newBufferedReader(published);
                BufferedReader now = Files.newBufferedReader(repeated)) {
            String one = then.readLine();
            String other = now.readLine();
            for (; one != null || other != null; one = then.readLine(), other = now.readLine()) {
                runs++;
                Optional<String> difference =
                        Objects.equals(one, other) ? Optional.empty() : findDifference(one, other, labels);
                if (difference.isPresent() && differing++ == 0) {
                    first = difference.get();
                }
            }
        }
        if (differing > 0) {
            return new Comparison(
                    false, List.of(differing + " of " + runs + " runs have different results; the first: " + first));
        }
        String bytes =
                labels.isEmpty() ? ", to the last byte" : "; their rows differ only in " + String.join(", ", labels);
        return new Comparison(true, List.of("all " + runs + " runs have the same results" + bytes));
    }

    /**
     * Describes the first difference between the published and the repeated result of one run.
     *
     * @param labels receives the names of the {@link #LABELS} fields that differ; these do not count as a difference
     */
    private static Optional<String> findDifference(String published, String repeated, Set<String> labels)
            throws IOException {
        if (published == null || repeated == null) {
            return Optional.of("the run is missing from one of the files");
        }
        JsonNode then = JSON.readTree(published);
        JsonNode now = JSON.readTree(repeated);
        Set<String> fields = new TreeSet<>();
        then.fieldNames().forEachRemaining(fields::add);
        now.fieldNames().forEachRemaining(fields::add);
        fields.removeIf(field -> Objects.equals(then.get(field), now.get(field)));
        // The artifact of an earlier release lacks the newer columns.
        Stream.of("majorityAvailability", "timeToReplaceMillis")
                .filter(field -> !then.has(field) && fields.remove(field))
                .forEach(labels::add);
        LABELS.stream().filter(fields::remove).forEach(labels::add);
        return fields.stream()
                .findFirst()
                .map(field -> "run " + now.path("i") + ", seed " + now.path("seed") + ": " + field + " was "
                        + then.path(field) + " and is " + now.path(field));
    }
}
