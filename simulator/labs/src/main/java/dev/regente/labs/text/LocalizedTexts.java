package dev.regente.labs.text;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;

/** The user-facing messages of the lab commands, in English or Portuguese. */
public record LocalizedTexts(boolean portuguese) {
    private static final Locale BRAZIL = Locale.forLanguageTag("pt-BR");

    /**
     * Returns the texts in a language.
     *
     * @param language {@code en} or {@code pt}, or null for the system's language
     */
    public static LocalizedTexts forLanguage(String language) {
        return new LocalizedTexts((language == null ? Locale.getDefault().getLanguage() : language).startsWith("pt"));
    }

    public Locale locale() {
        return portuguese ? BRAZIL : Locale.ENGLISH;
    }

    /** Returns a failure reason of the simulator as a sentence in this language. */
    public String translate(String english) {
        return portuguese ? ReasonTranslator.toPortuguese(english) : ReasonTranslator.toEnglish(english);
    }

    /** Returns the message with this key, with its placeholders filled in. */
    public String format(String key, Object... values) {
        ResourceBundle sentences = ResourceBundle.getBundle(
                "dev.regente.labs.words",
                portuguese ? BRAZIL : Locale.ROOT,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        return new MessageFormat(sentences.getString(key), locale()).format(values);
    }
}
