package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Checks that failures of background threads reach the uncaught exception handler, and that a periodic task survives an
 * exception.
 */
class DaemonThreadsTest {
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();

    private void run(Thread thread) throws InterruptedException {
        thread.setUncaughtExceptionHandler((any, e) -> uncaught.add(e));
        thread.start();
        thread.join();
    }

    @Test
    void exceptionThatEndsThreadBecomesError() throws Exception {
        IllegalStateException defect = new IllegalStateException("a defect");
        run(DaemonThreads.newDaemon("essential", () -> {
            throw defect;
        }));
        assertThat(uncaught).singleElement().isInstanceOf(Error.class);
        assertThat(uncaught.get(0)).hasMessageContaining("essential").hasCause(defect);
    }

    @Test
    void errorsReachHandlerAndRepetitionGoesOn() throws Exception {
        List<Integer> calls = new ArrayList<>();
        Runnable task = DaemonThreads.withFailureReporting(() -> {
            calls.add(calls.size());
            switch (calls.size()) {
                case 1 -> throw new IllegalStateException("a defect");
                case 2 -> throw new OutOfMemoryError("no memory");
                case 3 -> throw new NoClassDefFoundError("no class");
                default -> {}
            }
        });
        run(new Thread(() -> {
            for (int i = 0; i < 4; i++) {
                task.run();
            }
        }));
        assertThat(calls).hasSize(4);
        assertThat(uncaught).extracting(Throwable::getMessage).containsExactly("no memory", "no class");
    }
}
