package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Runs the manual's example of a long job that ends at a shutdown. */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
class LongJobExampleIT {
    /** Has steps without end. */
    static class Index {
        volatile Instant slot;

        boolean hasMore() {
            return true;
        }

        void updateNextBatch() throws InterruptedException {
            slot = CurrentSlot.get().orElseThrow();
            Thread.sleep(10);
        }
    }

    @EnableScheduling
    @Import(Index.class)
    static class Reindexing {
        private final ApplicationContext context;
        private final Index index;
        private volatile boolean closing;

        Reindexing(ApplicationContext context, Index index) {
            this.context = context;
            this.index = index;
        }

        @EventListener
        void onClose(ContextClosedEvent event) {
            closing |= event.getApplicationContext() == context;
        }

        @Scheduled(cron = "${reindex.cron}", zone = "UTC")
        @LeaderOnly(repeatInterrupted = true)
        void reindex() throws InterruptedException {
            while (index.hasMore()) {
                if (closing) {
                    throw new InterruptedException("the application is closing");
                }
                index.updateNextBatch();
            }
        }
    }

    @Test
    void jobEndsAtTheShutdownAndTheNextLeaderRepeatsItsSlot(@TempDir Path slots) {
        try (CapturedLog log = new CapturedLog()) {
            Instant interrupted = runUntilShutdown(slots);
            assertThat(runUntilShutdown(slots)).isEqualTo(interrupted);
            assertThat(log.text()).contains("never finished").doesNotContain("still running");
        }
    }

    private static Instant runUntilShutdown(Path slots) {
        try (var context = TestContext.start(
                FakeElection.leading(),
                Reindexing.class,
                "reindex.cron",
                "* * * * * *",
                "regente.slots",
                slots.toString(),
                "regente.stop-timeout",
                "5m")) {
            Index index = context.getBean(Index.class);
            await(() -> index.slot != null);
            return index.slot;
        }
    }
}
