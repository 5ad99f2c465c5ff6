package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The compiler has seen every Java example of the manual. A whole program is compiled here. Any other example must be a part of a
 * source file of the build, apart from layout, comments and imports; {@code ...} stands for any code. The classes named
 * {@code ManualExamples} hold those that occur nowhere else. Nothing runs these classes, so they may not hold the first example of a
 * page or of a main type.
 */
@Tag("slow")
class PageExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```");
    private static final Pattern PROGRAM = Pattern.compile("(?ms)^import .*^public final class (\\w+)");
    private static final Pattern TOKENS =
            Pattern.compile("(\"[^\"\n]*+\")|//[^\n]*+|/\\*(?s:.*?)\\*/|(?m:^import [^\n]*+)");
    private static final Pattern JAVADOC = Pattern.compile("(?s)<pre>\\{@code(.*?)}</pre>");
    private static final String MAIN_TYPES =
            "(Election|ElectionNode|JdbcRegister|KubernetesLeases|JdbcGuard|ScheduledJob|JobLock"
                    + "|FakeElection|LeaderOnly|TransactionFence)\\.java";

    /** The pages that begin with a whole program, and the test that takes it from the page and runs it. */
    private static final Map<String, String> RUN_FROM_PAGE = Map.of(
            "README.md", "EmbeddingExampleIT",
            "README.pt-BR.md", "EmbeddingExampleIT",
            "docs/library/database.md", "EmbeddingExampleIT",
            "docs/library/embedding-guide.md", "EmbeddingExampleIT",
            "docs/simulator/own-kernel.md", "OwnKernelPageTest");

    private record Example(Path file, boolean isFirst, String text) {
        String place() {
            return Checkout.ROOT.relativize(file).toString().replace('\\', '/');
        }

        boolean isPartOf(List<String> sources) {
            String[] parts = code(text).split("\\.\\.\\.");
            return sources.stream().anyMatch(source -> containsInOrder(source, parts));
        }
    }

    private static final List<Example> OF_PAGES = new ArrayList<>();
    private static final List<Example> OF_JAVADOC = new ArrayList<>();
    private static final List<Example> PROGRAMS = new ArrayList<>();
    private static final List<String> RUN = new ArrayList<>();
    private static final List<String> ONLY_COMPILED = new ArrayList<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path page : Checkout.files(".md")) {
            OF_PAGES.addAll(find(BLOCK, page, Files.readString(page).replace("\r", "")));
        }
        for (Path file : Checkout.files(".java")) {
            Example source = new Example(file, false, Files.readString(file));
            (file.endsWith("ManualExamples.java") ? ONLY_COMPILED : RUN).add(code(source.text()));
            if (source.place().contains("/src/main/")) {
                OF_JAVADOC.addAll(find(JAVADOC, file, source.text().replaceAll("(?m)^ *\\*", "")));
                if (source.place().startsWith("examples/")) {
                    PROGRAMS.add(source);
                }
            }
        }
    }

    private static List<Example> find(Pattern pattern, Path file, String text) {
        List<Example> found = new ArrayList<>();
        for (Matcher block = pattern.matcher(text); block.find(); ) {
            found.add(new Example(file, found.isEmpty(), block.group(1)));
        }
        return found;
    }

    @Test
    void examplesAreCompiledCode(@TempDir Path directory) throws IOException {
        List<Example> unknown = new ArrayList<>();
        for (Example example : OF_PAGES) {
            Matcher program = PROGRAM.matcher(example.text());
            if (program.find()) {
                compile(Files.writeString(directory.resolve(program.group(1) + ".java"), example.text()));
            } else if (!example.isPartOf(ONLY_COMPILED) && !example.isPartOf(RUN)) {
                unknown.add(example);
            }
        }
        assertThat(OF_PAGES).hasSizeGreaterThan(30);
        assertThat(unknown).as("examples that no source file contains").isEmpty();
    }

    @Test
    void firstExamplesAreRun() {
        List<Example> ofTypes = OF_JAVADOC.stream()
                .filter(example -> example.isFirst()
                        && example.file().getFileName().toString().matches(MAIN_TYPES))
                .toList();
        assertThat(ofTypes).hasSameSizeAs(MAIN_TYPES.split("\\|"));
        assertThat(Stream.concat(OF_PAGES.stream(), ofTypes.stream())
                        .filter(example -> example.isFirst() && !example.isPartOf(RUN))
                        .map(Example::place))
                .containsExactlyInAnyOrderElementsOf(RUN_FROM_PAGE.keySet());
    }

    @Test
    void allExamplesOfFencingAreRun() {
        assertThat(OF_PAGES)
                .filteredOn(example -> example.place().equals("docs/library/fencing.md"))
                .isNotEmpty()
                .allMatch(example -> example.isPartOf(RUN));
    }

    @Test
    void leadersWorkIsShownWithWhileLeaderOrTryAsLeader() {
        Pattern otherWay = Pattern.compile("\\.onElected\\(|runIfLeader|leadership\\(\\)\\.term");
        assertThat(Stream.of(OF_PAGES, OF_JAVADOC, PROGRAMS)
                        .flatMap(List::stream)
                        .filter(example -> otherWay.matcher(example.text()).find())
                        .map(Example::place))
                .isEmpty();
    }

    private static String code(String text) {
        return TOKENS.matcher(text).replaceAll("$1").replaceAll("\\s+", "");
    }

    private static boolean containsInOrder(String source, String[] parts) {
        int from = 0;
        for (String part : parts) {
            int at = source.indexOf(part, from);
            if (at < 0) {
                return false;
            }
            from = at + part.length();
        }
        return true;
    }

    private static void compile(Path source) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String classPath = System.getProperty("java.class.path");
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", classPath, source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
