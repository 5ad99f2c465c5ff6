package dev.regente.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits and formats command lines of Windows, where a program gets one text and finds its arguments in it by the rules
 * of Microsoft's C library. Java keeps arguments intact in neither direction: {@code java.exe} replaces patterns such
 * as {@code *.yaml} with the names of files, and {@link ProcessBuilder} does not escape quotation marks.
 */
final class WindowsCommandLine {
    /** The variable in which {@code regente.cmd} passes the arguments of {@code regente run} as they were typed. */
    static final String ARGUMENTS = "REGENTE_TYPED";
    /** The variable in which {@code regente.cmd} keeps its command for Java meanwhile. */
    static final String JAVA = "REGENTE_STARTS";

    private static final Pattern NEEDS_QUOTES = Pattern.compile("^$|[\\s\"*?]");
    private static final Pattern NEEDS_QUOTES_IN_SCRIPT = Pattern.compile("^$|[^\\w.:/\\\\@+-]");
    /** What {@code cmd} interprets even between quotation marks. */
    private static final Pattern NO_TEXT_IN_SCRIPT = Pattern.compile("[\"%\r\n]");

    private WindowsCommandLine() {}

    /** Returns the arguments in a command line. */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean inWord = false;
        boolean quoted = false;
        int backslashes = 0;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (!quoted && (next == ' ' || next == '\t')) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
            } else if (next == '"') {
                // Before a quotation mark, two backslashes stand for one, and a single one escapes the mark.
                word.setLength(word.length() - (backslashes + 1) / 2);
                if (backslashes % 2 == 1) {
                    word.append('"');
                } else if (quoted && line.startsWith("\"", i + 1)) {
                    word.append(line.charAt(++i));
                } else {
                    quoted = !quoted;
                }
                inWord = true;
            } else {
                word.append(next);
                inWord = true;
            }
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        if (inWord) {
            words.add(word.toString());
        }
        return words;
    }

    /**
     * Returns the words for {@link ProcessBuilder}, which leaves a word in quotation marks as it is.
     *
     * @throws IllegalArgumentException if the program is a script of {@code cmd} that cannot receive an argument
     */
    static List<String> format(String program, List<String> arguments) {
        String name = program.toLowerCase(Locale.ROOT);
        if (!name.endsWith(".cmd") && !name.endsWith(".bat")) {
            return Stream.concat(Stream.of(program), arguments.stream().map(WindowsCommandLine::quote))
                    .toList();
        }
        String line = Stream.concat(Stream.of(program), arguments.stream())
                .map(word -> quoteForScript(program, word))
                .collect(Collectors.joining(" ", "\"", "\""));
        return List.of(System.getenv().getOrDefault("ComSpec", "cmd.exe"), "/d", "/v:off", "/s", "/c", line);
    }

    private static String quote(String word) {
        return NEEDS_QUOTES.matcher(word).find()
                ? '"' + word.replaceAll("(\\\\*)\"", "$1$1\\\\\"").replaceFirst("(\\\\+)\\z", "$1$1") + '"'
                : word;
    }

    private static String quoteForScript(String script, String word) {
        boolean needsQuotes = NEEDS_QUOTES_IN_SCRIPT.matcher(word).find();
        // A backslash before the closing mark is text for the script, but an escape for a program that it calls.
        if (NO_TEXT_IN_SCRIPT.matcher(word).find() || (needsQuotes && word.endsWith("\\"))) {
            throw new IllegalArgumentException("the script " + script + " cannot receive the argument " + word
                    + ", because cmd changes quotation marks, percent signs, line breaks and a last backslash: run the"
                    + " program that the script starts, or pass the text in a file or a variable");
        }
        return needsQuotes ? '"' + word + '"' : word;
    }
}
