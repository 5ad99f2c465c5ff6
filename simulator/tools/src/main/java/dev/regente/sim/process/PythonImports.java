package dev.regente.sim.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the files that a Python file imports from its own directory. */
public final class PythonImports {
    /** Modules through which a kernel does not read other files. */
    private static final Set<String> PLAIN_MODULES = Set.of(
            "regente __future__ abc bisect collections copy dataclasses enum fractions functools heapq itertools math operator typing"
                    .split(" "));

    private static final Pattern IMPORT = Pattern.compile("\\bfrom +(\\S+) +import\\b|\\bimport +([^#;\\n]+)");
    private static final Pattern READS_MORE = Pattern.compile("\\b(open|exec|eval|__import__) *\\(");

    private PythonImports() {}

    /** Returns whether the {@linkplain #collectSources collected} files are the whole program; false if in doubt. */
    static boolean isSelfContained(Map<String, String> files) {
        String code = String.join("\n", files.values());
        return !READS_MORE.matcher(code).find()
                && IMPORT.matcher(code)
                        .results()
                        .flatMap(found -> Stream.of(
                                found.group(found.group(1) != null ? 1 : 2).split(",")))
                        .map(module -> module.strip().replaceFirst("[ .].*", ""))
                        .allMatch(module -> PLAIN_MODULES.contains(module) || files.containsKey(module + ".py"));
    }

    /**
     * Returns the source code of a Python file and of all files that it imports directly or indirectly, by file name.
     * The given file comes first. A local copy of Regente's own module, {@code regente.py}, is skipped.
     *
     * @param name the name of the given file
     * @param text the content of the given file
     * @param beside a function that takes the name of a file in the same directory and returns its content, or null if
     *     there is no such file
     */
    public static Map<String, String> collectSources(String name, String text, UnaryOperator<String> beside) {
        Map<String, String> files = new LinkedHashMap<>(Map.of(name, text));
        Deque<String> waiting = new ArrayDeque<>(List.of(text));
        while (!waiting.isEmpty()) {
            for (String line : waiting.remove().lines().toList()) {
                String[] words = line.strip().split("[^\\p{L}\\p{N}_]+", 50);
                int end = words[0].equals("import") ? words.length : words[0].equals("from") ? 2 : 0;
                for (int i = 1; i < Math.min(end, words.length); i++) {
                    String file = words[i] + ".py";
                    String found = files.containsKey(file) || file.equals(PythonInstallation.PACKAGE)
                            ? null
                            : beside.apply(file);
                    if (found != null) {
                        files.put(file, found);
                        waiting.add(found);
                    }
                }
            }
        }
        files.replaceAll((file, content) -> content.startsWith("\uFEFF") ? content.substring(1) : content);
        return files;
    }
}
