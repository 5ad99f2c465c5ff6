package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.labs.process.Sandbox;
import dev.regente.support.Programs;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the autograder in a copy of Gradescope's directories, as root, as Gradescope does. */
class GradescopeIT {
    @Test
    void autograderGradesAndKeepsSubmissionsFromTestsAndResults(@TempDir Path directory) throws Exception {
        if (!"root".equals(System.getProperty("user.name")) || !Files.exists(Path.of("/usr/bin/setpriv"))) {
            Programs.skipOrFail("this test needs root on Linux, and apt-get install util-linux");
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path zip = directory.resolve("autograder.zip");
        assertThat(new CommandLine(new LabCommand()).execute("gradescope", "ring", zip.toString(), "--lang", "en"))
                .isZero();
        Path home = directory.resolve("autograder");
        try (FileSystem packed = FileSystems.newFileSystem(zip);
                Stream<Path> all = Files.walk(packed.getPath("/"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path to = home.resolve("source" + file);
                Files.createDirectories(to.getParent());
                Files.copy(file, to);
                if (file.toString().endsWith(".jar")) {
                    try (FileSystem jar = FileSystems.newFileSystem(to)) {
                        assertThat(Files.exists(jar.getPath("labs"))).isFalse();
                    }
                }
            }
        }
        assertThat(home.resolve("source/setup.sh")).exists();
        Files.copy(home.resolve("source/run_autograder"), home.resolve("run_autograder"));
        Files.createDirectory(home.resolve("submission"));

        JsonNode right = grade(home, "Ring.java", Course.solution("ring"));
        assertThat(right.get("score").asInt()).isEqualTo(100);
        assertThat(right.get("tests").findValuesAsText("visibility"))
                .containsExactly("visible", "visible", "visible", "visible", "visible", "hidden");
        JsonNode broken = grade(home, "Ring.java", "class Ring {");
        assertThat(broken.get("score").asInt()).isZero();
        assertThat(broken.get("output").asText()).startsWith("It does not compile");
        assertThat(broken.get("output_format").asText()).isEqualTo("text");
        assertThat(right.get("tests").findValuesAsText("output_format")).containsOnly("text");

        Files.delete(home.resolve("submission/Ring.java"));
        JsonNode python = grade(
                home,
                "ring.py",
                Course.text("/ring/ring.py")
                        + "import logging\nlogging.basicConfig(filename='ring.log')\nlogging.error('loaded')\n");
        assertThat(python.path("score").asInt()).as(python.toString()).isEqualTo(100);

        try (Sandbox sandbox = Sandbox.createAsNobody()) {
            String script =
                    "id -u; cat \"$0/source/lab/two.yaml\" || echo unread; touch \"$0/results/x\" || echo unwritten";
            Process process =
                    new ProcessBuilder(sandbox.wrapCommand(List.of("sh", "-c", script, home.toString()))).start();
            assertThat(process.inputReader().lines()).containsExactly("65534", "unread", "unwritten");
        }
    }

    private static JsonNode grade(Path home, String file, String source) throws Exception {
        Files.writeString(home.resolve("submission").resolve(file), source);
        ProcessBuilder builder =
                new ProcessBuilder("sh", home.resolve("run_autograder").toString());
        // as in Gradescope's image, Python is the system's, which every user may run
        builder.environment().put("PATH", System.getProperty("java.home") + "/bin:/usr/bin:/bin");
        Process process = builder.redirectErrorStream(true).start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as(output.toString()).isZero();
        return new ObjectMapper().readTree(home.resolve("results/results.json").toFile());
    }
}
