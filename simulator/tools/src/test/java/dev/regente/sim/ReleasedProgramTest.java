package dev.regente.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles and runs a program that was written for release 0.5.0, with the names that 0.6.0 changed. The expected
 * summary is the one that the program wrote with 0.5.0.
 */
@Tag("slow")
class ReleasedProgramTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/0.5");

    @Test
    void studyCompilesAndWritesTheSameSummary(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none",
            "-cp",
            System.getProperty("java.class.path"),
            "-d",
            folder.toString(),
            RELEASED.resolve("Study.java").toString()
        };
        int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);
        assertThat(status).as(messages.toString(Charset.defaultCharset())).isZero();

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Study").getMethod("main", String[].class).invoke(null, (Object)
                    new String[] {folder.toString()});
        }
        assertThat(folder.resolve("study.txt")).hasSameTextualContentAs(RELEASED.resolve("study.txt"));
    }
}
