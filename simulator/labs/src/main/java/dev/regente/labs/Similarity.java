package dev.regente.labs;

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
 * Finds pairs of submissions that share much of their code, regardless of names and comments, and submissions that share
 * it with a published solution. Code of the starter classes is not counted. A pair is a reason to look, not a proof.
 */
final class Similarity {
    /** What anybody can add to a copy, or remove from it, without a thought. */
    private static final Set<String> IGNORED = Set.of("public private protected final this Override { } @".split(" "));

    private static final Set<String> KEPT_NAMES =
            Set.of(("if else for while switch case return new instanceof record class true false null int "
                            + "long boolean void static send publish startTimer persist choose")
                    .split(" "));
    /** The length of a compared sequence of tokens. Shorter ones occur in every program. */
    private static final int SEQUENCE_LENGTH = 14;

    private final Set<Integer> common = new TreeSet<>();
    private final List<Program> programs = new ArrayList<>();

    /** A program to compare, as the hashes of its sequences of tokens, in their order. */
    record Program(String name, List<Integer> sequences, boolean published) {
        static Program of(String name, List<? extends SourceFile> sources) {
            return new Program(name, Similarity.sequences(sources), false);
        }
    }

    /** Two similar programs, and the percentage of the smaller one that is also in the other. */
    record Pair(Program first, Program second, int percent) {}

    /** Excludes the code that all students were given. */
    void exclude(SourceFile source) {
        common.addAll(sequences(List.of(source)));
    }

    void add(Program program) {
        List<Integer> own = program.sequences().stream()
                .filter(sequence -> !common.contains(sequence))
                .toList();
        programs.add(new Program(program.name(), own, program.published()));
    }

    /** Returns all pairs with at least this similarity, the most similar first. */
    List<Pair> atLeast(int percent) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < programs.size(); i++) {
            Program first = programs.get(i);
            Set<Integer> ofFirst = new HashSet<>(first.sequences()); // looked up, never iterated
            for (Program second : programs.subList(i + 1, programs.size())) {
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

    private static List<Integer> sequences(List<? extends SourceFile> sources) {
        Set<Integer> sequences = new TreeSet<>();
        for (SourceFile source : sources) {
            List<String> words = source instanceof PythonSource python ? python.words() : words(source.tokens());
            for (int i = 0; i + SEQUENCE_LENGTH <= words.size(); i++) {
                sequences.add(words.subList(i, i + SEQUENCE_LENGTH).hashCode());
            }
        }
        return List.copyOf(sequences);
    }

    /** Returns the tokens that make a program, without its names and numbers, and without what it prints. */
    private static List<String> words(List<String> tokens) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (token.equals("System")) {
                while (i < tokens.size() && !tokens.get(i).equals(";")) {
                    i++;
                }
            } else if (!IGNORED.contains(token)
                    && !(token.equals(".") && i > 0 && tokens.get(i - 1).equals("this"))) {
                boolean name = JavaSource.isName(token) && !KEPT_NAMES.contains(token);
                words.add(name ? "x" : Character.isDigit(token.charAt(0)) ? "0" : token);
            }
        }
        return words;
    }

    /** Adds the solutions that are public in the repository. This program has only the hashes of their sequences. */
    void addPublished() {
        Resources.text(Similarity.class, "published.txt").lines().forEach(line -> {
            String[] parts = line.split(" ");
            List<Integer> sequences = Stream.of(parts)
                    .skip(1)
                    .map(hash -> Integer.parseUnsignedInt(hash, Character.MAX_RADIX))
                    .sorted()
                    .toList();
            add(new Program(parts[0], sequences, true));
        });
    }

    /**
     * Writes the hashes of published solutions, when this program is built. The starter of a lab may solve another one.
     *
     * @param arguments the file to write, a directory, and the directories in it that have solutions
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
                for (int sequence : sequences(List.of(source))) {
                    lines.append(' ').append(Integer.toUnsignedString(sequence, Character.MAX_RADIX));
                }
                lines.append('\n');
            }
        }
        Files.writeString(Path.of(arguments[0]), lines);
    }
}
