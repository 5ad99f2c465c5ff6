package dev.regente.election.platform;

import java.nio.file.Path;

/** Quotes the arguments of a command that a message asks an operator to run. */
public final class ShellWords {
    private ShellWords() {}

    /** Returns the absolute path, because the operator may work in another directory. */
    public static String quote(Path file) {
        return quote(file.toAbsolutePath().toString());
    }

    /** Quotes an argument for a shell, unless it is a plain word. */
    public static String quote(String word) {
        if (word.matches("[\\w@+=:,./-]+")) {
            return word;
        }
        // A backslash before any other character stays as it is, as in a path on Windows.
        return '"' + word.replaceAll("([\"$`]|\\\\(?=[\"$`\\\\]|$))", "\\\\$1").replace("!", "\"\\!\"") + '"';
    }
}
