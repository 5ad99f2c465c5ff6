package dev.regente.labs.project;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.Resources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a small Maven repository into a student's project, with Regente's jars and the sources of the types that
 * students use. The project then builds on any machine, and editors can show the Javadoc.
 *
 * <p>The jars have a group of their own. Their POMs name no dependencies, and would otherwise take the place of the
 * published ones in the student's local Maven repository.
 */
public final class ProjectLibrary {
    private static final String KERNEL = "dev/regente/election/kernel/";
    private static final String PAPER = "dev/regente/sim/algorithm/paper/";

    /**
     * The types whose sources are included, by library. Other types in these packages are left out because they contain
     * solutions to labs.
     */
    static final Map<String, List<String>> SOURCES = Map.of(
            "election-lib",
            List.of(
                    KERNEL + "Ask",
                    KERNEL + "Event",
                    KERNEL + "Explanation",
                    KERNEL + "Host",
                    KERNEL + "Kernel",
                    KERNEL + "NodeId",
                    KERNEL + "Notice",
                    KERNEL + "Restored",
                    KERNEL + "StateFields",
                    KERNEL + "Value",
                    "dev/regente/election/protocol/ElectionNotice"),
            "simulator-core",
            List.of(PAPER + "AlgorithmKernel", PAPER + "CountedMessage", PAPER + "Sale", PAPER + "Setting"));

    private ProjectLibrary() {}

    /**
     * Writes a Maven repository with the artifacts {@code election-lib} and {@code simulator-core} into the directory
     * {@code repository}.
     */
    public static void write(Path repository, String version) throws IOException {
        write(repository, "election-lib", version, Resources.findCodeLocation(Kernel.class));
        write(repository, "simulator-core", version, Resources.findCodeLocation(Setting.class));
    }

    private static void write(Path repository, String name, String version, Path classes) throws IOException {
        Path directory = Files.createDirectories(
                repository.resolve("dev/regente/labs").resolve(name).resolve(version));
        String file = name + "-" + version;
        Files.writeString(directory.resolve(file + ".pom"), """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>dev.regente.labs</groupId>
                  <artifactId>%s</artifactId>
                  <version>%s</version>
                </project>
                """.formatted(name, version));
        Path jar = directory.resolve(file + ".jar");
        if (Files.isDirectory(classes)) {
            // Regente is running from its build directories, so the jar has to be created here.
            Files.write(jar, createJar(readAllFiles(classes)));
        } else {
            Files.copy(classes, jar);
        }
        Files.write(directory.resolve(file + "-sources.jar"), createJar(readSources(name)));
    }

    private static Map<String, byte[]> readSources(String name) {
        Map<String, byte[]> sources = new TreeMap<>();
        for (String type : SOURCES.get(name)) {
            sources.put(type + ".java", Resources.readBytes(ProjectLibrary.class, "/sources/" + type + ".java"));
        }
        return sources;
    }

    /** Returns the contents of all files below a directory, by their relative paths. */
    public static Map<String, byte[]> readAllFiles(Path directory) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(directory.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
        return files;
    }

    /** Returns the bytes of a jar that contains the given files, whose keys are the paths within the jar. */
    public static byte[] createJar(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
