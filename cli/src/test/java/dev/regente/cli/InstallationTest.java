package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The files with which the sales server is installed as a service. {@code OperationsPageIT} installs and runs it.
 */
class InstallationTest {
    private static final Path LINUX = Checkout.ROOT.resolve("release/archives/src/main/linux");

    @TempDir
    Path directory;

    private final CommandLine server = Main.createCommandLine(new ServerCommand(), "regente server");

    @Test
    void exampleOfOptionsIsAccepted() throws IOException {
        Path example = LINUX.resolve("server.options");
        int options = server.parseArgs(OptionsFileExpander.expand("@" + example))
                .matchedOptions()
                .size();
        assertThat(options).isGreaterThan(10);
        String everything = Files.readString(example).replace("# --", "--");
        Path all = Files.writeString(directory.resolve("all.options"), everything);
        assertThat(server.parseArgs(OptionsFileExpander.expand("@" + all)).matchedOptions())
                .hasSizeGreaterThan(options);
    }

    @Test
    void serviceReadsOptionsFromFileOfPackage() throws IOException {
        assertThat(LINUX.resolve("regente.service"))
                .content()
                .contains(
                        "ExecStart=/usr/bin/regente server @/etc/regente/server.options", "RestartPreventExitStatus=2");
    }

    @Test
    void missingFileOfOptionsIsNamed() {
        StringWriter err = new StringWriter();
        server.setErr(new PrintWriter(err, true));
        Path missing = directory.resolve("none.options");
        assertThat(server.execute("@" + missing)).isEqualTo(2);
        assertThat(err.toString()).contains("the options file " + missing + " does not exist");
    }
}
