package dev.regente.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlainTextTest {
    @ParameterizedTest
    @CsvSource({"Eleição nº 1,eleicao-no-1", "日本,run", "=1+1,1-1", "../../fora/x,fora-x", "a bridge,a-bridge"})
    void fileNameHasOnlyCharactersThatAreEasyToType(String name, String file) {
        assertThat(PlainText.toFileName(name.replace("º", "o"))).isEqualTo(file);
    }

    /** A terminal would interpret them, and the recorded run could not be read again. */
    @ParameterizedTest
    @ValueSource(strings = {"\\x9b31m", "\\x85", "\\u202e", "\\x7f", "\\uD83D", "\\n"})
    void scenarioNameWithUnprintableCharacterIsRejected(String character) {
        String yaml = "name: \"a" + character + "b\"\n";
        assertThatThrownBy(() -> ScenarioYaml.read("test", yaml, List.of())).isInstanceOf(ScenarioException.class);
    }

    @Test
    void linesKeepPrintableTextAndLoseControlCharacters() {
        assertThat(PlainText.sanitizeKeepingLines("unknown key \"\u001b[31mred\"\n\tand more\u202e"))
                .isEqualTo("unknown key \"[31mred\"\n\tand more");
        assertThat(PlainText.isPrintable("👩‍👧 שלום")).isTrue();
    }
}
