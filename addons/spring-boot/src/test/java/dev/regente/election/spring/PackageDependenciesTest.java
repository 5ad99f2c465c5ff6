package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the internal packages of the starter depend on each other in one direction only. */
class PackageDependenciesTest {
    private static final Path INTERNAL = Path.of("src/main/java/dev/regente/election/spring/internal");

    /** Each package may use only those after it. */
    private static final List<String> LAYERS =
            List.of("jobs", "components", "groups", "fence", "node", "database", "config");

    /** The types that all packages may use. The auto-configuration classes are not among them. */
    private static final Set<String> SHARED_TYPES = Set.of(
            "CurrentJobContext",
            "CurrentSlot",
            "CurrentToken",
            "ElectionProperties",
            "LeaderOnly",
            "LeadershipEvent",
            "TransactionFence");

    /** Captures the internal package of a qualified name, or the type if it is in no such package. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?<!\")dev\\.regente\\.election\\.spring\\.(?:internal\\.)?(\\w+)");

    @Test
    void eachPackageUsesOnlyLowerOnes() throws IOException {
        for (int i = 0; i < LAYERS.size(); i++) {
            List<String> allowed = new ArrayList<>(LAYERS.subList(i, LAYERS.size()));
            allowed.addAll(SHARED_TYPES);
            for (Path file : list(INTERNAL.resolve(LAYERS.get(i)))) {
                assertThat(REFERENCE.matcher(Files.readString(file)).results().map(found -> found.group(1)))
                        .as("packages and types that %s uses", file)
                        .isSubsetOf(allowed);
            }
        }
    }

    @Test
    void eachPackageHasALayerAndADescription() throws IOException {
        assertThat(list(INTERNAL))
                .filteredOn(Files::isDirectory)
                .allMatch(directory -> Files.exists(directory.resolve("package-info.java")))
                .extracting(directory -> directory.getFileName().toString())
                .containsExactlyInAnyOrderElementsOf(LAYERS);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> Files.isDirectory(file) || file.toString().endsWith(".java"))
                    .toList();
        }
    }
}
