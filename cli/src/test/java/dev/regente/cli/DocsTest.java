package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks links and references in the documents. */
class DocsTest {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)(?:\\s+\"[^\"]*\")?\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\n]*`");
    private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]+(?:Test|IT|Properties))(?:[.#]\\w+)?`");

    @Test
    void relativeLinksHaveTargets() throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path page : Checkout.files(".md")) {
            Matcher link = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""));
            while (link.find()) {
                String target = link.group(1);
                if (target.matches("[a-z]+:.*")) {
                    continue;
                }
                links++;
                int hash = target.indexOf('#');
                String file = hash < 0 ? target : target.substring(0, hash);
                Path destination =
                        file.isEmpty() ? page : page.resolveSibling(file).normalize();
                if (!Files.exists(destination)) {
                    broken.add(Checkout.ROOT.relativize(page) + " -> " + target);
                } else if (hash >= 0 && !anchors(destination).contains(target.substring(hash + 1))) {
                    broken.add(Checkout.ROOT.relativize(page) + " -> " + target + " (no such heading)");
                }
            }
        }
        assertThat(links).as("links looked at").isPositive();
        assertThat(broken).as("dead links").isEmpty();
    }

    @Test
    void screenshotsHaveTheLanguageOfTheirPage() throws IOException {
        for (Path page : Checkout.files(".md")) {
            assertThat(LINK.matcher(Files.readString(page)).results().map(link -> link.group(1)))
                    .as(page.toString())
                    .filteredOn(target -> target.endsWith(".png"))
                    .allMatch(target ->
                            target.contains(".pt-BR.") == page.toString().endsWith(".pt-BR.md"));
        }
    }

    @Test
    void everyDecisionIsIndexed() throws IOException {
        Path decisions = Checkout.ROOT.resolve("docs/internals/adr");
        String index = Files.readString(decisions.resolve("README.md"));
        List<String> records = names(decisions, "\\d{4}-.*\\.md");
        assertThat(records).isNotEmpty();
        assertThat(records).allSatisfy(name -> assertThat(index).contains("(" + name + ")"));
        assertThat(records.stream().map(name -> name.substring(0, 4)))
                .as("numbers")
                .doesNotHaveDuplicates();
    }

    /** The list is also the navigation of the site. */
    @Test
    void everyPageIsOnTheMap() throws IOException {
        Path docs = Checkout.ROOT.resolve("docs");
        String map = Files.readString(docs.resolve("README.md"));
        assertThat(Checkout.files(".md").stream()
                        .map(page -> docs.relativize(page).toString().replace('\\', '/'))
                        .filter(name -> !name.matches("\\.\\./.*|[^/]*|labs/.*/.*|internals/adr/\\d.*")))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(map).contains("(" + name + ")"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"database", "explorer", "finding-failures", "kubernetes", "operations", "security"})
    void pagesThatReleasedMessagesNameLeadOn(String name) {
        assertThat(Checkout.ROOT.resolve("docs/" + name + ".md")).content().containsPattern(LINK);
    }

    @Test
    void testsNamedInDocumentsExist() throws IOException {
        Set<String> tests = new HashSet<>();
        for (Path source : Checkout.files(".java")) {
            tests.add(source.getFileName().toString().replace(".java", ""));
        }
        List<String> missing = new ArrayList<>();
        for (Path page : Checkout.files(".md")) {
            Matcher test = TEST.matcher(Files.readString(page));
            while (test.find()) {
                if (!tests.contains(test.group(1))) {
                    missing.add(Checkout.ROOT.relativize(page) + " -> " + test.group(1));
                }
            }
        }
        assertThat(missing).as("tests that are not there").isEmpty();
    }

    private static List<String> names(Path dir, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    /** The anchors that the usual Markdown renderers give to headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+\\s*", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** PowerShell splits an unquoted option at its first dot, and cmd knows neither single quotes nor comments. */
    @Test
    void firstCommandsWorkInTheShellsOfWindows() throws IOException {
        for (Path page : Checkout.files(".md")) {
            String name = Checkout.ROOT.relativize(page).toString().replace('\\', '/');
            String text = Files.readString(page);
            if (name.matches("(README|docs/start/|examples/worker/).*")) {
                assertThat(text).as(name).doesNotContainPattern("mvn [^`\\n]*(?<= )-D\\w+\\.");
            }
            if (name.startsWith("README")) {
                assertThat(text).as(name).doesNotContainPattern("(?m)^(mvn|java|\\./regente) .*['#]");
            }
        }
    }
}
