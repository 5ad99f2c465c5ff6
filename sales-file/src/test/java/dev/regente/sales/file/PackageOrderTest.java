package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the packages of this module depend on each other in one direction only. */
class PackageOrderTest {
    /** Each package may use only the packages after it. */
    private static final List<String> ORDER =
            List.of("file", "file.question", "file.parse", "file.id", "file.model", "table", "file.text");

    private static final Pattern PACKAGE =
            Pattern.compile("(?m)^(?:package|import(?: static)?) dev\\.regente\\.sales\\.([a-z.]*[a-z])(?:;|\\.[A-Z])");

    @Test
    void packagesUseOnlyLaterPackages() throws IOException {
        List<Path> sources;
        try (Stream<Path> all = Files.walk(Path.of("src/main/java/dev"))) {
            sources = all.filter(file -> file.toString().endsWith(".java")).toList();
        }
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            // the first match is the package declaration, and the others are imports
            List<String> packages = PACKAGE.matcher(Files.readString(source))
                    .results()
                    .map(match -> match.group(1))
                    .toList();
            assertThat(ORDER).as("the package of %s", source).contains(packages.get(0));
            assertThat(packages)
                    .as("the imports of %s", source)
                    .isSubsetOf(ORDER.subList(ORDER.indexOf(packages.get(0)), ORDER.size()));
        }
    }
}
