package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The subpackages of the labs depend on each other in one direction only, and none depends on the commands. */
class PackageOrderTest {
    /** Each package may use only those before it. */
    static final List<String> PACKAGES = List.of(
            "text",
            "source",
            "check",
            "definition",
            "judge",
            "program",
            "process",
            "node",
            "project",
            "submission",
            "grading");

    private static final Path SOURCES = Path.of(System.getProperty("regente.home", "../.."))
            .resolve("simulator/labs/src/main/java/dev/regente/labs");

    /** Matches a qualified name outside a string, and captures its subpackage or its class in the root package. */
    private static final Pattern REFERENCE = Pattern.compile("(?<!\")dev\\.regente\\.labs\\.(\\w+)");

    @Test
    void everyPackageIsListed() throws IOException {
        assertThat(list(SOURCES).stream()
                        .filter(Files::isDirectory)
                        .map(path -> path.getFileName().toString()))
                .containsExactlyInAnyOrderElementsOf(PACKAGES);
    }

    @ParameterizedTest
    @FieldSource("PACKAGES")
    void packageUsesOnlyEarlierPackages(String name) throws IOException {
        assertThat(SOURCES.resolve(name).resolve("package-info.java")).exists();
        for (Path file : list(SOURCES.resolve(name))) {
            assertThat(REFERENCE.matcher(Files.readString(file)).results().map(match -> match.group(1)))
                    .as("packages used by %s", file)
                    .isSubsetOf(PACKAGES.subList(0, PACKAGES.indexOf(name) + 1));
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(
                            file -> Files.isDirectory(file) || file.toString().endsWith(".java"))
                    .toList();
        }
    }
}
