package dev.regente.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source tree that the tests run in. */
final class Checkout {
    static final Path ROOT = root();

    /** Programs with other libraries, which are built apart from the modules and follow rules of their own. */
    private static final Path OTHER_LIBRARIES = ROOT.resolve(Path.of("benchmarks", "other-libraries"));

    /** What the root holds of the project. A student's lab or notes may lie beside it, and a source zip has no Git to ask. */
    private static final Pattern OWN = Pattern.compile(
            "|\\.(ci|github|mvn)|(CHANGELOG|CONTRIBUTING|README|README\\.pt-BR|SECURITY)\\.md|pom\\.xml"
                    + "|addons|benchmarks|cli|docs|election-lib|examples|release|sales-(client|file|server)|simulator|testing");

    private Checkout() {}

    static boolean isOwn(Path path) {
        return OWN.matcher(ROOT.relativize(path).getName(0).toString()).matches();
    }

    private static Path root() {
        for (Path dir = Path.of("").toAbsolutePath(); dir != null; dir = dir.getParent()) {
            if (Files.exists(dir.resolve("regente")) && Files.exists(dir.resolve("election-lib"))) {
                return dir;
            }
        }
        throw new IllegalStateException("the tests run outside the source tree");
    }

    /** The project's own files with this ending: no results of builds, resources or installed packages. */
    static List<Path> files(String ending) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return !isOwn(directory)
                                || ROOT.relativize(directory)
                                        .toString()
                                        .matches(".*\\b(target|resources|linters|node_modules)")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isOwn(file) && file.toString().endsWith(ending)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found.stream().sorted().toList();
    }

    /** The directories {@code target/NAME} of all modules that have one. */
    static List<Path> compiled(String name) {
        try (Stream<Path> dirs = Files.find(
                ROOT, 4, (path, attributes) -> attributes.isDirectory() && path.endsWith(Path.of("target", name)))) {
            return dirs.filter(dir -> isOwn(dir) && !dir.startsWith(OTHER_LIBRARIES))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
