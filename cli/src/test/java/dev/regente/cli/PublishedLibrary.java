package dev.regente.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A library of the BOM, with the public types that its Javadoc shows. */
record PublishedLibrary(String artifact, List<ApiType> types) {
    /** Labs and users' own kernels import it, though its package is not exported. */
    private static final String ELECTION_NOTICE = "dev/regente/election/protocol/ElectionNotice.java";

    static List<PublishedLibrary> readAll() throws IOException {
        List<String> artifacts = find("(?m)^ {8}<artifactId>(.+)<", Checkout.ROOT.resolve("release/bom/pom.xml"));
        List<PublishedLibrary> libraries = new ArrayList<>();
        for (Path pom : Checkout.files("pom.xml")) {
            for (String artifact : find("(?m)^ {2}<artifactId>(.+)<", pom)) {
                if (artifacts.contains(artifact)) {
                    libraries.add(new PublishedLibrary(artifact, ApiType.parse(findPublishedSources(pom))));
                }
            }
        }
        return libraries;
    }

    private static List<Path> findPublishedSources(Path pom) throws IOException {
        Path sources = pom.resolveSibling("src/main/java");
        Predicate<String> isPublished = readSelection(pom, sources.resolve("module-info.java"));
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file ->
                            isPublished.test(sources.relativize(file).toString().replace('\\', '/')))
                    .toList();
        }
    }

    /** Selects source files as the Javadoc's build does: by the module's exports, or by the POM. */
    private static Predicate<String> readSelection(Path pom, Path moduleInfo) throws IOException {
        if (Files.exists(moduleInfo)) {
            List<String> exported = find("exports ([\\w.]+);", moduleInfo);
            return file -> file.equals(ELECTION_NOTICE)
                    || exported.contains(file.replaceFirst("/[^/]*$", "").replace('/', '.'));
        }
        List<String> included = find("<sourceFileInclude>(.+)<", pom);
        return included.isEmpty() ? file -> !file.contains("/internal/") : included::contains;
    }

    private static List<String> find(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    List<String> toListing() {
        List<String> lines = new ArrayList<>();
        String previous = "";
        for (ApiType type : types) {
            if (!type.packageName().equals(previous)) {
                previous = type.packageName();
                lines.add("package " + previous);
            }
            type.declarations().forEach(line -> lines.add("  " + line));
        }
        return lines;
    }
}
