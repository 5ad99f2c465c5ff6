package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.support.MarkdownLinks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a reader of the README needs from the unpacked archive, without a clone. */
@DisabledOnOs(OS.WINDOWS)
class ArchiveIT {
    @TempDir
    static Path temporary;

    private static Path archive;

    @BeforeAll
    static void unpack() throws Exception {
        String name = "regente-" + Site.VERSION;
        Path packed = Site.ARCHIVES.resolve("target").resolve(name + ".tar.gz");
        Site.outside("tar", "xzf", packed.toString(), "-C", temporary.toString());
        archive = temporary.resolve(name);
    }

    /** Returns the text from the first occurrence of {@code start} to the end of that code block. */
    private static String findBlock(String page, String start) {
        assertThat(page).contains(start);
        int begin = page.indexOf(start);
        return page.substring(begin, page.indexOf("```", begin));
    }

    /** Runs a line in a shell, checks its exit status, and returns what it has printed. */
    private static String runInArchive(String line, int status) throws Exception {
        Path output = temporary.resolve("output");
        ProcessBuilder command = new ProcessBuilder("sh", "-c", line)
                .directory(archive.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("LC_ALL", "C");
        command.environment().put("XDG_CACHE_HOME", temporary.resolve("cache").toString());
        // Otherwise the launcher would still be writing its cache while the test deletes the directory.
        command.environment().put("REGENTE_WAIT", "1");
        Process process = command.start();
        try {
            assertThat(process.waitFor(Site.LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(status);
        return Files.readString(output);
    }

    /** The launcher gives these commands fewer jars than the others. */
    @Test
    void eachActionOfANodeFindsItsClasses() throws Exception {
        // Without a cache of classes, which would take longer to make than these commands take.
        String regente = "REGENTE_NO_BUILD=1 ./regente ";
        String peers = " --peers " + FreePorts.peers(1);
        String data = " --data ../node";

        assertThat(runInArchive(regente + "run --id 1" + peers + data + " -- echo working", 0))
                .contains("working");
        assertThat(runInArchive(regente + "node replace --id 1" + peers + data, 2))
                .contains("already holds votes");
        assertThat(runInArchive(regente + "node replace now --id 1" + peers + data, 2))
                .contains("'now'");
        assertThat(runInArchive(regente + "node members" + peers, 1)).contains("regente node");
        assertThat(runInArchive(regente + "node force-alone --yes" + data, 0)).contains("is now the only voter");
    }

    @Test
    void scenarioOfTheReadmeRunsAsPrinted() throws Exception {
        String readme = Files.readString(archive.resolve("README.md"));
        Files.writeString(archive.resolve("split.yaml"), findBlock(readme, "name: the leader is cut off"));
        List<String> session =
                findBlock(readme, "./regente sim run split.yaml").lines().toList();

        assertThat(runInArchive(session.get(0), 0).lines())
                .containsSubsequence(session.stream()
                        .skip(1)
                        .filter(line -> !line.equals("..."))
                        .toList());
    }

    @Test
    void pagesHaveNoDeadLink() throws Exception {
        try (Stream<Path> files = Files.walk(archive)) {
            assertThat(files.filter(file -> file.toString().endsWith(".md")).toList())
                    .contains(archive.resolve("docs/README.md"))
                    .flatMap(MarkdownLinks::findDead)
                    .as("links to what archives.xml does not pack")
                    .isEmpty();
        }
    }

    /** The text of the Apache License is in LICENSE, and the public domain needs none. */
    @Test
    void everyLibraryIsListedAndHasTheTextOfItsLicence() throws Exception {
        Matcher library = Pattern.compile("(.*) \\(([\\w.-]+):(\\S+):(\\S+) - ")
                .matcher(Files.readString(archive.resolve("THIRD-PARTY.txt")));
        String notice = Files.readString(archive.resolve("NOTICE"));
        List<Path> listed = new ArrayList<>();
        while (library.find()) {
            Path file = archive.resolve("lib/" + library.group(3) + "-" + library.group(4) + ".jar");
            listed.add(file);
            if (!library.group(1).matches(".*(Apache|CC0).*") && !notice.contains("(" + library.group(2) + ")")) {
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    assertThat(jar.stream().anyMatch(entry -> entry.getName().contains("LICENSE")))
                            .as("a licence in %s", file)
                            .isTrue();
                }
            }
        }
        try (Stream<Path> jars = Files.list(archive.resolve("lib"))) {
            assertThat(jars.filter(jar -> !jar.toString().matches(".*-" + Site.VERSION + "[.]jar")))
                    .containsExactlyInAnyOrderElementsOf(listed);
        }
    }

    /** The manual leaves details to the Javadoc, which an IDE shows from the sources. */
    @Test
    void everyLibraryInTheRepositoryHasItsSources() throws Exception {
        try (Stream<Path> files = Files.walk(archive.resolve("repository/dev/regente"))) {
            assertThat(files.map(Path::toString).filter(file -> file.endsWith(Site.VERSION + ".jar")))
                    .isNotEmpty()
                    .allSatisfy(library -> {
                        try (ZipFile sources = new ZipFile(library.replaceFirst("[.]jar$", "-sources.jar"))) {
                            assertThat(sources.stream())
                                    .anyMatch(entry -> entry.getName().matches("dev/regente/.*[.]java"));
                        }
                    });
        }
    }

    /** Maven prints a stack trace for each file that it fetches without a checksum. */
    @Test
    void everyArtifactInTheRepositoriesHasItsChecksum() throws Exception {
        for (String repository : List.of("repository", "examples/worker/repository")) {
            List<Path> artifacts;
            try (Stream<Path> files = Files.walk(archive.resolve(repository))) {
                artifacts = files.filter(file -> file.toString().matches(".*[.](jar|pom)"))
                        .toList();
            }
            assertThat(artifacts).anyMatch(file -> file.endsWith("regente-" + Site.VERSION + ".pom"));
            for (Path artifact : artifacts) {
                byte[] digest = MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(artifact));
                assertThat(Path.of(artifact + ".sha1"))
                        .hasContent(HexFormat.of().formatHex(digest));
            }
        }
    }
}
