package dev.regente.examples.kit;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * The sentences of a program in Portuguese or English. They are in {@code messages_pt.properties} and
 * {@code messages_en.properties} of the program's package; those of all programs are in this package.
 */
public final class Messages {
    private static final ResourceBundle.Control NO_FALLBACK =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

    private final Locale locale;
    private final List<ResourceBundle> bundles;

    /**
     * Reads the sentences.
     *
     * @param language {@code pt} or {@code en}
     * @param program a class of the program's package
     */
    public Messages(String language, Class<?> program) {
        locale = language.equals("pt") ? Locale.forLanguageTag("pt-BR") : Locale.ENGLISH;
        bundles = Stream.of(program, Messages.class)
                .filter(type -> type.getResource("messages_en.properties") != null)
                .map(type -> ResourceBundle.getBundle(
                        type.getPackageName() + ".messages", locale, type.getClassLoader(), NO_FALLBACK))
                .toList();
    }

    /** Returns {@code pt} or {@code en}. */
    public String language() {
        return locale.getLanguage();
    }

    /** Whether there is a sentence of this name. */
    public boolean has(String name) {
        return bundles.stream().anyMatch(bundle -> bundle.containsKey(name));
    }

    /** As {@link #text}, but numbers get no separators: for tokens, ports and process ids. */
    public String textAsPrinted(String name, Object... values) {
        return text(name, Arrays.stream(values).map(String::valueOf).toArray());
    }

    /** Returns a sentence with its values filled in. Each value is put on one line: users may have typed it. */
    public String text(String name, Object... values) {
        Object[] plain = Arrays.stream(values)
                .map(value -> value instanceof String typed ? PlainText.line(typed) : value)
                .toArray();
        String sentence = bundles.stream()
                .filter(bundle -> bundle.containsKey(name))
                .findFirst()
                .orElseThrow(() -> new MissingResourceException("no sentence " + name, "messages", name))
                .getString(name);
        return new MessageFormat(sentence, locale).format(plain);
    }
}
