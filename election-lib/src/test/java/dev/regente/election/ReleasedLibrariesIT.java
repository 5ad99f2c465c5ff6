package dev.regente.election;

import static dev.regente.support.ReleasedLibraries.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.support.Concurrently;
import dev.regente.support.Programs;
import dev.regente.support.ReleasedLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds releases from a small repository, whose library is one empty class with the name of {@link Election}. */
class ReleasedLibrariesIT {
    @TempDir
    Path directory;

    private Path checkout;
    private Path cache;

    @BeforeEach
    void createRepository() throws Exception {
        Programs.require("git", "apt-get install git");
        checkout = directory.resolve("a checkout");
        cache = directory.resolve("a cache");
        Files.createDirectories(checkout.resolve("release"));
        run(checkout, "git", "init");
    }

    private String release(String declaration) throws Exception {
        Path sources = Files.createDirectories(checkout.resolve("election-lib/src/main/java"));
        Files.writeString(sources.resolve("Election.java"), "package dev.regente.election; " + declaration);
        run(checkout, "git", "add", ".");
        run(
                checkout,
                "git -c user.name=Test -c user.email=test@example.com commit -n --no-gpg-sign -m 1.0.0".split(" "));
        String commit = run(checkout, "git", "rev-parse", "HEAD").strip();
        writeTable(checkout, commit);
        return commit;
    }

    private static void writeTable(Path sources, String commit) throws IOException {
        Files.writeString(
                Files.createDirectories(sources.resolve("release")).resolve("commits.txt"), "1.0.0 " + commit);
    }

    private Class<?> load(Path sources) throws Exception {
        return new ReleasedLibraries(sources, cache).load("1.0.0", Election.class);
    }

    @Test
    void concurrentBuildsLeaveOneResultThatLaterTestsReuse() throws Exception {
        String commit = release("class Election {}");
        Concurrently.runOnThreads(
                3, thread -> assertThat(load(checkout).getDeclaredMethods()).isEmpty());
        assertThat(cache.toFile().list()).containsExactly(commit);

        // The repository lacks this commit, so only the cache can supply it.
        String unknown = "1".repeat(40);
        Files.move(cache.resolve(commit), cache.resolve(unknown));
        writeTable(checkout, unknown);
        assertThat(load(checkout).getDeclaredMethods()).isEmpty();
    }

    @Test
    void failedBuildIsNotCached() throws Exception {
        release("class Election extends Missing {}");
        assertThatThrownBy(() -> load(checkout)).isInstanceOf(IOException.class).hasMessageContaining("Missing");
        assertThat(cache).isEmptyDirectory();
    }

    @Test
    void commitThatAFullCloneLacksIsAFailure() throws Exception {
        release("class Election {}");
        writeTable(checkout, "1".repeat(40));
        assertThatThrownBy(() -> load(checkout)).isInstanceOf(IOException.class).hasMessageContaining("git archive");
    }

    @Test
    void zipAndShallowCloneSayWhatTheyLack() throws Exception {
        String commit = release("class Election {}");
        Path zip = checkout.resolve("unpacked in another repository");
        writeTable(zip, commit);
        assertThatThrownBy(() -> load(zip)).hasMessageContaining("Run it in a clone");

        run(directory, "git", "clone", "--depth=1", checkout.toUri().toString(), "shallow");
        writeTable(directory.resolve("shallow"), commit);
        assertThatThrownBy(() -> load(directory.resolve("shallow"))).hasMessageContaining("git fetch --unshallow");
    }
}
