package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.ProcessCluster;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts Java programs with the class path of the tests and with a class data sharing archive, as the {@code regente}
 * script does. The archive saves two fifths of a server's start. It takes as long to make as three such starts, so the
 * quick tests do without it. All JVMs of the tests share it, and the first one makes it again if a class has changed.
 */
public final class SharedClasses {
    private static final Path DIRECTORY = Checkout.ROOT.resolve("cli/target/shared-classes");
    private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");
    private static final List<Path> ENTRIES = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::exists)
            .toList();
    private static final String CLASS_PATH =
            ENTRIES.stream().map(entry -> toJar(entry).toString()).collect(Collectors.joining(File.pathSeparator));

    private static boolean isCurrent;

    private SharedClasses() {}

    /** Returns the JVM options that name the class path and the archive. */
    public static synchronized List<String> options() {
        if (!isCurrent) {
            try {
                update();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            isCurrent = true;
        }
        return List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-cp", CLASS_PATH);
    }

    /** Returns the command line of {@link ProcessCluster#java}, with the archive. */
    public static List<String> java(List<String> options, Class<?> main, List<String> arguments) {
        List<String> all = new ArrayList<>(options());
        all.addAll(options);
        return ProcessCluster.java(all, main.getName(), arguments);
    }

    private static void update() throws IOException, InterruptedException {
        Path stamp = Files.createDirectories(DIRECTORY).resolve("made-from");
        try (FileChannel lock =
                FileChannel.open(DIRECTORY.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            String sources = describeSources();
            if (!Files.exists(stamp) || !Files.readString(stamp).equals(sources)) {
                Files.deleteIfExists(stamp);
                makeArchive();
                Files.writeString(stamp, sources);
            }
        }
    }

    private static String describeSources() throws IOException {
        StringBuilder text = new StringBuilder(System.getProperty("java.home") + " " + Runtime.version());
        for (Path entry : ENTRIES) {
            try (Stream<Path> files = Files.walk(entry)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    text.append('\n').append(file).append(' ').append(Files.getLastModifiedTime(file));
                }
            }
        }
        return text.toString();
    }

    /** Java archives no class from a directory. */
    private static Path toJar(Path entry) {
        return Files.isDirectory(entry) ? DIRECTORY.resolve(ENTRIES.indexOf(entry) + ".jar") : entry;
    }

    private static void makeArchive() throws IOException, InterruptedException {
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        for (Path entry : ENTRIES) {
            if (Files.isDirectory(entry)) {
                assertThat(jar.run(
                                System.out, System.err, "c0Mf", toJar(entry).toString(), "-C", entry.toString(), "."))
                        .isZero();
            }
        }
        Files.deleteIfExists(ARCHIVE);
        List<String> training = ProcessCluster.java(
                List.of("-XX:ArchiveClassesAtExit=" + ARCHIVE, "-cp", CLASS_PATH),
                Main.class.getName(),
                List.of(
                        "train",
                        "full",
                        Files.createTempDirectory(DIRECTORY, "training").toString()));
        // On a busy machine the training stops waiting for its server. The script uses the archive then too.
        Path log = DIRECTORY.resolve("training.log");
        new ProcessBuilder(training)
                .directory(DIRECTORY.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(ARCHIVE).as("see %s", log).exists();
    }
}
