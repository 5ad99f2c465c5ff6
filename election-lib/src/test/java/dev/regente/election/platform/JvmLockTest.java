package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class JvmLockTest {
    private static final Path FILE = Path.of("/var/lib/orders/guard of JvmLockTest");

    private static final long FIVE_MINUTES = 300_000;

    private final JvmLock lock = JvmLock.of(FILE);

    /** Starts a thread for the task, and returns when it waits for the lock. */
    private static Thread startWaiting(FutureTask<?> task) {
        Thread thread = new Thread(task);
        thread.start();
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            Thread.onSpinWait();
        }
        return thread;
    }

    private static FutureTask<Boolean> lockTask(JvmLock lock) {
        return new FutureTask<>(() -> {
            boolean mine = lock.tryLock(FIVE_MINUTES) && lock.isHeldByCurrentThread();
            lock.unlock();
            return mine;
        });
    }

    private static long remainingProperties() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.endsWith(FILE.toString()))
                .count();
    }

    @Test
    void waitingThreadGetsLockBeforeLaterCaller() throws Exception {
        assertThat(lock.tryLock()).isTrue();
        FutureTask<Boolean> next = lockTask(JvmLock.of(FILE));
        Thread thread = startWaiting(next);
        synchronized (lock.monitor()) {
            lock.unlock();
            assertThat(lock.tryLock())
                    .as("it is kept for the thread that waits")
                    .isFalse();
        }
        assertThat(next.get()).isTrue();
        thread.join();
        assertThat(remainingProperties()).isZero();
    }

    @Test
    void interruptedThreadStopsWaitingAndLeavesNoProperty() throws Exception {
        assertThat(lock.tryLock()).isTrue();
        FutureTask<Boolean> next = lockTask(JvmLock.of(FILE));
        startWaiting(next).interrupt();
        assertThatThrownBy(next::get)
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        lock.unlock();
        assertThat(remainingProperties()).isZero();
    }

    @Test
    void waitEndsAtItsLimitAndLeavesLockToOwner() throws Exception {
        assertThat(lock.tryLock()).isTrue();
        FutureTask<Boolean> next = new FutureTask<>(() -> JvmLock.of(FILE).tryLock(1));
        new Thread(next).start();
        assertThat(next.get()).isFalse();
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        lock.unlock();
        assertThat(remainingProperties()).isZero();
    }

    @Test
    void valueOfOwnerIsRemovedWithLock() {
        assertThat(lock.publishedValue()).isNegative();
        assertThat(lock.tryLock()).isTrue();
        lock.publishValue(7);
        assertThat(JvmLock.of(FILE).publishedValue()).isEqualTo(7);
        lock.unlock();
        assertThat(lock.publishedValue()).isNegative();
    }
}
