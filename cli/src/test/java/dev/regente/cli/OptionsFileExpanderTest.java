package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionsFileExpanderTest {
    @TempDir
    Path directory;

    private String file(String text, Charset charset) throws IOException {
        return "@" + Files.writeString(directory.resolve("options"), text, charset);
    }

    private String[] read(String text) throws IOException {
        return OptionsFileExpander.expand(file(text, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    --id=1 --data d  # a comment, it's "odd   | [--id=1][--data][d]
                    --data="loja #2"                          | [--data=loja #2]
                    --data 'loja#2' # comment                 | [--data][loja#2]
                    "--data=my shop"                          | [--data=my shop]
                    --data=C:\\regente\\new                   | [--data=C:\\regente\\new]
                    --data "C:\\regente\\new"                 | [--data][C:\\regente\\new]
                    --data "C:\\\\regente\\\\new"             | [--data][C:\\regente\\new]
                    --data="\\\\server\\share"                | [--data=\\\\server\\share]
                    --data "D:\\" --key "k"                   | [--data][D:\\][--key][k]
                    --name "say \\"no\\""                     | [--name][say "no"]
                    --name=D'Ávila --note ""                  | [--name=D'Ávila][--note][]
                    --note @@x -- @@x                         | [--note][@x][--][@@x]
                    """)
    void wordsAreReadAsTyped(String line, String words) throws IOException {
        assertThat("[" + String.join("][", read(line)) + "]").isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarkAndLineEndsOfWindowsAreSkipped(String encoding) throws IOException {
        assertThat(OptionsFileExpander.expand(
                        file("\uFEFF--id=1\r\n# ação\r\n--data=são\r\n", Charset.forName(encoding))))
                .containsExactly("--id=1", "--data=são");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"--data=loja#2 | contains #", "--data=\"loja | quote", "--data \"a\"b | quote", "--da\0ta | UTF-8"
            })
    void lineWithTwoMeaningsIsRefusedByNumber(String line, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("--id=1\n" + line))
                .withMessageContainingAll("options, line 2: ", cause);
    }

    @Test
    void sizeIsLimited() throws IOException {
        String longValue = "a\\\\".repeat(200_000);
        assertThat(read('"' + longValue + '"')).containsExactly("a\\".repeat(200_000));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("#".repeat(2_000_000)))
                .withMessageContaining("larger than 1 MiB");
    }

    @Test
    void filesMayNameFilesButNotAfterTheOptions() throws IOException {
        String self = "@" + directory.resolve("options");
        String outer = "@"
                + Files.writeString(
                        directory.resolve("outer"), "a '" + file("b '" + self + "'", StandardCharsets.UTF_8) + "'");
        assertThat(OptionsFileExpander.expand(outer, "@nobody", "--", outer))
                .containsExactly("a", "b", "@nobody", "--", outer);
    }
}
