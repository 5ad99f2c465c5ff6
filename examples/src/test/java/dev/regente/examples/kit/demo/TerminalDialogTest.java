package dev.regente.examples.kit.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TerminalDialogTest {
    private static TerminalDialog dialog(String language, ByteArrayOutputStream shown) {
        PrintStream screen = new PrintStream(shown, true, StandardCharsets.UTF_8);
        Terminal terminal = Terminal.of(InputStream.nullInputStream(), StandardCharsets.UTF_8, screen);
        return new TerminalDialog(new Messages(language, TerminalDialog.class), terminal);
    }

    @Test
    void controlCharactersAreNotShown() {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        dialog("pt", shown).show("Olá\u001b[2J\r\n\tação\u009b1m");
        assertThat(shown.toString(StandardCharsets.UTF_8))
                .startsWith("Olá[2J\n\tação1m")
                .hasLineCount(2);
    }

    @Test
    void refusalIsShownInEveryLanguage() {
        Refusal refusal = new Refusal("400", "password.length", "6", "72");
        for (String language : new String[] {"pt", "en"}) {
            ByteArrayOutputStream shown = new ByteArrayOutputStream();
            dialog(language, shown).showRefusal(refusal);
            assertThat(shown.toString(StandardCharsets.UTF_8))
                    .startsWith(
                            language.equals("pt") ? "a senha deve ter de 6 a 72" : "the password must have 6 to 72");
        }
    }
}
