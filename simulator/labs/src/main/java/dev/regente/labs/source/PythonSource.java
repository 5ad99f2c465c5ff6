package dev.regente.labs.source;

import dev.regente.labs.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A Python source file and its tokens. Comments, docstrings and white space are skipped, but the end of each statement
 * is a token. Tokenizing takes linear time on any input.
 */
public record PythonSource(String name, String text, List<String> tokens) implements SourceFile {
    private static final String END = "\n";

    private static final Set<String> KEPT_NAMES =
            Set.of(("if elif else for while in not and or is return def class True False None isinstance len max min"
                            + " send send_to_others start_timer stop_timer persist choose lead follow")
                    .split(" "));
    /**
     * The first tokens of the statements that the plagiarism check ignores, because adding or removing such statements
     * is a trivial way to disguise a copy.
     */
    private static final Set<String> IGNORED = Set.of("print", "import", "from", "pass", "assert", "@");

    public static PythonSource of(String name, String text) {
        return new PythonSource(name, text, tokenize(text));
    }

    /** Returns the name of the file in which students write the class named {@code kernel}. */
    public static String fileNameOf(String kernel) {
        return kernel.toLowerCase(Locale.ROOT) + ".py";
    }

    /** Returns whether the file defines a class named {@code type}. */
    boolean declaresClass(String type) {
        return java.util.Collections.indexOfSubList(tokens, List.of("class", type)) >= 0;
    }

    /**
     * Returns the tokens in the form in which submissions are compared to detect plagiarism. Identifiers and literals
     * become placeholders. Parameter lists and the statements in {@link #IGNORED} are dropped.
     */
    public List<String> normalizedTokens() {
        List<String> normalized = new ArrayList<>();
        for (int start = 0, end; start < tokens.size(); start = end + 1) {
            end = start + tokens.subList(start, tokens.size()).indexOf(END);
            if (tokens.get(start).equals("def")) {
                normalized.add("def");
            } else if (!IGNORED.contains(tokens.get(start))) {
                for (int i = start; i < end; i++) {
                    if (tokens.get(i).equals("self") && tokens.get(i + 1).equals(".")) {
                        i++;
                    } else {
                        normalized.add(normalizeToken(tokens.get(i)));
                    }
                }
            }
        }
        return normalized;
    }

    private static String normalizeToken(String token) {
        if (isStringLiteral(token) || Character.isDigit(token.charAt(0))) {
            return "0";
        }
        return isNamePart(token.charAt(0)) && !KEPT_NAMES.contains(token) ? "x" : token;
    }

    private static boolean isStringLiteral(String token) {
        return token.charAt(0) == '"' || token.charAt(0) == '\'';
    }

    private static boolean isNamePart(char c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }

    private static List<String> tokenize(String text) {
        List<String> tokens = new ArrayList<>();
        int statement = 0;
        int depth = 0;
        for (int i = 0, end; i < text.length(); i = end) {
            char c = text.charAt(i);
            end = i + 1;
            if (c == '#') {
                while (end < text.length() && !PlainText.isLineEnd(text.charAt(end))) {
                    end++;
                }
            } else if (PlainText.isLineEnd(c) && depth <= 0) {
                statement = endStatement(tokens, statement);
            } else if (!Character.isWhitespace(c)) {
                depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
                end = findEndOfToken(text, i);
                tokens.add(text.substring(i, end));
            }
        }
        endStatement(tokens, statement);
        return tokens;
    }

    /**
     * Ends the statement that begins at the token index {@code start}, or removes it if it is a docstring. Returns the
     * index at which the next statement begins.
     */
    private static int endStatement(List<String> tokens, int start) {
        if (tokens.size() == start + 1 && isStringLiteral(tokens.get(start))) {
            tokens.remove(start);
        } else if (tokens.size() > start) {
            tokens.add(END);
        }
        return tokens.size();
    }

    private static int findEndOfToken(String text, int start) {
        char first = text.charAt(start);
        int end = start + 1;
        if (first != '"' && first != '\'') {
            while (isNamePart(first) && end < text.length() && isNamePart(text.charAt(end))) {
                end++;
            }
            return end;
        }
        String triple = String.valueOf(first).repeat(3);
        String quote = text.startsWith(triple, start) ? triple : String.valueOf(first);
        for (end = start + quote.length(); end < text.length(); end += text.charAt(end) == '\\' ? 2 : 1) {
            if (text.startsWith(quote, end)) {
                return end + quote.length();
            } else if (quote.length() == 1 && PlainText.isLineEnd(text.charAt(end))) {
                return end;
            }
        }
        return text.length();
    }
}
