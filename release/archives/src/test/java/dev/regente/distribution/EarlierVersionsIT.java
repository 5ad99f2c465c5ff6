package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code mvn install} writes for the names of earlier versions. */
@DisabledOnOs(OS.WINDOWS)
class EarlierVersionsIT {
    @TempDir
    Path repository;

    private Path file(String artifact, String ending) throws Exception {
        Path directory = Files.createDirectories(repository.resolve("dev/regente/" + artifact + "/0.4.0"));
        return directory.resolve(artifact + "-0.4.0." + ending);
    }

    @Test
    void earlierReleaseLeadsToThisVersionUnlessItIsInstalled() throws Exception {
        Files.writeString(file("election-lib", "jar"), "the release");
        Files.writeString(file("election-lib", "pom"), "the release");
        Files.writeString(file("regente-bom", "pom"), "the release");
        Files.writeString(file("test-kit", "pom"), "<relocation> to an older build");

        Path log = repository.resolve("log");
        String maven = Programs.require("mvn", "apt-get install maven").toString();
        Process build = new ProcessBuilder(
                        maven, "-B", "-N", "antrun:run@earlier-versions", "-Drepository=" + repository)
                .directory(Site.HOME.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(build.waitFor()).as(Files.readString(log)).isZero();

        List<String> published = Pattern.compile("<artifactId>(.*)<")
                .matcher(Files.readString(Site.HOME.resolve("release/bom/pom.xml")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(published).contains("election-kubernetes", "test-kit");
        for (String artifact : published) {
            assertThat(file(artifact, "pom"))
                    .content()
                    .contains(
                            artifact.matches("election-lib|regente-bom")
                                    ? "the release"
                                    : "<relocation><version>" + Site.VERSION + "<");
        }
    }
}
