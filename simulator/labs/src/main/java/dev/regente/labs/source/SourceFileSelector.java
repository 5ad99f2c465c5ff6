package dev.regente.labs.source;

import dev.regente.labs.text.LocalizedTexts;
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
 * Selects the files of a submission to compile: the one that declares the student's class, and those whose types it
 * uses. If a type has several versions, unchanged starter files (the skeletons that students were given) and files
 * named like backups are skipped. If different versions remain, the teacher must review the submission.
 */
public final class SourceFileSelector {
    /**
     * Words that mark a file or folder as a backup, a test or build output. Such files are used only if there is no
     * other version.
     */
    private static final Set<String> BACKUP_WORDS =
            Set.of(("old older backup bak copy previous antigo antiga velho velha copia cópia anterior rascunho draft"
                            + " test tests teste testes target build out bin")
                    .split(" "));

    private static final String RESERVED = "dev.regente java javax jdk sun com.sun";

    private final List<JavaSource> all;
    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<String, List<JavaSource>> byType = new HashMap<>();
    private final List<? extends SourceFile> starters;
    private final LocalizedTexts texts;

    private SourceFileSelector(List<JavaSource> all, List<? extends SourceFile> starters, LocalizedTexts texts) {
        this.all = all;
        this.starters = starters;
        this.texts = texts;
        for (JavaSource file : all) {
            file.types()
                    .forEach(type -> byType.computeIfAbsent(type, first -> new ArrayList<>())
                            .add(file));
        }
    }

    /**
     * Returns the files to compile.
     *
     * @param kernel the simple name of the student's class, whose file comes first
     * @param starters the starter files that students were given
     * @throws UnusableSubmissionException if the class is missing, or exists in several different versions
     */
    public static List<JavaSource> selectFiles(
            List<JavaSource> all, String kernel, List<? extends SourceFile> starters, LocalizedTexts texts)
            throws UnusableSubmissionException {
        return new SourceFileSelector(all, starters, texts).collectRequiredFiles(kernel);
    }

    private List<JavaSource> collectRequiredFiles(String kernel) throws UnusableSubmissionException {
        if (all.isEmpty()) {
            throw UnusableSubmissionException.forReview(texts.format("no-sources"));
        }
        List<JavaSource> found = findFilesDeclaring(kernel);
        if (found.isEmpty()) {
            throw UnusableSubmissionException.forReview(texts.format("no-class-in", kernel, formatNames(all)));
        }
        Set<JavaSource> chosen = new LinkedHashSet<>();
        Deque<JavaSource> waiting = new ArrayDeque<>(List.of(chooseVersion(kernel, found, starters, texts)));
        // This collection is used only for lookups, so its undefined order cannot affect results.
        Set<String> seen = new HashSet<>();
        while (!waiting.isEmpty()) {
            JavaSource next = waiting.remove();
            if (chosen.add(next)) {
                rejectReservedPackage(next);
                seen.addAll(next.nested());
                for (String name : next.tokens()) {
                    if (JavaSource.isIdentifierOrKeyword(name) && seen.add(name)) {
                        List<JavaSource> used = preferSameFolder(next, findFilesDeclaring(name));
                        if (!used.isEmpty()) {
                            waiting.add(chooseVersion(name, used, starters, texts));
                        }
                    }
                }
            }
        }
        return List.copyOf(chosen);
    }

    private List<JavaSource> findFilesDeclaring(String type) {
        return byType.getOrDefault(type, List.of());
    }

    /** Returns the candidates in the same folder as the referring file, or all candidates if none is there. */
    private static List<JavaSource> preferSameFolder(JavaSource referrer, List<JavaSource> files) {
        return excludeUnlessNoneRemain(files, file -> !folderOf(file).equals(folderOf(referrer)));
    }

    private static String folderOf(JavaSource file) {
        return file.name().substring(0, file.name().lastIndexOf('/') + 1);
    }

    /**
     * Chooses one of the files that declare a type, skipping unchanged starter files and backups. Throws if different
     * versions remain.
     */
    static <T extends SourceFile> T chooseVersion(
            String type, List<T> files, List<? extends SourceFile> starters, LocalizedTexts texts)
            throws UnusableSubmissionException {
        List<T> left = excludeUnlessNoneRemain(files, file -> isStarter(file, starters));
        left = excludeUnlessNoneRemain(left, SourceFileSelector::looksLikeBackup);
        T first = left.get(0);
        if (left.stream().anyMatch(file -> !file.tokens().equals(first.tokens()))) {
            throw UnusableSubmissionException.forReview(texts.format("many-classes", type, formatNames(left)));
        }
        return first;
    }

    private static boolean isStarter(SourceFile file, List<? extends SourceFile> starters) {
        // The package declaration is ignored, because a student may have moved the starter class into a package.
        List<String> tokens = file instanceof JavaSource java ? stripPackageDeclaration(java) : file.tokens();
        return starters.stream().anyMatch(starter -> starter.tokens().equals(tokens));
    }

    private static List<String> stripPackageDeclaration(JavaSource file) {
        boolean packaged = !file.packageName().isEmpty() && file.tokens().get(0).equals("package");
        return packaged
                ? file.tokens()
                        .subList(file.tokens().indexOf(";") + 1, file.tokens().size())
                : file.tokens();
    }

    private static boolean looksLikeBackup(SourceFile file) {
        return Stream.of(file.name().toLowerCase(Locale.ROOT).split("\\P{L}+")).anyMatch(BACKUP_WORDS::contains);
    }

    /** Returns the files that do not match {@code removed}, or all files if every one matches. */
    private static <T> List<T> excludeUnlessNoneRemain(List<T> files, Predicate<T> removed) {
        List<T> left = new ArrayList<>(files);
        left.removeIf(removed);
        return left.isEmpty() ? files : left;
    }

    /** Rejects packages in which a class could impersonate a class of Regente or the JDK. */
    private void rejectReservedPackage(JavaSource file) throws UnusableSubmissionException {
        for (String reserved : RESERVED.split(" ")) {
            if ((file.packageName() + ".").startsWith(reserved + ".")) {
                throw new UnusableSubmissionException(texts.format("reserved", file.name(), file.packageName()));
            }
        }
    }

    static String formatNames(List<? extends SourceFile> files) {
        return files.stream().limit(10).map(SourceFile::name).sorted().collect(Collectors.joining(", "))
                + (files.size() > 10 ? ", ..." : "");
    }
}
