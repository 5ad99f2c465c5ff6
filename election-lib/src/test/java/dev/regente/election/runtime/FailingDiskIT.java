package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.Address;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.StorageException;
import dev.regente.election.platform.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises of the disk thread and its monitor, against a store that hangs, fails or is deleted. */
class FailingDiskIT {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile Optional<Path> deleted = Optional.empty();
    private EventLoop loop;
    private DiskThread disk;
    private DiskHealthMonitor monitor;

    /** Does what the name of the first record says. */
    private final Store store = new Store() {
        @Override
        public List<Value> takeRestored() {
            return List.of();
        }

        @Override
        public void append(List<Value> records) throws StorageException {
            List<String> names =
                    records.stream().map(each -> ((Value.Rec) each).name()).toList();
            events.add("appends " + names);
            if (names.get(0).contains("hang")) {
                released.join();
            }
            if (names.get(0).contains("fail")) {
                throw new StorageException("the disk is full");
            } else if (names.contains("bug")) {
                throw new IllegalStateException("a bug");
            } else if (names.contains("interrupt")) {
                Thread.currentThread().interrupt();
            } else if (names.contains("error")) {
                throw new OutOfMemoryError("a test");
            }
        }

        @Override
        public void close() {}
    };

    @BeforeEach
    void start() throws IOException {
        loop = new EventLoop("loop", failure -> events.add("the node ends: " + failure.getMessage()));
        disk = new DiskThread("disk", loop, () -> deleted);
        MeshConfig config = new MeshConfig(
                "toys",
                NodeId.of(1),
                new Address("127.0.0.1", 0),
                Map.of(),
                1,
                1,
                Map.of(),
                "",
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.forRoundTrip(2_000_000_000L));
        monitor = new DiskHealthMonitor(config, disk, problems::add);
        loop.start();
        disk.start();
    }

    @AfterEach
    void stop() {
        released.complete(null);
        disk.abandon();
        loop.stop();
    }

    private void write(String name) {
        assertThat(disk.write(store, Value.rec(name), failure -> events.add(name + ": " + failure)))
                .isTrue();
    }

    private void writeAndHang(String name) {
        write(name);
        await(() -> events.contains("appends [" + name + "]"));
    }

    private void awaitWrites() throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        disk.runAfterWrites(() -> done.complete(null));
        done.get();
        await(() -> disk.runningOperation() == 0);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            monitor.checkDisk();
        }
    }

    @Test
    void recordsThatWaitedAreWrittenTogetherBeforeTheThreadEnds() throws Exception {
        writeAndHang("hang");
        write("one");
        write("two");
        disk.stop();
        assertThat(disk.awaitStop(1)).isFalse();

        released.complete(null);

        await(() -> disk.awaitStop(1) && events.size() == 5);
        assertThat(events).contains("appends [one, two]").containsSubsequence("hang: null", "one: null", "two: null");
        assertThat(disk.hasFailed()).isFalse();
    }

    @Test
    void abandonedThreadWritesNothingMore() throws Exception {
        writeAndHang("hang");
        write("one");

        disk.abandon();
        released.complete(null);

        await(() -> disk.awaitStop(1));
        assertThat(events).doesNotContain("appends [one]");
    }

    @Test
    void failedWriteIsReportedWithItsReason() throws Exception {
        write("fail");
        awaitWrites();
        write("bug");
        awaitWrites();
        tick(1);

        assertThat(events).contains("fail: the disk is full", "bug: java.lang.IllegalStateException: a bug");
        assertThat(disk.hasFailed()).isTrue();
        assertThat(problems).as("the kernel knows of the failure").isEmpty();
    }

    @Test
    void errorEndsTheNodeAndNoLaterRecordIsWritten() throws Exception {
        write("error");
        await(() -> events.contains("the node ends: a test"));

        write("one");

        await(() -> disk.awaitStop(1));
        assertThat(events).containsExactly("appends [error]", "the node ends: a test");
    }

    @Test
    void writeToADeletedFileIsNeitherDoneNorFailed() throws Exception {
        writeAndHang("hang");
        deleted = Optional.of(Path.of("term.record"));
        released.complete(null);
        awaitWrites();
        deleted = Optional.empty();

        write("one");
        awaitWrites();

        assertThat(events).containsExactly("appends [hang]");
        assertThat(disk.deletedFile()).contains(Path.of("term.record"));
    }

    @Test
    void deletedFileIsNoticedWithoutAWrite() throws Exception {
        deleted = Optional.of(Path.of("term.record"));

        tick(1);
        await(() -> disk.deletedFile().isPresent());
        tick(2);

        assertThat(problems).singleElement().asString().contains("term.record is gone");
    }

    @Test
    void writeCountsAsHungAfterFourTimeoutsUntilItReturns() throws Exception {
        writeAndHang("hang");

        tick(8);
        assertThat(monitor.currentProblem()).isEmpty();
        tick(1);
        assertThat(monitor.currentProblem().orElseThrow()).contains("more than 8 s");

        released.complete(null);
        awaitWrites();
        tick(1);
        assertThat(problems).hasSize(2).endsWith("");
    }

    @Test
    void writeThatHungAndFailedStaysAProblem() throws Exception {
        writeAndHang("hang-and-fail");
        tick(9);

        released.complete(null);
        awaitWrites();
        tick(2);

        assertThat(monitor.currentProblem().orElseThrow()).contains("hung and then failed");
    }

    @Test
    void durationCountsAsHungFromFourTimeouts() {
        assertThat(monitor.countsAsHung(8_000_000_000L - 1)).isFalse();
        assertThat(monitor.countsAsHung(8_000_000_000L)).isTrue();
    }

    @Test
    void busyDiskWhoseWritesReturnIsNoProblem() throws Exception {
        for (int i = 0; i < 10; i++) {
            write("one");
            tick(1);
            awaitWrites();
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void writeTakesNoLongerThanItsCallerWaited() throws Exception {
        long start = System.nanoTime();
        writeAndHang("hang");
        assertThat(disk.recentWriteNanos(0)).isBetween(0L, System.nanoTime() - start);
        released.complete(null);
        awaitWrites();
        assertThat(disk.recentWriteNanos(Long.MAX_VALUE)).isBetween(0L, System.nanoTime() - start);
    }

    @Test
    void interruptDoesNotEndTheThread() throws Exception {
        write("interrupt");
        awaitWrites();
        write("one");
        awaitWrites();
        assertThat(events).contains("interrupt: null", "one: null");
    }
}
