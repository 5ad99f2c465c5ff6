package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.ProcessCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher of an archive with a real JVM: the user's Java options win, and a program gets the user's variables. */
@EnabledOnOs(OS.LINUX)
class UserEnvironmentIT {
    private static final String LARGE_HEAP_AND_G1 = "-Xms600m -XX:+UseG1GC";

    @TempDir
    static Path archive;

    @BeforeAll
    static void install() throws IOException {
        Files.copy(Checkout.ROOT.resolve("release/archives/src/main/archive/regente"), archive.resolve("regente"));
        Files.copy(
                Checkout.ROOT.resolve("regente"),
                Files.createDirectory(archive.resolve("bin")).resolve("regente"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        Path jar = Files.createDirectory(archive.resolve("lib")).resolve("cli-1.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        Files.writeString(archive.resolve("options"), LARGE_HEAP_AND_G1);
    }

    private static Map<String, String> environmentWith(String name, String value) {
        return new HashMap<>(Map.of(
                "PATH",
                System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "REGENTE_NO_BUILD",
                "1",
                name,
                value));
    }

    private static String run(int status, Map<String, String> environment, List<String> command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(archive.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private static String regente(int status, Map<String, String> environment, String arguments) throws Exception {
        return run(status, environment, List.of(("sh regente " + arguments).split(" ")));
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -Xms3g, InitialHeapSize=3221225472",
        "JAVA_TOOL_OPTIONS, -Xmx64m, MaxHeapSize=67108864",
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, +UseG1GC",
        "JAVA_TOOL_OPTIONS, -Xss2m, ThreadStackSize=2048",
        "JAVA_TOOL_OPTIONS, -XX:TieredStopAtLevel=4, TieredStopAtLevel=4",
        "JAVA_TOOL_OPTIONS, -XX:+UsePerfData, +UsePerfData",
        "JAVA_TOOL_OPTIONS, -Dunrelated=*, +UseSerialGC",
        "JDK_JAVA_OPTIONS, -XX:InitialHeapSize=512m, InitialHeapSize=536870912",
        "JDK_JAVA_OPTIONS, @options, +UseG1GC",
        "_JAVA_OPTIONS, -XX:+UseParallelGC -Xms512m, +UseParallelGC",
        "REGENTE_JAVA_OPTS, -XX:+UseG1GC -Xms512m, +UseG1GC"
    })
    void optionTakesEffectInEachKindOfCommand(String variable, String options, String effect) throws Exception {
        Map<String, String> environment = environmentWith(variable, options);
        environment.put("REGENTE_PRINT", "1");
        for (String command : List.of("run", "sim", "server", "lab")) {
            List<String> java = new ArrayList<>(regente(0, environment, command)
                    .lines()
                    .takeWhile(word -> !word.equals("-cp"))
                    .toList());
            java.addAll(List.of("-XX:+PrintCommandLineFlags", "-version"));
            assertThat(run(0, environment, java).lines().filter(line -> line.startsWith("-XX:")))
                    .as(command)
                    .anyMatch(flags -> flags.contains("-XX:" + effect));
        }
    }

    @Test
    void wrongOptionIsNotReportedAsViolation() throws Exception {
        assertThat(regente(70, environmentWith("JAVA_TOOL_OPTIONS", "-Xmxx"), "sim list"))
                .contains("JAVA_TOOL_OPTIONS", "Java does not start");
    }

    @Test
    void furtherJvmsStartToo() throws Exception {
        Map<String, String> environment = environmentWith("JAVA_TOOL_OPTIONS", LARGE_HEAP_AND_G1);
        regente(0, environment, "sim twin minority-leader");
        run(
                0,
                environment,
                List.of(System.getProperty("java.home") + "/bin/java", "-cp", "lib/*", StartsNodes.class.getName()));
    }

    /** Starts JVMs as the demo and the benchmarks do. */
    static final class StartsNodes {
        public static void main(String[] arguments) throws Exception {
            for (List<String> options : List.of(List.<String>of(), List.of("-Xmx64m"))) {
                ProcessBuilder node = new ProcessBuilder(ProcessCluster.java(options, "-version", List.of()));
                assertThat(node.inheritIO().start().waitFor()).isZero();
            }
        }
    }

    @Test
    void programGetsTheEnvironmentUnchanged() throws Exception {
        Map<String, String> environment = environmentWith("JAVA_TOOL_OPTIONS", LARGE_HEAP_AND_G1);
        environment.putAll(Map.of(
                "spring.profiles.active",
                "a b",
                "my-name",
                "x=y\nz",
                "version",
                "7",
                "home",
                "",
                "LC_ALL",
                "C",
                "LARGE",
                "x".repeat(120_000)));

        regente(0, environment, "run --id 1 --peers 1=127.0.0.1:0 --data data -- cp /proc/self/environ seen");

        Map<String, String> seen = Stream.of(
                        Files.readString(archive.resolve("seen")).split("\0"))
                .map(entry -> entry.split("=", 2))
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));
        assertThat(seen).containsAllEntriesOf(environment);
        seen.keySet().removeAll(environment.keySet());
        assertThat(seen.keySet()).contains("REGENTE_TOKEN").allMatch(name -> name.matches("REGENTE_(?!ENVIRONMENT).*"));
    }
}
