package dev.regente.election;

import static dev.regente.support.Await.await;
import static dev.regente.support.Concurrently.runOnThreads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of {@code fencing.md} for files on several threads of one leader. */
class FileGuardExampleIT {
    @Test
    void taskAndSingleActionsLoseNoWrite(@TempDir Path directory) throws Exception {
        Path export = Files.createFile(directory.resolve("export"));
        FencingGuard guard = FileGuard.open(directory.resolve("guard"));
        CompletableFuture<Void> taskEnd = new CompletableFuture<>();
        ElectionBuilder builder = SingleNode.builder("files").volatileData().withoutWarmUp();
        builder.whileLeader(lead -> {
            guard.seal(lead.token());
            guard.run(lead.token(), () -> append(export));
            taskEnd.complete(null);
        });
        try (Election election = builder.build().start()) {
            await(election::isLeader);
            runOnThreads(4, thread -> {
                election.tryAsLeader(token -> guard.run(token, () -> append(export)));
                long token = election.lead().orElseThrow().token();
                guard.run(token, () -> append(export));
            });
            await(taskEnd::isDone);
        }
        assertThat(export).hasContent("x".repeat(9));
    }

    private static void append(Path export) throws IOException {
        Files.writeString(export, Files.readString(export) + "x");
    }
}
