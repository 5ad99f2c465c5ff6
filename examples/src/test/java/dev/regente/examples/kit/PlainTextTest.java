package dev.regente.examples.kit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainTextTest {
    @Test
    void lineBreaksAndControlCharactersAreRemoved() {
        assertThat(UserTextSanitizer.toSingleLine("linha um\n2) Chefe: aumento\r\n\u2028x\u001b[31m\u202eoba"))
                .isEqualTo("linha um 2) Chefe: aumento x[31moba");
        assertThat(UserTextSanitizer.stripControlCharacters("um\n\tdois\u0007\u2066"))
                .isEqualTo("um\n\tdois");
        assertThat(UserTextSanitizer.toSingleLine("👩‍👧 שלום"))
                .as("joined and right-to-left")
                .isEqualTo("👩‍👧 שלום");
    }

    @Test
    void foldIgnoresAccentsAndCase() {
        assertThat(UserTextSanitizer.normalize(" Clínico GERAL ")).isEqualTo("clinico geral");
    }
}
