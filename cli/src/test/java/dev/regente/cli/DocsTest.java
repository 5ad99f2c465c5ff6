package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.MarkdownLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks links and references in the documents. */
class DocsTest {
    private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]+(?:Test|IT|Properties))(?:[.#]\\w+)?`");

    @Test
    void relativeLinksHaveTargets() throws IOException {
        List<Path> pages = Checkout.files(".md");
        assertThat(MarkdownLinks.targets(Checkout.ROOT.resolve("README.md"))).contains("LICENSE");
        assertThat(pages).isNotEmpty().flatMap(MarkdownLinks::findDead).isEmpty();
    }

    @Test
    void screenshotsHaveTheLanguageOfTheirPage() throws IOException {
        for (Path page : Checkout.files(".md")) {
            assertThat(MarkdownLinks.targets(page))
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

    /** Users and maintainers have an index each. The two are also the navigation of the site. */
    @Test
    void everyPageIsInTheIndexOfItsReaders() throws IOException {
        Path docs = Checkout.ROOT.resolve("docs");
        assertThat(Checkout.files(".md").stream()
                        .map(page -> docs.relativize(page).toString().replace('\\', '/'))
                        .filter(name -> !name.matches("\\.\\./.*|[^/]*|labs/.*/.*|internals/adr/\\d.*")))
                .isNotEmpty()
                .allSatisfy(name -> {
                    boolean isDesign = name.matches("internals/(?!README).*");
                    Path directory = isDesign ? docs.resolve("internals") : docs;
                    String link =
                            directory.relativize(docs.resolve(name)).toString().replace('\\', '/');
                    assertThat(Files.readString(directory.resolve("README.md"))).contains("(" + link + ")");
                });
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
