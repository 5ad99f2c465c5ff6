package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A search for a message misses it if its literal is split, which the formatter leaves behind when it joins two lines.
 * Tests may split literals, as they do to show the fields of a frame.
 */
@Tag("slow")
class SplitLiteralsTest {
    private static final String STRING = "\"(?:[^\\\\\"]|\\\\.)*+\"";

    /** Matches a text block, a comment, a character or a string. The group is a second string that is added to it. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\"{3}.*?(?<!\\\\)\"{3}|/\\*.*?\\*/|//[^\n]*|'\\\\?.'|" + STRING + "( \\+ " + STRING + "(?!\\s*\\.))?");

    @Test
    void mainSourcesSplitNoStringWithinALine() throws IOException {
        List<Path> sources = Checkout.files(".java").stream()
                .filter(file -> file.toString().replace('\\', '/').contains("/src/main/java/"))
                .toList();
        List<String> split = new ArrayList<>();
        for (Path source : sources) {
            TOKEN.matcher(Files.readString(source))
                    .results()
                    .filter(token -> token.group(1) != null)
                    .forEach(token -> split.add(source.getFileName() + ": " + token.group()));
        }
        assertThat(sources).isNotEmpty();
        assertThat(split).as("string literals to join").isEmpty();
    }
}
