package dev.regente.sim.replay;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Formats {@code regente} commands that the user can copy from the screen into a shell. A command includes the path of
 * the launcher script, and sets {@code REGENTE_CLASSPATH} to the user's own classes, because that variable may not be
 * set in the user's shell.
 */
public final class ShellCommandFormatter {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[\\w@+:./\\\\~-]+");

    private ShellCommandFormatter() {}

    /**
     * Formats a {@code regente} command with the given arguments, quoted for the shells of this operating system.
     *
     * @param classes the class path of the user's own classes, or an empty string if there are none
     */
    public static String formatRegenteCommand(String classes, String... words) {
        boolean windows = File.separatorChar == '\\';
        return format(
                windows,
                chooseLauncherPath(System.getProperty("regente.launcher"), windows ? ".\\regente" : "./regente"),
                classes,
                words);
    }

    /** Quotes one argument for the shells of this operating system, if it contains special characters. */
    public static String quote(String word) {
        return quote(File.separatorChar == '\\', word);
    }

    /**
     * Returns {@code relativePath} if the launcher is in the working directory or its location is unknown, as in tests.
     * Otherwise returns the launcher's full path.
     */
    private static String chooseLauncherPath(String file, String relativePath) {
        return file == null || Path.of("").toAbsolutePath().equals(Path.of(file).getParent()) ? relativePath : file;
    }

    static String format(boolean windows, String launcher, String classes, String... words) {
        String command = (windows ? quotePathSegments(launcher) : quote(false, launcher)) + " "
                + Arrays.stream(words).map(word -> quote(windows, word)).collect(Collectors.joining(" "));
        if (classes.isEmpty()) {
            return command;
        }
        // On Windows, "cmd /c" is the only form that works in both cmd and PowerShell and sets the variable for just
        // this command.
        return windows
                ? "cmd /c \"set REGENTE_CLASSPATH=" + classes + "&& " + command + "\""
                : "REGENTE_CLASSPATH=" + quote(false, classes) + " " + command;
    }

    /**
     * Quotes only the path segments that need it, because PowerShell treats a line that begins with a quote as a string
     * instead of a command. Both cmd and PowerShell accept quotes inside a path.
     */
    private static String quotePathSegments(String launcher) {
        return Arrays.stream(launcher.split("\\\\"))
                .map(part -> quote(true, part))
                .collect(Collectors.joining("\\"));
    }

    private static String quote(boolean windows, String word) {
        if ((windows ? PLAIN_ON_WINDOWS : PLAIN).matcher(word).matches()) {
            return word;
        }
        return windows ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
    }
}
