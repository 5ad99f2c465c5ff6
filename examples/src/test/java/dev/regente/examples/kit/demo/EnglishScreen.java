package dev.regente.examples.kit.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks that a client has shown only words of its English texts, and words that the user typed. */
public final class EnglishScreen {
    private static final Pattern WORD = Pattern.compile("\\p{L}{3,}");

    private EnglishScreen() {}

    /** Fails with the words that come from anywhere else, such as the protocol. Access codes are no words. */
    public static void check(String shown, Class<?> client, String typed) throws IOException {
        String english = typed
                + readValues(client, "messages_en.properties")
                + readValues(client, "phrases_en.txt")
                + readValues(Messages.class, "messages_en.properties");

        assertThat(words(shown.replaceAll("(?<=Code of this appointment: )\\w+", "")))
                .as(shown)
                .isSubsetOf(words(english));
    }

    private static String readValues(Class<?> owner, String name) throws IOException {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^[^=\\n]*=", " ");
        }
    }

    private static List<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
