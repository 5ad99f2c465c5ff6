package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kernels that exit the program or never return, each in a separate JVM. */
@Tag("slow")
class EarlyExitHookTest {
    @TempDir
    Path folder;

    private Process start(String command, String kernel, String timeLimit) throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("own.yaml"),
                "until: 1s\ncluster: { safety: classic, heartbeat: off, algorithm: 'class:" + kernel + "' }\n");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", // most of the time of such a short program is its start
                "-XX:+UseSerialGC",
                "-Dregente.handler=" + timeLimit,
                "-cp",
                System.getProperty("java.class.path"),
                SimCommand.class.getName(),
                command,
                scenario.toString());
        if (command.equals("sweep")) {
            builder.command().addAll(List.of("--seeds", "0..3", "--quiet", "--out", folder.toString()));
        }
        return builder.redirectErrorStream(true).start();
    }

    @Test
    void kernelThatCallsSystemExitIsReported() throws Exception {
        Process process = start("run", "edu.example.Quits", "5m");
        try (BufferedReader output = process.inputReader()) {
            // the warnings about its byte code come first
            assertThat(output.lines().toList())
                    .last()
                    .asString()
                    .startsWith("System.exit was called at edu.example.Quits.begin(Quits.java:")
                    .contains("no result");
        }
        assertThat(process.waitFor()).isEqualTo(70);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep", "explore"})
    void kernelThatNeverReturnsIsReportedWithItsEvent(String command) throws Exception {
        // the limit includes the loading of classes before the loop
        Process process = start(command, "edu.example.NeverDone", "4s");
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.lines().filter(line -> line.startsWith("a kernel")))
                    .singleElement()
                    .asString()
                    .startsWith(
                            "a kernel did not return within 4 s, and there is no result: edu.example.NeverDone on n")
                    .contains(": Started[")
                    .contains("; it is at edu.example.NeverDone.begin(NeverDone.java:");
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).isEqualTo(70);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a process that is ended by another there has no last word")
    void stoppedProgramReportsLineOfRunningKernel() throws Exception {
        Process process = start("run", "edu.example.NeverDone", "0");
        try (BufferedReader output = process.inputReader()) {
            String line = output.readLine();
            while (line != null && line.startsWith("warning: ")) { // about its byte code
                line = output.readLine();
            }
            assertThat(line).isEqualTo("in the loop");
            // not Process.destroy(): that would close the output before it is read
            assertThat(process.toHandle().destroy()).isTrue();
            assertThat(output.lines().toList())
                    .singleElement()
                    .asString()
                    .startsWith("stopped while a kernel was at edu.example.NeverDone.begin(NeverDone.java:");
        } finally {
            process.destroyForcibly(); // it would outlive a failed test
        }
        assertThat(process.waitFor()).isNotZero();
    }
}
