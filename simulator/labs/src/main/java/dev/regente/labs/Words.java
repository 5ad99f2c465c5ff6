package dev.regente.labs;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;

/** The texts of the labs, in English or Portuguese. */
record Words(boolean portuguese) {
    private static final Locale BRAZIL = Locale.forLanguageTag("pt-BR");

    /**
     * Returns the texts in a language.
     *
     * @param language en, pt, or null for that of the system
     */
    static Words in(String language) {
        return new Words((language == null ? Locale.getDefault().getLanguage() : language).startsWith("pt"));
    }

    Locale locale() {
        return portuguese ? BRAZIL : Locale.ENGLISH;
    }

    /** Returns a failure reason of the simulator as a sentence in this language. */
    String reason(String english) {
        return portuguese ? Reasons.inPortuguese(english) : Reasons.inEnglish(english);
    }

    /** Returns the sentence with this key, with its placeholders filled in. */
    String say(String name, Object... values) {
        ResourceBundle sentences = ResourceBundle.getBundle(
                "dev.regente.labs.words",
                portuguese ? BRAZIL : Locale.ROOT,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        return new MessageFormat(sentences.getString(name), locale()).format(values);
    }
}
