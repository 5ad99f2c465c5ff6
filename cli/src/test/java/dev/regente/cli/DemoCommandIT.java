package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.ProcessCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The command line of the demonstration. Other tests cover the demonstration itself, and {@code .ci/run} runs it on
 * real servers.
 */
class DemoCommandIT {
    @Test
    void serverEndsWithItsParentProcess() throws Exception {
        Process node = new ProcessBuilder(ProcessCluster.java(
                        List.of("-Dregente.endWithParent=true"),
                        Main.class.getName(),
                        List.of("node", "--id", "1", "--peers", "1=127.0.0.1:0", "--volatile")))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(node.inputReader().readLine()).contains("Node 1 has started");
            assertThat(node.isAlive()).isTrue();

            node.getOutputStream().close();

            assertThat(node.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            node.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--nodes, 2, --nodes must be between 3 and 9",
        "--port, 65534, --port must be between 1 and 65533",
        "--seconds, 5, --seconds must be between 10 and 3600",
        "--rate, 0, --rate must be between 1 and 5000",
        "--algorithm, raft, is not an algorithm: use bully or ring",
        "--lang, xx, --lang must be pt or en"
    })
    void invalidCommandLineIsRejectedInOneLine(String option, String value, String message) {
        StringWriter err = new StringWriter();

        int status = Main.createCommandLine(new DemoCommand(), "regente demo")
                .setErr(new PrintWriter(err))
                .execute("--auto", option, value);

        assertThat(status).isEqualTo(2);
        assertThat(err.toString()).contains(message).hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"atm", "mail", "clinic"})
    void errorOfAnExampleNamesTheTypedCommand(String example) {
        PrintStream standardError = System.err;
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        try {
            assertThat(Main.runCommand(new String[] {example, "demo", "--lang", "xx"}, System.out, System.err))
                    .isEqualTo(2);
        } finally {
            System.setErr(standardError);
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("not xx; see regente " + example + " demo --help");
    }
}
