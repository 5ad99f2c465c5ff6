package dev.regente.examples.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All refusals of the example servers and all texts of their clients exist in Portuguese and in English. */
class RefusalTextsTest {
    private static final Path EXAMPLES = Path.of(System.getProperty("regente.home", ".."), "examples");

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> files = Files.walk(EXAMPLES)) {
            return files.filter(file -> file.toString().replace('\\', '/').contains("/src/main/"))
                    .filter(file -> file.toString().endsWith(ending))
                    .toList();
        }
    }

    /** A {@link Refusal} has both sentences, so no other code may create an error reply. */
    @Test
    void onlyRefusalCreatesErrorReplies() throws IOException {
        assertThat(files(".java")).hasSizeGreaterThan(40);
        for (Path source : files(".java")) {
            if (!source.endsWith("Refusal.java")) {
                assertThat(Files.readString(source)).as(source.toString()).doesNotContain("of(\"ERRO");
            }
        }
    }

    @Test
    void bothLanguagesHaveSameTexts() throws IOException {
        List<Path> portuguese = files("messages_pt.properties");
        assertThat(portuguese).hasSize(4);
        for (Path each : portuguese) {
            assertThat(names(each.resolveSibling("messages_en.properties")))
                    .as(each.toString())
                    .isEqualTo(names(each));
        }
    }

    @Test
    void everyRefusalAndLogLineHasASentence() throws IOException {
        Pattern refusal = Pattern.compile("(?:\"[45]\\d\\d\",\\s*\"|\"(?=(?:log|demo|lesson)\\.))([a-z0-9.-]+)\"");
        Set<String> shared =
                names(EXAMPLES.resolve("src/main/resources/dev/regente/examples/kit/messages_en.properties"));
        int found = 0;
        for (Path source : files(".java")) {
            Path own = Path.of(source.getParent().toString().replaceFirst("main.java", "main/resources"));
            Set<String> known = new TreeSet<>(shared);
            if (Files.exists(own.resolve("messages_en.properties"))) {
                known.addAll(names(own.resolve("messages_en.properties")));
            }
            for (MatchResult name :
                    refusal.matcher(Files.readString(source)).results().toList()) {
                assertThat(known).as(source.toString()).contains(name.group(1));
                found++;
            }
        }
        assertThat(found).isGreaterThan(50);
    }

    private static Set<String> names(Path file) throws IOException {
        Properties sentences = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            sentences.load(reader);
        }
        return sentences.stringPropertyNames();
    }
}
