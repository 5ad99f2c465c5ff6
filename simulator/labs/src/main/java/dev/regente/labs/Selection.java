package dev.regente.labs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses what to compile from the files of a submission: the file with the student's class, and the files whose types
 * it uses. Of several versions it takes the only one that is neither the starter nor marked as a copy, and asks if there
 * are more.
 */
final class Selection {
    /** Words in the names of files and folders that are not what a student hands in, unless there is nothing else. */
    private static final Set<String> ASIDE =
            Set.of(("old older backup bak copy previous antigo antiga velho velha copia cópia anterior rascunho draft"
                            + " test tests teste testes target build out bin")
                    .split(" "));

    private static final String RESERVED = "dev.regente java javax jdk sun com.sun";

    private final List<JavaSource> all;
    private final Map<String, List<JavaSource>> byType = new HashMap<>(); // looked up, never iterated
    private final List<? extends SourceFile> starters;
    private final Words words;

    private Selection(List<JavaSource> all, List<? extends SourceFile> starters, Words words) {
        this.all = all;
        this.starters = starters;
        this.words = words;
        for (JavaSource file : all) {
            file.types().forEach(type -> byType.computeIfAbsent(type, first -> new ArrayList<>())
                    .add(file));
        }
    }

    /**
     * Chooses the files.
     *
     * @param kernel the simple name of the student's class, whose file comes first
     * @param starters the classes that students start with
     * @throws Program.Unusable if the class is missing, or there are several
     */
    static List<JavaSource> of(List<JavaSource> all, String kernel, List<? extends SourceFile> starters, Words words)
            throws Program.Unusable {
        return new Selection(all, starters, words).choose(kernel);
    }

    private List<JavaSource> choose(String kernel) throws Program.Unusable {
        if (all.isEmpty()) {
            throw Program.Unusable.question(words.say("no-sources"));
        }
        List<JavaSource> found = declaring(kernel);
        if (found.isEmpty()) {
            throw Program.Unusable.question(words.say("no-class-in", kernel, names(all)));
        }
        Set<JavaSource> chosen = new LinkedHashSet<>();
        Deque<JavaSource> waiting = new ArrayDeque<>(List.of(one(kernel, found, starters, words)));
        Set<String> seen = new HashSet<>(); // never iterated: its order is undefined
        while (!waiting.isEmpty()) {
            JavaSource next = waiting.remove();
            if (chosen.add(next)) {
                refuseReserved(next);
                seen.addAll(next.nested());
                for (String name : next.tokens()) {
                    if (JavaSource.isName(name) && seen.add(name)) {
                        List<JavaSource> used = near(next, declaring(name));
                        if (!used.isEmpty()) {
                            waiting.add(one(name, used, starters, words));
                        }
                    }
                }
            }
        }
        return List.copyOf(chosen);
    }

    private List<JavaSource> declaring(String type) {
        return byType.getOrDefault(type, List.of());
    }

    /** Prefers the files in the folder of the one that uses them. */
    private static List<JavaSource> near(JavaSource user, List<JavaSource> files) {
        return unlessAll(files, file -> !folder(file).equals(folder(user)));
    }

    private static String folder(JavaSource file) {
        return file.name().substring(0, file.name().lastIndexOf('/') + 1);
    }

    /** Chooses among the files that declare a type. */
    static <T extends SourceFile> T one(String type, List<T> files, List<? extends SourceFile> starters, Words words)
            throws Program.Unusable {
        List<T> left = unlessAll(files, file -> isStarter(file, starters));
        left = unlessAll(left, Selection::isAside);
        T first = left.get(0);
        if (left.stream().anyMatch(file -> !file.tokens().equals(first.tokens()))) {
            throw Program.Unusable.question(words.say("many-classes", type, names(left)));
        }
        return first;
    }

    private static boolean isStarter(SourceFile file, List<? extends SourceFile> starters) {
        // a student may have moved it into a package
        List<String> tokens = file instanceof JavaSource java ? withoutPackage(java) : file.tokens();
        return starters.stream().anyMatch(starter -> starter.tokens().equals(tokens));
    }

    private static List<String> withoutPackage(JavaSource file) {
        boolean packaged = !file.packageName().isEmpty() && file.tokens().get(0).equals("package");
        return packaged
                ? file.tokens()
                        .subList(file.tokens().indexOf(";") + 1, file.tokens().size())
                : file.tokens();
    }

    private static boolean isAside(SourceFile file) {
        return Stream.of(file.name().toLowerCase(Locale.ROOT).split("\\P{L}+")).anyMatch(ASIDE::contains);
    }

    /** Removes the files that match, unless nothing would be left. */
    private static <T> List<T> unlessAll(List<T> files, Predicate<T> removed) {
        List<T> left = new ArrayList<>(files);
        left.removeIf(removed);
        return left.isEmpty() ? files : left;
    }

    /** Refuses packages in which a class could pass for one of this project or of the JDK. */
    private void refuseReserved(JavaSource file) throws Program.Unusable {
        for (String reserved : RESERVED.split(" ")) {
            if ((file.packageName() + ".").startsWith(reserved + ".")) {
                throw new Program.Unusable(words.say("reserved", file.name(), file.packageName()));
            }
        }
    }

    static String names(List<? extends SourceFile> files) {
        return files.stream().limit(10).map(SourceFile::name).sorted().collect(Collectors.joining(", "))
                + (files.size() > 10 ? ", ..." : "");
    }
}
