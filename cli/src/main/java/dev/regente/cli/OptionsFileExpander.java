package dev.regente.cli;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands options files: replaces each argument {@code @FILE} before {@code --} with the words in that file. An
 * argument that names no readable file is left unchanged, and {@code @@x} becomes {@code @x}. Picocli's own expansion
 * is not used, because it continues after {@code --} and alters values that contain {@code #} or {@code \}.
 */
final class OptionsFileExpander {
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Matches a quoted word, or an option with a quoted value, provided that each backslash inside the quotes is
     * followed by another backslash or by a quote. Such backslashes are treated as escape characters.
     */
    private static final Pattern ESCAPED = compileQuotedPattern("(?:(?!\\2)[^\\\\]|\\\\[\\\\\"'])*+");

    /** Matches a quoted word or value whose backslashes are taken literally, as in a Windows path. */
    private static final Pattern LITERAL = compileQuotedPattern("(?:(?!\\2).)*+");

    private static final Pattern PLAIN = Pattern.compile("\\S+");
    private static final Pattern OPEN_QUOTE = Pattern.compile("(-[^=]*=)?[\"'].*");

    private final List<String> words = new ArrayList<>();
    private boolean optionsEnded;

    private OptionsFileExpander() {}

    private static Pattern compileQuotedPattern(String content) {
        return Pattern.compile("(-[^\\s=]*=|)([\"'])(" + content + ")\\2(?=[\\s#]|$)");
    }

    /**
     * Returns the arguments with all options files expanded.
     *
     * @throws IllegalArgumentException if a file cannot be read, or contains a malformed or ambiguous line
     */
    static String[] expand(String... arguments) {
        OptionsFileExpander files = new OptionsFileExpander();
        for (String argument : arguments) {
            files.addExpanded(argument, new HashSet<>());
        }
        return files.words.toArray(String[]::new);
    }

    private void addExpanded(String word, Set<File> visited) {
        optionsEnded |= word.equals("--");
        if (optionsEnded || !word.startsWith("@") || word.equals("@")) {
            words.add(word);
            return;
        }
        File file = new File(word.substring(1));
        if (word.startsWith("@@")) {
            words.add(word.substring(1));
        } else if (!file.canRead()) {
            words.add(word);
        } else if (visited.add(file.getAbsoluteFile())) {
            List<String> lines = readFileText(file).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                splitIntoWords(lines.get(i), file + ", line " + (i + 1)).forEach(each -> addExpanded(each, visited));
            }
        }
    }

    /**
     * Splits one line of an options file into words. Error messages name only the {@code place} (the file and the line
     * number) and never repeat the line, because it may contain a password.
     */
    private static List<String> splitIntoWords(String line, String place) {
        List<String> found = new ArrayList<>();
        Matcher plain = PLAIN.matcher(line);
        int next = 0;
        while (plain.find(next) && !plain.group().startsWith("#")) {
            Matcher escaped = ESCAPED.matcher(line).region(plain.start(), line.length());
            Matcher literal = LITERAL.matcher(line).region(plain.start(), line.length());
            if (escaped.lookingAt()) {
                found.add(escaped.group(1) + escaped.group(3).replaceAll("\\\\(.)", "$1"));
                next = escaped.end();
            } else if (literal.lookingAt()) {
                found.add(literal.group(1) + literal.group(3));
                next = literal.end();
            } else if (OPEN_QUOTE.matcher(plain.group()).matches()) {
                throw new IllegalArgumentException(
                        place + ": a value begins with a quote and does not end with one; add the closing quote");
            } else if (plain.group().contains("#")) {
                // Reject an unquoted value that contains #. Earlier releases cut such a value off at the #, so silently
                // using the whole value could make an upgraded node use a different, empty data directory.
                throw new IllegalArgumentException(place
                        + ": a value contains #; put the value in quotes, or put a space before the # of a comment");
            } else {
                found.add(plain.group());
                next = plain.end();
            }
        }
        if (found.stream().anyMatch(word -> word.indexOf('\uFFFD') >= 0 || word.indexOf(0) >= 0)) {
            throw new IllegalArgumentException(
                    place + ": this is not UTF-8, but perhaps Windows-1252; save the file as UTF-8");
        }
        return found;
    }

    private static String readFileText(File file) {
        byte[] bytes;
        try (InputStream in = new BufferedInputStream(new FileInputStream(file))) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the options file " + e.getMessage(), e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("the options file " + file + " is larger than 1 MiB");
        }
        // Windows PowerShell writes UTF-16, with a byte order mark. Its bytes never occur in UTF-8.
        boolean isUtf16 = bytes.length > 0 && (bytes[0] & 0xFE) == 0xFE;
        return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replaceAll("(?m)^\uFEFF", "");
    }
}
