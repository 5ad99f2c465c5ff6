package dev.regente.labs.grading;

import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.source.SourceFile;
import dev.regente.sim.files.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects possible plagiarism: finds submissions that share much of their code with each other or with a published
 * solution, ignoring names, comments and starter code. A match is a reason for review, not a proof.
 */
public final class SimilarityDetector {
    /** Tokens that are ignored, because adding or removing them is a trivial way to disguise a copy. */
    private static final Set<String> IGNORED = Set.of("public private protected final this Override { } @".split(" "));

    private static final Set<String> KEPT_NAMES =
            Set.of(("if else for while switch case return new instanceof record class true false null int "
                            + "long boolean void static send publish startTimer persist choose")
                    .split(" "));
    /**
     * The number of consecutive tokens that are compared as one sequence. Shorter sequences occur in every program, so
     * they would not indicate a copy.
     */
    private static final int SEQUENCE_LENGTH = 14;

    private final Set<Integer> common = new TreeSet<>();
    private final List<Fingerprint> programs = new ArrayList<>();

    /**
     * A program to compare, represented by the sorted hashes of its token sequences.
     *
     * @param published whether the program is a solution from Regente's public repository, and not a submission
     */
    public record Fingerprint(String name, List<Integer> sequences, boolean published) {
        public static Fingerprint of(String name, List<? extends SourceFile> sources) {
            return new Fingerprint(name, SimilarityDetector.hashTokenSequences(sources), false);
        }
    }

    /**
     * Two similar programs.
     *
     * @param percent the percentage of the smaller program's token sequences that also occur in the larger program
     */
    public record Pair(Fingerprint first, Fingerprint second, int percent) {}

    /**
     * Excludes the code of a file that all students were given. That code is ignored in the programs that are added
     * after this call.
     */
    public void exclude(SourceFile source) {
        common.addAll(hashTokenSequences(List.of(source)));
    }

    /** Adds a program to the comparison, without the token sequences of the excluded files. */
    public void add(Fingerprint program) {
        List<Integer> own = program.sequences().stream()
                .filter(sequence -> !common.contains(sequence))
                .toList();
        programs.add(new Fingerprint(program.name(), own, program.published()));
    }

    /** Returns all pairs of programs whose similarity is at least {@code percent}, the most similar first. */
    public List<Pair> findSimilarPairs(int percent) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < programs.size(); i++) {
            Fingerprint first = programs.get(i);
            // This collection is used only for lookups, so its undefined order cannot affect results.
            Set<Integer> ofFirst = new HashSet<>(first.sequences());
            for (Fingerprint second : programs.subList(i + 1, programs.size())) {
                int size = Math.min(first.sequences().size(), second.sequences().size());
                if (size >= SEQUENCE_LENGTH && !(first.published() && second.published())) {
                    int shared = (int) second.sequences().stream()
                            .filter(ofFirst::contains)
                            .count();
                    int alike = 100 * shared / size;
                    if (alike >= percent) {
                        pairs.add(new Pair(first, second, alike));
                    }
                }
            }
        }
        pairs.sort((a, b) -> Integer.compare(b.percent(), a.percent()));
        return pairs;
    }

    private static List<Integer> hashTokenSequences(List<? extends SourceFile> sources) {
        Set<Integer> sequences = new TreeSet<>();
        for (SourceFile source : sources) {
            List<String> normalized =
                    source instanceof PythonSource python ? python.normalizedTokens() : normalize(source.tokens());
            for (int i = 0; i + SEQUENCE_LENGTH <= normalized.size(); i++) {
                sequences.add(normalized.subList(i, i + SEQUENCE_LENGTH).hashCode());
            }
        }
        return List.copyOf(sequences);
    }

    /** Replaces identifiers and numbers with placeholders, and drops print statements and ignored tokens. */
    private static List<String> normalize(List<String> tokens) {
        List<String> normalized = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (token.equals("System")) {
                while (i < tokens.size() && !tokens.get(i).equals(";")) {
                    i++;
                }
            } else if (!IGNORED.contains(token)
                    && !(token.equals(".") && i > 0 && tokens.get(i - 1).equals("this"))) {
                boolean name = JavaSource.isIdentifierOrKeyword(token) && !KEPT_NAMES.contains(token);
                normalized.add(name ? "x" : Character.isDigit(token.charAt(0)) ? "0" : token);
            }
        }
        return normalized;
    }

    /** Adds the solutions that are public in Regente's repository. Only their hashes are bundled, not their code. */
    public void addPublishedSolutions() {
        Resources.readText(SimilarityDetector.class, "/dev/regente/labs/published.txt")
                .lines()
                .forEach(line -> {
                    String[] parts = line.split(" ");
                    List<Integer> sequences = Stream.of(parts)
                            .skip(1)
                            .map(hash -> Integer.parseUnsignedInt(hash, Character.MAX_RADIX))
                            .sorted()
                            .toList();
                    add(new Fingerprint(parts[0], sequences, true));
                });
    }

    /**
     * Writes the hashes of the published solutions during the build. The starter files are included, because the
     * starter file of one lab may contain the solution of another lab.
     *
     * @param arguments the output file, a base directory, and then the subdirectories that contain solutions
     */
    public static void main(String... arguments) throws IOException {
        StringBuilder lines = new StringBuilder();
        Path home = Path.of(arguments[1]);
        for (String place : List.of(arguments).subList(2, arguments.length)) {
            Path directory = home.resolve(place);
            List<Path> files;
            try (Stream<Path> all = Files.walk(directory)) {
                files = all.filter(file -> file.toString().matches(".*\\.(java|py)"))
                        .sorted()
                        .toList();
            }
            for (Path file : files) {
                String name = home.relativize(file).toString().replace('\\', '/');
                lines.append(name);
                String text = Files.readString(file);
                SourceFile source = name.endsWith(".py") ? PythonSource.of(name, text) : JavaSource.of(name, text);
                for (int sequence : hashTokenSequences(List.of(source))) {
                    lines.append(' ').append(Integer.toUnsignedString(sequence, Character.MAX_RADIX));
                }
                lines.append('\n');
            }
        }
        Files.writeString(Path.of(arguments[0]), lines);
    }
}
