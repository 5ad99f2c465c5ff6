package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The compiler has seen every Java example of the manual. A whole program is compiled here. Any other example must be a part of a
 * source file of the build, apart from layout, comments and imports; {@code ...} stands for any code. The classes named
 * {@code ManualExamples} hold those that occur nowhere else.
 */
@Tag("slow")
class PageExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```");
    private static final Pattern PROGRAM = Pattern.compile("(?ms)^import .*^public final class (\\w+)");
    private static final Pattern TOKENS =
            Pattern.compile("(\"[^\"\n]*+\")|//[^\n]*+|/\\*(?s:.*?)\\*/|(?m:^import [^\n]*+)");

    @Test
    void examplesAreCompiledCode(@TempDir Path directory) throws IOException {
        List<String> sources = new ArrayList<>();
        for (Path file : Checkout.files(".java")) {
            sources.add(code(Files.readString(file)));
        }
        List<String> unknown = new ArrayList<>();
        int examples = 0;
        for (Path page : Checkout.files(".md")) {
            for (Matcher block = BLOCK.matcher(Files.readString(page).replace("\r", "")); block.find(); examples++) {
                Matcher program = PROGRAM.matcher(block.group(1));
                String[] parts = code(block.group(1)).split("\\.\\.\\.");
                if (program.find()) {
                    compile(Files.writeString(directory.resolve(program.group(1) + ".java"), block.group(1)));
                } else if (sources.stream().noneMatch(source -> containsInOrder(source, parts))) {
                    unknown.add(Checkout.ROOT.relativize(page) + ": "
                            + block.group(1).lines().findFirst().orElse(""));
                }
            }
        }
        assertThat(examples).isGreaterThan(30);
        assertThat(unknown).as("examples that no source file contains").isEmpty();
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
