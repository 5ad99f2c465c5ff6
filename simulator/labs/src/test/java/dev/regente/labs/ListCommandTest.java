package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ListCommandTest {
    @ParameterizedTest
    @CsvSource({"en, points", "pt, pontos"})
    void numberOfEachLabHasItsUnit(String language, String unit) {
        StringWriter out = new StringWriter();
        new CommandLine(new LabCommand()).setOut(new PrintWriter(out)).execute("list", "--lang", language);
        assertThat(out.toString().lines()).isNotEmpty().allMatch(line -> line.matches("\\S+ +\\d+ " + unit + "  .+"));
    }
}
