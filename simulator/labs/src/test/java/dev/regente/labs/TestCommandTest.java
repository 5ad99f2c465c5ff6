package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestCommandTest {
    @ParameterizedTest
    @CsvSource({
        "UTF-8, \u2713 1. Anel, \u2713 1. Anel",
        "IBM850, \u2713 1. Anel, OK 1. Anel",
        "windows-1252, \u2717 2. Anel, X  2. Anel",
    })
    void passedAndFailedDifferOnEveryConsole(String console, String line, String printed) {
        assertThat(TestCommand.makePrintable(Charset.forName(console), line)).isEqualTo(printed);
    }
}
