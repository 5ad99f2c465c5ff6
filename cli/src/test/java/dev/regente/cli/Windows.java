package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A new Wine prefix with the Windows builds of a JDK and of Python, which {@code .ci/windows} fetches. */
final class Windows {
    private static final String INSTALLATION = "run .ci/install";

    private final Path prefix;
    private final AtomicInteger scripts = new AtomicInteger();

    /** A running command. Its output has no end of file to wait for, because Wine's services may inherit the pipe. */
    static final class Command {
        private final Process process;
        private final StringBuilder printed = new StringBuilder();

        private Command(Process process) {
            this.process = process;
        }

        /** Returns all that was printed so far, one character for each byte, whatever the code page. */
        String output() {
            try {
                InputStream in = process.getInputStream();
                printed.append(new String(in.readNBytes(in.available()), StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return printed.toString().replace("\r", "");
        }

        /** Ends the input, waits for the end of the command, and returns its output. */
        String finish() throws IOException, InterruptedException {
            process.getOutputStream().close();
            while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
                output(); // or a full pipe would block it
            }
            return output();
        }

        String expect(int status) throws IOException, InterruptedException {
            String output = finish();
            assertThat(process.exitValue()).as("%s", output).isEqualTo(status);
            return output;
        }

        void awaitOutput(String text) {
            await(() -> output().contains(text) || !process.isAlive(), this::output);
            assertThat(output()).contains(text);
        }

        @Override
        public String toString() {
            return output();
        }
    }

    Windows(Path prefix) throws Exception {
        this.prefix = prefix;
        Programs.require("wine", INSTALLATION);
        Path cache = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"));
        Path programs = cache.resolve("regente/windows-25");
        if (!Files.isDirectory(programs)) {
            Programs.skipOrFail("there is no Windows JDK in " + programs + ". To run this test: " + INSTALLATION);
        }
        runQuietly("wineserver", "--persistent=600");
        runQuietly("wine", "winecfg", "-v", "win10");
        Files.createSymbolicLink(drive().resolve("python"), programs);
        Files.createSymbolicLink(drive().resolve("jdk"), programs.resolve("Library/lib/jvm"));
    }

    /** Returns the directory that is {@code C:\}. */
    Path drive() {
        return prefix.resolve("drive_c");
    }

    /** Runs lines as {@code cmd} does when they are typed. */
    Command start(Path directory, String... lines) throws IOException {
        String name = "typed" + scripts.incrementAndGet() + ".cmd";
        Files.writeString(
                drive().resolve(name),
                "@echo off\r\n" + String.join("\r\n", lines).replace("%", "%%") + "\r\n");
        return new Command(configure("wine", "cmd", "/c", "C:\\" + name)
                .directory(directory.toFile())
                .start());
    }

    /** Stops all processes of this prefix, and no others. */
    void shutDown() throws Exception {
        runQuietly("wineserver", "--kill");
        runQuietly("wineserver", "--wait");
        // They lead out of the directory that the test deletes.
        for (String link : List.of("drive_c/python", "drive_c/jdk", "dosdevices/z:")) {
            Files.deleteIfExists(prefix.resolve(link));
        }
    }

    private void runQuietly(String... words) throws Exception {
        configure(words).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }

    private ProcessBuilder configure(String... words) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        List.of("DISPLAY", "JAVA_HOME", "JAVA_TOOL_OPTIONS", "TERM").forEach(environment::remove);
        // Wine 8 cannot tell the JVM its processors, and crashes it when it looks for the loopback address of IPv6.
        // Java 24 lacks stdin.encoding.
        environment.put(
                "_JAVA_OPTIONS",
                "-XX:ActiveProcessorCount=2 -XX:-PrintWarnings -Dstdin.encoding=UTF-8 -Djava.net.preferIPv4Stack=true");
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("WINEPREFIX", prefix.toString());
        environment.put("WINEDEBUG", "-all");
        environment.put("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=");
        environment.put("WINEPATH", "C:\\jdk\\bin;C:\\python;C:\\python\\Library\\bin;C:\\tools");
        return builder;
    }
}
