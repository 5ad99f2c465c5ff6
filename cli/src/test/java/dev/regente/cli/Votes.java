package dev.regente.cli;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.storage.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/**
 * Two of three new nodes elect a leader. The third gets its vote only when it has heard from both, so a test that kills the first leader
 * before that leaves no majority.
 */
public final class Votes {
    private Votes() {}

    /** Waits until nodes 1 to 3 may vote, whose data directories are {@code prefix} and their number. */
    public static void awaitThree(Path parent, String prefix) throws IOException, InterruptedException {
        for (int id = 1; id <= 3; id++) {
            Path data = Files.createDirectories(parent.resolve(prefix + id));
            try (WatchService changes = data.getFileSystem().newWatchService()) {
                data.register(changes, ENTRY_CREATE, ENTRY_MODIFY);
                while (!mayVote(data.resolve("election-term.record"))) {
                    WatchKey key = changes.take();
                    key.pollEvents();
                    key.reset();
                }
            }
        }
    }

    private static boolean mayVote(Path file) throws IOException {
        return Files.exists(file)
                && RecordStore.readWithoutLocking(file).stream()
                        .anyMatch(stored -> TermRecord.fromValue(stored).disk().admitted());
    }
}
