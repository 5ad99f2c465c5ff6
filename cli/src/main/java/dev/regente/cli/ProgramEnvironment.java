package dev.regente.cli;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Undoes what the launchers have changed in the environment, for the program of {@code regente run}. */
final class ProgramEnvironment {
    /** The shell script's copy of its environment, in Base64, is in variables with this name and a number from 1. */
    private static final String COPY = "REGENTE_ENVIRONMENT_";

    /** The charset with which Java reads and writes variables. */
    private static final Charset CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding"));

    private ProgramEnvironment() {}

    /** Changes the environment of a {@link ProcessBuilder} into the one with which the user started the launcher. */
    static void restore(Map<String, String> environment) {
        environment.remove(WindowsCommandLine.ARGUMENTS);
        environment.remove(WindowsCommandLine.JAVA);
        StringBuilder copy = new StringBuilder();
        for (int part = 1; environment.containsKey(COPY + part); part++) {
            copy.append(environment.get(COPY + part));
        }
        if (copy.isEmpty()) {
            return;
        }
        Map<String, String> original = new HashMap<>();
        for (String entry : new String(Base64.getDecoder().decode(copy.toString()), CHARSET).split("\0")) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                original.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        environment.keySet().retainAll(original.keySet());
        // A variable that is not written again keeps its bytes, even if they are not valid text.
        original.entrySet().removeIf(entry -> entry.getValue().equals(environment.get(entry.getKey())));
        environment.putAll(original);
    }
}
