package dev.regente.labs.source;

import dev.regente.labs.text.PlainText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A Java source file and its tokens. Comments and white space are skipped. Tokenizing takes linear time on any input,
 * so that a submission cannot stall the grader.
 *
 * @param name the file's path in the submission
 * @param packageName the name of the declared package, or an empty string for the default package
 * @param types the names of the top-level types
 * @param nested the names of all types that the file declares, including nested types
 * @param tokens the identifiers, keywords, literals and symbols, in order
 */
public record JavaSource(
        String name, String text, String packageName, List<String> types, Set<String> nested, List<String> tokens)
        implements SourceFile {

    /** Shared strings for the one-character ASCII tokens, of which a file may contain a million. */
    private static final String[] ASCII_TOKENS =
            IntStream.range(0, 128).mapToObj(Character::toString).toArray(String[]::new);

    public static JavaSource of(String name, String text) {
        List<String> tokens = tokenize(text);
        StringBuilder packageName = new StringBuilder();
        List<String> types = new ArrayList<>();
        Set<String> nested = new LinkedHashSet<>();
        int depth = 0;
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            switch (token) {
                case "{", "(" -> depth++;
                case "}", ")" -> depth--;
                case "package" -> {
                    for (int j = i + 1; depth == 0 && packageName.isEmpty() && j < tokens.size(); j++) {
                        if (tokens.get(j).equals(";")) {
                            packageName.append(String.join("", tokens.subList(i + 1, j)));
                        } else if (!isIdentifierOrKeyword(tokens.get(j))
                                && !tokens.get(j).equals(".")) {
                            break;
                        }
                    }
                }
                case "class", "interface", "enum", "record" -> {
                    if (i + 1 < tokens.size()
                            && isIdentifierOrKeyword(tokens.get(i + 1))
                            && startsDeclaration(tokens, i)) {
                        nested.add(tokens.get(i + 1));
                        if (depth == 0) {
                            types.add(tokens.get(i + 1));
                        }
                    }
                }
                default -> {}
            }
        }
        return new JavaSource(name, text, packageName.toString(), List.copyOf(types), nested, tokens);
    }

    /**
     * Returns whether the word at index {@code i} ({@code class}, {@code interface}, {@code enum} or {@code record})
     * starts a type declaration. This is not always so: {@code record} may be the name of a variable, and {@code class}
     * also occurs in {@code Foo.class}.
     */
    private static boolean startsDeclaration(List<String> tokens, int i) {
        boolean member = i > 0 && tokens.get(i - 1).equals(".");
        boolean isRecord = tokens.get(i).equals("record");
        return !member && (!isRecord || (i + 2 < tokens.size() && "(<".contains(tokens.get(i + 2))));
    }

    /** Returns whether a token is an identifier or a keyword. */
    public static boolean isIdentifierOrKeyword(String token) {
        return Character.isJavaIdentifierStart(token.charAt(0));
    }

    /**
     * Returns the file name that Java expects, which is derived from the first top-level type. It may differ from
     * {@link #name}, because learning platforms such as Moodle rename submitted files.
     */
    public String fileName() {
        return (types.isEmpty() ? "package-info" : types.get(0)) + ".java";
    }

    private static List<String> tokenize(String text) {
        List<String> tokens = new ArrayList<>();
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            int end;
            if (Character.isWhitespace(c)) {
                i++;
                continue;
            } else if (text.startsWith("//", i)) {
                while (i < text.length() && !PlainText.isLineEnd(text.charAt(i))) {
                    i++;
                }
                continue;
            } else if (text.startsWith("/*", i)) {
                i = indexAfterMatchOrEnd(text, text.indexOf("*/", i + 2), 2);
                continue;
            } else if (text.startsWith("\"\"\"", i)) {
                end = findEndOfLiteral(text, i + 3, "\"\"\"", false);
            } else if (c == '"' || c == '\'') {
                end = findEndOfLiteral(text, i + 1, String.valueOf(c), true);
            } else if (Character.isJavaIdentifierPart(c)) {
                end = i + 1;
                while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
                    end++;
                }
            } else {
                end = i + 1;
            }
            tokens.add(end == i + 1 && c < ASCII_TOKENS.length ? ASCII_TOKENS[c] : text.substring(i, end));
            i = end;
        }
        return tokens;
    }

    private static int indexAfterMatchOrEnd(String text, int found, int length) {
        return found < 0 ? text.length() : found + length;
    }

    private static int findEndOfLiteral(String text, int from, String quote, boolean oneLine) {
        for (int i = from; i < text.length(); i++) {
            if (text.startsWith(quote, i)) {
                return i + quote.length();
            } else if (text.charAt(i) == '\\') {
                i++;
            } else if (oneLine && PlainText.isLineEnd(text.charAt(i))) {
                return i;
            }
        }
        return text.length();
    }
}
