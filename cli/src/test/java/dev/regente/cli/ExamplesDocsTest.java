package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The pages of the examples quote the current code, and have the same content in both languages. */
class ExamplesDocsTest {
    private static final Path PAGES = Checkout.ROOT.resolve("docs/course");
    private static final List<String> NAMES = List.of("example-servers.md", "example-servers.pt-BR.md");
    private static final Pattern JAVA = Pattern.compile("(?ms)^```java\n(.*?)^```");

    @TestFactory
    Stream<DynamicTest> quotedLinesAreInTheSource() {
        return NAMES.stream()
                .map(page -> DynamicTest.dynamicTest(page, () -> {
                    List<String> sources = sources("/src/main/");
                    List<String> quotes = quotes(page);
                    assertThat(quotes).hasSizeGreaterThanOrEqualTo(4);
                    for (String quote : quotes) {
                        assertThat(sources.stream().filter(source -> source.contains(quote)))
                                .as("sources with these lines:\n" + quote)
                                .isNotEmpty();
                    }
                    long lines = quotes.stream().flatMap(String::lines).count();
                    assertThat(lines).as("the lines that matter").isBetween(20L, 45L);
                }));
    }

    @Test
    void bothLanguagesHaveSameQuotesAndNumberOfSections() throws IOException {
        assertThat(quotes("example-servers.pt-BR.md")).isEqualTo(quotes("example-servers.md"));
        for (String mark : List.of("## ", "    participant ", "5. ")) {
            assertThat(countLines(PAGES.resolve("example-servers.pt-BR.md"), mark))
                    .as(mark)
                    .isEqualTo(countLines(PAGES.resolve("example-servers.md"), mark))
                    .isPositive();
        }
    }

    @Test
    void bothLanguagesListTheSameNumberOfRequests() throws IOException {
        assertThat(countLines(Checkout.ROOT.resolve("examples/README.pt-BR.md"), "| `["))
                .isEqualTo(countLines(Checkout.ROOT.resolve("examples/README.md"), "| `["))
                .isPositive();
    }

    private static long countLines(Path page, String mark) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith(mark))
                .count();
    }

    /** The quoted blocks without indentation, which differs where a method is shown without its class. */
    private static List<String> quotes(String page) throws IOException {
        Matcher block = JAVA.matcher(Files.readString(PAGES.resolve(page)));
        return block.results().map(found -> withoutIndentation(found.group(1))).toList();
    }

    private static List<String> sources(String part) throws IOException {
        try (Stream<Path> files = Files.walk(Checkout.ROOT.resolve("examples"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> file.toString().replace('\\', '/').contains(part))
                    .map(ExamplesDocsTest::read)
                    .map(ExamplesDocsTest::withoutIndentation)
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutIndentation(String text) {
        return text.lines().map(String::strip).collect(Collectors.joining("\n"));
    }
}
