package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class LogQueueTest {
    private final BlockingQueue<String> written = new LinkedBlockingQueue<>();
    private final LogQueue queue = new LogQueue(3, count -> written.add(count + " dropped"));
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    private void add(String... lines) {
        for (String line : lines) {
            queue.add(() -> written.add(line));
        }
    }

    private void assertNext(String... lines) throws InterruptedException {
        for (String line : lines) {
            assertThat(written.take()).isEqualTo(line);
        }
    }

    @Test
    void fullQueueKeepsTheOrderAndCountsTheGap() throws InterruptedException {
        queue.add(unblocked::join);
        add("a", "b", "c", "d", "e");
        unblocked.complete(null);
        assertNext("a", "b", "3 dropped");
        add("f");
        assertNext("f");
    }

    @Test
    void appenderThatThrowsLosesOnlyItsLine() throws InterruptedException {
        queue.add(() -> {
            throw new StackOverflowError();
        });
        add("a");
        assertNext("a");
    }

    /** With a second for each call, this would take hours. */
    @Test
    void flushesOfABlockedLogDoNotAddUp() throws InterruptedException {
        queue.add(unblocked::join);
        add("a");
        for (int i = 0; i < 10_000; i++) {
            queue.flush();
        }
        assertThat(written).isEmpty();
        unblocked.complete(null);
        assertNext("a");
    }

    @Test
    void threadOfANodeFormatsAtTheCallAndOthersLogDirectly() throws InterruptedException {
        Log log = new Log(new Appender(), false);
        log.info("start {}", 1);
        assertThat(written.remove())
                .isEqualTo("INFO start 1 null " + Thread.currentThread().getName());

        StringBuilder changing = new StringBuilder("before");
        LogQueue.SHARED.add(unblocked::join);
        SupervisedThread loop = new SupervisedThread(
                "loop",
                () -> {
                    log.debug("{}", changing);
                    log.warn("{} stays", "{}");
                    log.error("failed: {}", 2, new IllegalStateException());
                    return false;
                },
                e -> {});
        loop.start();
        loop.awaitEnd(0);
        log.alwaysQueued().info("close");
        changing.append(" and after");
        unblocked.complete(null);
        assertNext(
                "DEBUG before null regente-log",
                "WARN {} stays null regente-log",
                "ERROR failed: 2 java.lang.IllegalStateException regente-log",
                "INFO close null regente-log");
    }

    private final class Appender extends TestLogger {
        private static final long serialVersionUID = 1L;

        @Override
        protected void write(Level level, String text, Throwable cause) {
            written.add(level + " " + text + " " + cause + " "
                    + Thread.currentThread().getName());
        }
    }
}
