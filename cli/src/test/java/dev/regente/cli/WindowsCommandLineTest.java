package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules by themselves; {@code WindowsIT} passes arguments to real programs. */
class WindowsCommandLineTest {
    /** The examples of Microsoft's "Parsing C command-line arguments". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "a b c" d e         | [a b c, d, e]
            "ab\\"c" "\\\\" d   | [ab"c, \\, d]
            a\\\\\\b d"e f"g h  | [a\\\\\\b, de fg, h]
            a\\\\\\"b c d       | [a\\"b, c, d]
            a\\\\\\\\"b c" d e  | [a\\\\b c, d, e]
            a"b"" c d           | [ab" c d]
            """)
    void lineIsSplitAsByTheCLibrary(String line, String words) {
        assertThat(WindowsCommandLine.split(line)).hasToString(words);
    }

    @Test
    void everyShortArgumentSurvives() {
        List<String> words = new ArrayList<>(List.of(""));
        for (int i = 0; words.get(i).length() < 5; i++) {
            for (char next : "a \t\"\\*".toCharArray()) {
                words.add(words.get(i) + next);
            }
        }
        List<String> line = WindowsCommandLine.format("a.exe", words);
        assertThat(WindowsCommandLine.split(String.join(" ", line.subList(1, line.size()))))
                .hasSize(9331)
                .isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\"b", "%PATH%", "a\nb", "a\rb", "a b\\"})
    void scriptRefusesWhatCmdWouldChange(String argument) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WindowsCommandLine.format("job.CMD", List.of(argument)))
                .withMessageContaining("cannot receive the argument " + argument);
    }
}
