package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;

/** The code blocks of a page of the manual. It remembers which of them a test has asked for. */
final class Page {
    private final Map<String, String> blocks = new LinkedHashMap<>();
    private final Set<String> unused = new LinkedHashSet<>();

    Page(String name) throws IOException {
        String heading = "";
        int number = 0;
        List<String> block = null;
        for (String line : Files.readAllLines(Site.HOME.resolve("docs").resolve(name))) {
            if (line.startsWith("```") && block == null) {
                block = new ArrayList<>();
            } else if (line.startsWith("```")) {
                blocks.put(key(heading, ++number), String.join("\n", block) + "\n");
                block = null;
            } else if (block != null) {
                block.add(line);
            } else if (line.startsWith("#")) {
                heading = line.replaceFirst("#+ ", "");
                number = 0;
            }
        }
        forgetUses();
    }

    private static String key(String heading, int number) {
        return heading + ", block " + number;
    }

    /**
     * Returns a block as a reader would type it.
     *
     * @param number counts the blocks below the heading, from one
     * @param values such as {@code N=2}; each replaces the line that sets this variable
     */
    synchronized String block(String heading, int number, String... values) {
        String key = key(heading, number);
        assertThat(blocks).containsKey(key);
        unused.remove(key);
        String text = blocks.get(key).replace("VERSION", Site.VERSION);
        for (String value : values) {
            String line = "(?m)^" + value.substring(0, value.indexOf('=') + 1) + ".*";
            assertThat(text).as(key).containsPattern(line);
            text = text.replaceFirst(line, Matcher.quoteReplacement(value));
        }
        return text;
    }

    /** Returns the names of the blocks that nobody has asked for. */
    Set<String> unused() {
        return Set.copyOf(unused);
    }

    void forgetUses() {
        unused.addAll(blocks.keySet());
    }
}
