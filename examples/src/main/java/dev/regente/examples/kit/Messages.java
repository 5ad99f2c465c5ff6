package dev.regente.examples.kit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * The localized messages of an example program, in Portuguese or English. A message is looked up by its key, first in
 * {@code messages_pt.properties} or {@code messages_en.properties} in the example's own package, and then in the files
 * of the same name in this package, which all examples share.
 */
public final class Messages {
    private static final ResourceBundle.Control NO_FALLBACK =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

    private final Locale locale;
    private final List<ResourceBundle> bundles;
    private final List<String[]> phrases;

    /**
     * Loads the messages.
     *
     * @param language {@code pt} or {@code en}
     * @param program any class in the example's package, where the message files are looked up
     */
    public Messages(String language, Class<?> program) {
        locale = language.equals("pt") ? Locale.forLanguageTag("pt-BR") : Locale.ENGLISH;
        bundles = Stream.of(program, Messages.class)
                .filter(type -> type.getResource("messages_en.properties") != null)
                .map(type -> ResourceBundle.getBundle(
                        type.getPackageName() + ".messages", locale, type.getClassLoader(), NO_FALLBACK))
                .toList();
        phrases = readPhrases(program, "phrases_" + locale.getLanguage() + ".txt");
    }

    private static List<String[]> readPhrases(Class<?> program, String name) {
        try (InputStream in = program.getResourceAsStream(name)) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().map(line -> line.split(" = ", 2)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns {@code pt} or {@code en}. */
    public String language() {
        return locale.getLanguage();
    }

    /**
     * Translates a text of the protocol or the database, which is always in Portuguese. Each line of the example's {@code
     * phrases_en.txt} is a regular expression, " = ", and its replacement.
     */
    public String translate(String portuguese) {
        String text = portuguese;
        for (String[] phrase : phrases) {
            text = text.replaceAll(phrase[0], phrase[1]);
        }
        return text;
    }

    /** Returns whether a message with this key exists. */
    public boolean hasMessage(String name) {
        return bundles.stream().anyMatch(bundle -> bundle.containsKey(name));
    }

    /**
     * Works like {@link #format}, but writes numbers without thousands separators, as needed for fencing tokens, ports
     * and process ids.
     */
    public String formatWithPlainNumbers(String name, Object... values) {
        return format(name, Arrays.stream(values).map(String::valueOf).toArray());
    }

    /**
     * Returns the message with the key {@code name}, with the given values filled in. Line breaks in the values are
     * replaced by spaces, because a value may be user input and must not be able to fake an extra line of output.
     */
    public String format(String name, Object... values) {
        Object[] plain = Arrays.stream(values)
                .map(value -> value instanceof String typed ? UserTextSanitizer.toSingleLine(typed) : value)
                .toArray();
        String sentence = bundles.stream()
                .filter(bundle -> bundle.containsKey(name))
                .findFirst()
                .orElseThrow(() -> new MissingResourceException("no message with the key " + name, "messages", name))
                .getString(name);
        return new MessageFormat(sentence, locale).format(plain);
    }
}
