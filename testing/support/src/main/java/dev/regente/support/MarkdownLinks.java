package dev.regente.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Follows the relative links of a Markdown page. */
public final class MarkdownLinks {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)(?:\\s+\"[^\"]*\")?\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\n]*`");

    private MarkdownLinks() {}

    /** Returns the targets of the page's relative links and images. */
    public static List<String> targets(Path page) throws IOException {
        return LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(target -> !target.matches("[a-z]+:.*"))
                .toList();
    }

    /** Describes each link whose file or anchor does not exist. */
    public static List<String> findDead(Path page) throws IOException {
        List<String> dead = new ArrayList<>();
        for (String target : targets(page)) {
            int hash = target.indexOf('#');
            String file = hash < 0 ? target : target.substring(0, hash);
            Path destination = file.isEmpty() ? page : page.resolveSibling(file).normalize();
            if (!Files.exists(destination)) {
                dead.add(page + " -> " + target);
            } else if (hash >= 0 && !anchors(destination).contains(target.substring(hash + 1))) {
                dead.add(page + " -> " + target + " (no such heading)");
            }
        }
        return dead;
    }

    /** The anchors that the usual Markdown renderers give to headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+\\s*", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
