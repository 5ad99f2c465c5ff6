package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs {@code regente} in the test's process, which saves the start of a JVM where the process is not the subject. */
public final class InProcess {
    private InProcess() {}

    /**
     * Runs a command that ends by itself, checks its exit status, and returns its standard output and error. They also
     * contain what other threads of this process have printed meanwhile.
     */
    public static String run(int status, List<String> arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        PrintStream standardOutput = System.out;
        PrintStream standardError = System.err;
        System.setOut(out);
        System.setErr(out);
        try {
            assertThat(Main.runCommand(arguments.toArray(String[]::new), out, out))
                    .as(() -> String.join(" ", arguments) + ": " + bytes.toString(StandardCharsets.UTF_8))
                    .isEqualTo(status);
        } finally {
            System.setOut(standardOutput);
            System.setErr(standardError);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Like {@link #run(int, List)}. */
    static String run(int status, String... arguments) {
        return run(status, List.of(arguments));
    }
}
