package dev.regente.cli;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.function.Predicate;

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
                while (!hasDisk(data, TermRecord.Disk::admitted)) {
                    WatchKey key = changes.take();
                    key.pollEvents();
                    key.reset();
                }
            }
        }
    }

    /** Returns whether the node with this data directory has stored which disk a peer has. It can vote before that. */
    static boolean knowsDiskOf(Path data, int peer) throws IOException {
        return hasDisk(data, disk -> disk.peers().listNodes().contains(NodeId.of(peer)));
    }

    private static boolean hasDisk(Path data, Predicate<TermRecord.Disk> condition) throws IOException {
        Path file = data.resolve("election-term.record");
        return Files.exists(file)
                && RecordStore.readWithoutLocking(file).stream()
                        .anyMatch(stored ->
                                condition.test(TermRecord.fromValue(stored).disk()));
    }
}
