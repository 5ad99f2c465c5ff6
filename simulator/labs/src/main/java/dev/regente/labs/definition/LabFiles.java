package dev.regente.labs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.source.SourceFile;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the files of a {@linkplain Lab lab}, either from a directory or from the resources bundled with this program.
 * In the methods, {@code kernel} is the simple name of the class that students write.
 *
 * @param name the name of the lab
 * @param directory the directory that contains the lab, or null for a bundled lab
 */
public record LabFiles(String name, Path directory) {
    private static final Pattern COMMENT = Pattern.compile("(?m)(?<=(/\\*\\*|//) ).+?(?= \\*/$|$)");

    /** The bundled labs, in the order of the course. */
    public static final List<String> BUNDLED =
            List.of("ring", "bully", "partition", "majority", "lease", "detector", "log", "list-ring");

    /**
     * Finds a lab.
     *
     * @param nameOrDirectory the name of a bundled lab, or a directory with a {@code lab.yaml}
     */
    public static LabFiles find(String nameOrDirectory) {
        if (BUNDLED.contains(nameOrDirectory)) {
            return new LabFiles(nameOrDirectory, null);
        }
        Path directory = Path.of(nameOrDirectory).toAbsolutePath().normalize();
        if (!Files.exists(directory.resolve("lab.yaml"))) {
            throw new ScenarioException("unknown lab \"" + nameOrDirectory
                    + "\": give a directory that contains a lab.yaml, or one of the bundled labs " + BUNDLED);
        }
        return new LabFiles(directory.getFileName().toString(), directory);
    }

    /** Returns the text of a file with its original line endings, or an empty result if the lab has no such file. */
    public Optional<String> read(String file) throws IOException {
        if (directory != null) {
            Path path = directory.resolve(file).normalize();
            return path.startsWith(directory) && Files.isRegularFile(path)
                    ? Optional.of(Files.readString(path))
                    : Optional.empty();
        }
        try (InputStream in = LabFiles.class.getResourceAsStream("/labs/" + name + "/" + file)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Returns the text of a file, and throws {@link ScenarioException} if the lab has no such file. */
    public String readRequired(String file) throws IOException {
        return read(file).orElseThrow(() -> new ScenarioException("the lab " + name + " has no file " + file));
    }

    /**
     * Returns the source of the starter class, the skeleton that students complete. If Portuguese is requested but the
     * class exists only in English, its comments are translated.
     */
    public String readStarter(String kernel, LocalizedTexts texts) throws IOException {
        String file = "/" + kernel + ".java";
        Optional<String> portuguese = texts.portuguese() ? read("pt" + file) : Optional.empty();
        return portuguese.isPresent()
                ? portuguese.get()
                : COMMENT.matcher(readRequired("en" + file))
                        .replaceAll(comment -> Matcher.quoteReplacement(texts.translate(comment.group())));
    }

    /** Returns all variants of the starter class: Java and Python, English and Portuguese. */
    public List<SourceFile> readAllStarters(String kernel) throws IOException {
        String name = kernel + ".java";
        List<SourceFile> starters = new ArrayList<>(List.of(JavaSource.of(name, readRequired("en/" + name))));
        read("pt/" + name).ifPresent(portuguese -> starters.add(JavaSource.of(name, portuguese)));
        String python = PythonSource.fileNameOf(kernel);
        for (String language : List.of("en/", "pt/")) {
            read(language + python).ifPresent(text -> starters.add(PythonSource.of(python, text)));
        }
        return starters;
    }

    /**
     * Copies the lab to the directory {@code to}: its {@code lab.yaml}, its scenarios, its starter classes, and those
     * {@code extraFiles} that exist.
     */
    public void copy(String kernel, Path to, String... extraFiles) throws IOException {
        Set<String> names = new TreeSet<>(List.of(extraFiles));
        names.add("lab.yaml");
        for (JsonNode test : new YAMLMapper().readTree(readRequired("lab.yaml")).path("tests")) {
            names.addAll(Lab.listScenarioFiles(test));
        }
        for (String language : List.of("en/", "pt/")) {
            names.add(language + kernel + ".java");
            names.add(language + PythonSource.fileNameOf(kernel));
        }
        for (String each : names) {
            // Missing files are skipped, because a starter class may exist only in English.
            Optional<String> text = read(each);
            if (text.isPresent()) {
                Files.createDirectories(to.resolve(each).toAbsolutePath().getParent());
                Files.writeString(to.resolve(each), text.get());
            }
        }
    }
}
