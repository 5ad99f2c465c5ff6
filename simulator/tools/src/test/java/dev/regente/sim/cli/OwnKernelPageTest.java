package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/simulator/own-kernel.md: saves its files, compiles the class and runs the scenario. */
@Tag("slow")
class OwnKernelPageTest extends CommandTest {
    private static final Path PAGE =
            Path.of(System.getProperty("regente.home", "../..")).resolve("docs/simulator/own-kernel.md");

    @TempDir
    Path folder;

    /** Saves the file of a page that has its name in the first line. */
    private Path save(String page, String name) throws IOException {
        Matcher block = Pattern.compile("```[a-z]+\n(//|#) " + Pattern.quote(name) + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page);
        assertThat(block.find()).as(name).isTrue();
        return Files.writeString(folder.resolve(name), block.group(2));
    }

    @Test
    void exampleOfThePageRuns() throws IOException {
        String page = Files.readString(PAGE);
        Path source = save(page, "LoudestFirst.java");
        String scenario = save(page, "loudest.yaml").toString();
        Path classes = Files.createDirectory(folder.resolve("classes"));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-Werror", "-d", classes.toString(), source.toString()))
                .isZero();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader own = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            thread.setContextClassLoader(own);
            assertThat(sim("run", scenario)).as(err.toString()).isZero();
            assertThat(err.toString())
                    .as("warnings of code that differs from run to run")
                    .isEqualToIgnoringNewLines("not used by this command: sweep");
            String results = folder.resolve("results").toString();
            assertThat(sim("sweep", scenario, "--out", results)).isEqualTo(1);
        } finally {
            thread.setContextClassLoader(before);
        }
        assertThat(page.lines().filter(line -> line.startsWith("  cluster.settings.times=")))
                .hasSize(3)
                .allSatisfy(line -> assertThat(out.toString()).contains(line));
    }
}
