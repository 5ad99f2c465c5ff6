package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTransferTest {
    private static final NodeId SOURCE = NodeId.of(1);
    private static final NodeId OTHER = NodeId.of(3);

    @TempDir
    private Path directory;

    private final BlockingQueue<PeerMessage> sent = new LinkedBlockingQueue<>();
    private final BlockingQueue<Path> completed = new LinkedBlockingQueue<>();

    /** Blocks the thread of the transfer while it sends to {@link #OTHER}. */
    private final CountDownLatch otherAnswers = new CountDownLatch(1);

    private SnapshotTransfer transfer(SalesDatabase database, String name) throws IOException {
        return transfer(database, name, directory.toFile());
    }

    private SnapshotTransfer transfer(SalesDatabase database, String name, File disk) throws IOException {
        return new SnapshotTransfer(
                database,
                Files.createDirectories(directory.resolve(name)),
                new SnapshotSpace(disk),
                name,
                1_000_000,
                () -> 0,
                node -> 0,
                this::send,
                completed::add);
    }

    private void send(NodeId to, PeerMessage message) {
        if (to.equals(OTHER)) {
            try {
                assertEquals(true, otherAnswers.await(5, TimeUnit.MINUTES));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        sent.add(message);
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        return assertInstanceOf(type, sent.poll(5, TimeUnit.MINUTES));
    }

    @Test
    void nodeCanFetchAgainThoughItWasBusyWhenItFinishedASnapshot() throws Exception {
        try (SalesDatabase one = SalesDatabase.open(directory.resolve("one.db"), "n1");
                SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2");
                SnapshotTransfer giver = transfer(one, "n1");
                SnapshotTransfer taker = transfer(two, "n2")) {
            taker.fetchSnapshot(SOURCE, 0);
            giver.onPartRequested(SOURCE, next(PeerMessage.SnapshotPartRequest.class));
            taker.onPartReceived(SOURCE, next(PeerMessage.SnapshotPart.class));
            assertNotNull(completed.poll(5, TimeUnit.MINUTES));

            taker.onPartRequested(OTHER, new PeerMessage.SnapshotPartRequest(0, 0, 0));
            for (int i = 0; i < 200; i++) {
                taker.fetchSnapshot(SOURCE, 0);
            }
            taker.finishDownload();
            otherAnswers.countDown();
            next(PeerMessage.SnapshotPart.class);

            PeerMessage wanted = null;
            for (int i = 0; i < 300 && wanted == null; i++) {
                taker.fetchSnapshot(SOURCE, 0); // as the log does: repeatedly, because a busy transfer drops requests
                wanted = sent.poll(100, TimeUnit.MILLISECONDS);
            }
            assertInstanceOf(PeerMessage.SnapshotPartRequest.class, wanted);
        }
    }

    @Test
    void snapshotIsKeptDuringADownloadAndDeletedWhenThatIsAbandoned() throws Exception {
        try (SalesDatabase one = SalesDatabase.open(directory.resolve("one.db"), "n1");
                SnapshotTransfer giver = transfer(one, "n1")) {
            one.apply(List.of(new SalesDatabase.CommittedEntry(1, 1, Value.of(new byte[0]))));
            AtomicInteger deleted = new AtomicInteger();
            long began = System.nanoTime();
            for (int i = 0; i < 2; i++) {
                giver.deleteUnusedFiles(began + SnapshotTransfer.ABANDONED_NANOS, deleted::incrementAndGet);
                giver.onPartRequested(SOURCE, new PeerMessage.SnapshotPartRequest(0, 0, 0));
                next(PeerMessage.SnapshotPart.class);
            }
            assertThat(deleted).hasValue(0);

            CountDownLatch ended = new CountDownLatch(1);
            giver.deleteUnusedFiles(System.nanoTime() + 10 * SnapshotTransfer.ABANDONED_NANOS, ended::countDown);
            assertThat(ended.await(5, TimeUnit.MINUTES)).isTrue();
            assertThat(directory.resolve("n1")).isEmptyDirectory();
        }
    }

    @Test
    void partialDownloadIsDeletedAfterAMinute() throws Exception {
        try (SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2");
                SnapshotTransfer taker = transfer(two, "n2")) {
            Path partial = directory.resolve("n2/copy-to-take.db");
            long minute = TimeUnit.MINUTES.toNanos(1);
            long began = System.nanoTime();
            taker.fetchSnapshot(SOURCE, 0);
            next(PeerMessage.SnapshotPartRequest.class);
            for (int offset = 0; offset < 2; offset++) {
                taker.deleteUnusedFiles(began + minute, () -> {});
                taker.onPartReceived(SOURCE, new PeerMessage.SnapshotPart(1, offset, 9, Value.of(new byte[1])));
                next(PeerMessage.SnapshotPartRequest.class);
            }
            assertThat(partial).hasSize(2);

            taker.deleteUnusedFiles(System.nanoTime() + minute + 1, () -> {});
            // The transfer works in order, so this answer follows the deletion.
            taker.onPartRequested(SOURCE, new PeerMessage.SnapshotPartRequest(0, 0, 0));
            next(PeerMessage.SnapshotPart.class);
            assertThat(partial).doesNotExist();
        }
    }

    private static File createDisk(long totalBytes, AtomicLong freeBytes) {
        return new File("disk") {
            private static final long serialVersionUID = 1;

            @Override
            public long getTotalSpace() {
                return totalBytes;
            }

            @Override
            public long getUsableSpace() {
                return freeBytes.get();
            }
        };
    }

    @Test
    void senderWithoutSpaceRefusesAndTheReceiverSaysSo() throws Exception {
        AtomicLong free = new AtomicLong(1000);
        try (SalesDatabase one = SalesDatabase.open(directory.resolve("one.db"), "n1");
                SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2");
                SnapshotTransfer giver = transfer(one, "n1", createDisk(1L << 30, free));
                SnapshotTransfer taker = transfer(two, "n2")) {
            one.apply(List.of(new SalesDatabase.CommittedEntry(1, 1, Value.of(new byte[0]))));
            taker.fetchSnapshot(SOURCE, 1);
            PeerMessage.SnapshotPartRequest request = next(PeerMessage.SnapshotPartRequest.class);
            giver.onPartRequested(SOURCE, request);
            PeerMessage.SnapshotRefused refused = next(PeerMessage.SnapshotRefused.class);
            assertThat(directory.resolve("n1")).isEmptyDirectory();
            PeerMessageCodec codec = new PeerMessageCodec();
            assertThat(codec.decode(codec.encode(refused))).isEqualTo(refused);
            taker.onRefused(SOURCE, refused);
            awaitEarlierTasks(taker);
            assertThat(taker.describeMissingSpace().orElseThrow()).contains("of n1 has 1 MB more free space");

            free.addAndGet(refused.missingBytes());
            giver.onPartRequested(SOURCE, request);
            taker.onPartReceived(SOURCE, next(PeerMessage.SnapshotPart.class));
            assertNotNull(completed.poll(5, TimeUnit.MINUTES));
            assertThat(taker.describeMissingSpace()).isEmpty();

            free.set(1000);
            CountDownLatch ended = new CountDownLatch(1);
            giver.deleteUnusedFiles(System.nanoTime(), ended::countDown);
            assertThat(ended.await(5, TimeUnit.MINUTES)).isTrue();
            assertThat(directory.resolve("n1")).as("the log needs the space").isEmptyDirectory();
        }
    }

    private void awaitEarlierTasks(SnapshotTransfer transfer) throws InterruptedException {
        transfer.onPartRequested(SOURCE, new PeerMessage.SnapshotPartRequest(0, 0, 0));
        next(PeerMessage.SnapshotPart.class);
    }

    @Test
    void receiverWithoutSpaceStoresNothingAndContinuesOnceItHasSome() throws Exception {
        AtomicLong free = new AtomicLong(100_000_000);
        try (SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2");
                SnapshotTransfer taker = transfer(two, "n2", createDisk(1L << 30, free))) {
            taker.fetchSnapshot(SOURCE, 1);
            next(PeerMessage.SnapshotPartRequest.class);
            taker.onPartReceived(SOURCE, new PeerMessage.SnapshotPart(1, 0, 200_000_000, Value.of(new byte[1])));
            awaitEarlierTasks(taker);
            assertThat(directory.resolve("n2/copy-to-take.db")).doesNotExist();
            assertThat(taker.describeMissingSpace().orElseThrow()).contains("of n2 has 164 MB more free space");

            taker.fetchSnapshot(NodeId.of(4), 1);
            awaitEarlierTasks(taker);
            free.addAndGet(164_000_000);
            taker.fetchSnapshot(SOURCE, 1);
            next(PeerMessage.SnapshotPartRequest.class);
            assertThat(taker.describeMissingSpace()).isEmpty();
        }
    }

    @Test
    void fileSystemWithoutASizeGetsItsSnapshot() throws Exception {
        File disk = createDisk(0, new AtomicLong());
        try (SalesDatabase one = SalesDatabase.open(directory.resolve("one.db"), "n1");
                SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2");
                SnapshotTransfer giver = transfer(one, "n1", disk);
                SnapshotTransfer taker = transfer(two, "n2", disk)) {
            taker.fetchSnapshot(SOURCE, 0);
            giver.onPartRequested(SOURCE, next(PeerMessage.SnapshotPartRequest.class));
            taker.onPartReceived(SOURCE, next(PeerMessage.SnapshotPart.class));
            assertNotNull(completed.poll(5, TimeUnit.MINUTES));
        }
    }

    @Test
    void restartDeletesTheFilesOfUnfinishedTransfers() throws Exception {
        Path data = Files.createDirectory(directory.resolve("n2"));
        Files.createFile(data.resolve("copy-to-take.db"));
        Files.createFile(data.resolve("copy-to-give.db"));
        try (SalesDatabase two = SalesDatabase.open(directory.resolve("two.db"), "n2")) {
            transfer(two, "n2").close();
        }
        assertThat(data).isEmptyDirectory();
    }
}
