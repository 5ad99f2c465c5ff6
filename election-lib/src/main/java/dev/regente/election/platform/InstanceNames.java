package dev.regente.election.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.regente.election.protocol.TerminalText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds, checks and encodes the names by which people know the nodes. An empty name is an unknown one. */
public final class InstanceNames {
    /** The longest name in UTF-8, which is also the longest host name of Linux. */
    private static final int MAX_BYTES = 64;

    /** The word of a profile has no equals sign, which would make it a label of the advertised service. */
    private static final String PROFILE_WORD = " name:";

    private static final Pattern IN_PROFILE = Pattern.compile(PROFILE_WORD + "([^ =]*)(?: |$)");

    /** Looks the name up at its first use. */
    private static final class Host {
        static final String NAME = findHostName(System.getenv());
    }

    private InstanceNames() {}

    /** Returns the name of this pod or host. */
    public static String ofHost() {
        return Host.NAME;
    }

    static String findHostName(Map<String, String> environment) {
        String name = clean(environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", "")));
        try {
            // The JDK also resolves the name, which can take seconds, or fail.
            Path ofLinux = Path.of("/proc/sys/kernel/hostname");
            name = !name.isEmpty()
                    ? name
                    : clean(
                            Files.isReadable(ofLinux)
                                    ? Files.readAllLines(ofLinux).get(0)
                                    : InetAddress.getLocalHost().getHostName());
        } catch (IOException e) {
            name = "";
        }
        return name.isEmpty() ? "unknown-host" : name;
    }

    /** Returns a name that the application has chosen, without outer spaces. Throws if it is not a valid one. */
    public static String check(String name) {
        String stripped = name.strip();
        if (stripped.isEmpty() || !clean(stripped).equals(stripped)) {
            throw new IllegalArgumentException("the instance name '" + clean(name) + "' must have 1 to " + MAX_BYTES
                    + " bytes in UTF-8, and no control character; it has " + stripped.getBytes(UTF_8).length);
        }
        return stripped;
    }

    /** Makes a name from elsewhere short and safe to print. */
    public static String clean(String name) {
        String text = TerminalText.replaceUnsafe(name.substring(0, Math.min(name.length(), 4 * MAX_BYTES)), " ")
                .strip();
        while (text.getBytes(UTF_8).length > MAX_BYTES) {
            text = dropLastCharacter(text);
        }
        return text;
    }

    private static String dropLastCharacter(String text) {
        return text.substring(0, text.offsetByCodePoints(text.length(), -1));
    }

    /** Returns a name as one word of ASCII, with at most 192 characters. A host name stays as it is. */
    public static String encode(String name) {
        return URLEncoder.encode(name, UTF_8);
    }

    /** Reverses {@link #encode}. A malformed word gives an empty name. */
    public static String decode(String word) {
        try {
            return clean(URLDecoder.decode(word, UTF_8));
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Appends as much of a name to a profile in ASCII as fits into {@code maxLength}. */
    public static String addToProfile(String profile, String name, int maxLength) {
        String text = name;
        while (!text.isEmpty() && (profile + PROFILE_WORD + encode(text)).length() > maxLength) {
            text = dropLastCharacter(text);
        }
        return text.isEmpty() ? profile : profile + PROFILE_WORD + encode(text);
    }

    /** Returns the name in a profile; empty if it has none. */
    public static String findInProfile(String profile) {
        Matcher word = IN_PROFILE.matcher(profile);
        return word.find() ? decode(word.group(1)) : "";
    }

    /** Returns what follows a node's number in a message: a space and its name in brackets, or nothing. */
    public static String formatSuffix(String name) {
        return name.isEmpty() ? "" : " [" + name + "]";
    }
}
