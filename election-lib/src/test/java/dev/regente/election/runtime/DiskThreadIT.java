package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.Store;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskThreadIT {
    private static final long HELD_NANOS = 20_000_000L;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Store slow = new Store() {
        @Override
        public List<Value> takeRestored() {
            return List.of();
        }

        @Override
        public void append(List<Value> records) {
            released.join();
        }

        @Override
        public void close() {}
    };

    @Test
    void writeIsTimedWhileItRunsAndUntilItIsOld() throws Exception {
        EventLoop loop = new EventLoop("loop", failure -> {});
        DiskThread disk = new DiskThread("disk", loop, Optional::empty);
        loop.start();
        disk.start();
        try {
            assertThat(disk.recentWriteNanos(Long.MAX_VALUE)).isZero();
            CompletableFuture<Void> done = new CompletableFuture<>();
            disk.write(slow, Value.rec("any"), failure -> done.complete(null));
            await(() -> disk.recentWriteNanos(0) >= HELD_NANOS);
            released.complete(null);
            await(done::isDone);
            assertThat(disk.recentWriteNanos(Long.MAX_VALUE)).isGreaterThanOrEqualTo(HELD_NANOS);
            assertThat(disk.recentWriteNanos(0)).isZero();
        } finally {
            released.complete(null);
            disk.stop();
            loop.stop();
        }
    }
}
