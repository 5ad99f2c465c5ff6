package dev.regente.election.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTextTest {
    @ParameterizedTest
    @ValueSource(chars = {0, '\r', 0x1b, 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0x202a, 0x202e, 0x2066, 0x2069})
    void unsafeCharacterIsReplacedOrRemoved(char unsafe) {
        String text = "a" + unsafe + "b";
        assertThat(TerminalText.isSafe(text)).isFalse();
        assertThat(TerminalText.replaceUnsafe(text, "?")).isEqualTo("a?b");
        assertThat(TerminalText.removeUnsafeKeepingLines(text)).isEqualTo("ab");
    }

    @Test
    void lineFeedsAndTabsStayOnlyInTextOfSeveralLines() {
        assertThat(TerminalText.replaceUnsafe("a\n\tb", " ")).isEqualTo("a  b");
        assertThat(TerminalText.removeUnsafeKeepingLines("a\n\tb")).isEqualTo("a\n\tb");
    }

    @Test
    void accentsEmojiAndRightToLeftScriptsAreSafe() {
        assertThat(TerminalText.isSafe("Eleição 👩‍👧 שלום")).isTrue();
    }
}
