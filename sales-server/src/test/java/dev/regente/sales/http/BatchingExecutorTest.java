package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchingExecutorTest {
    private final List<Runnable> threads = new ArrayList<>();
    private final List<Integer> done = new ArrayList<>();

    @Test
    void oneThreadRunsUpToEightTasks() {
        BatchingExecutor tasks = new BatchingExecutor(threads::add);
        IntStream.range(0, 8).forEach(i -> tasks.execute(() -> done.add(i)));
        assertThat(threads).hasSize(1);
        tasks.execute(() -> done.add(8));
        assertThat(threads).hasSize(2);
        threads.forEach(Runnable::run);
        assertThat(done).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8);
        tasks.execute(() -> done.add(9));
        assertThat(threads).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(classes = {IllegalStateException.class, StackOverflowError.class})
    void failedTaskDoesNotLoseTasksItSubmitted(Class<? extends Throwable> defect) {
        BatchingExecutor tasks = new BatchingExecutor(threads::add);
        tasks.execute(() -> {
            tasks.execute(() -> done.add(2));
            done.add(1);
            throwAny(defect);
        });
        threads.get(0).run();
        assertThat(done).containsExactly(1, 2);
        assertThat(threads).hasSize(1);
        tasks.execute(() -> done.add(3));
        assertThat(threads).as("a thread for what comes later").hasSize(2);
    }

    private static void throwAny(Class<? extends Throwable> defect) {
        if (defect == StackOverflowError.class) {
            throw new StackOverflowError("a defect of a test");
        }
        throw new IllegalStateException("a defect of a test");
    }

    @Test
    void tasksRunInCallingThreadIfPoolRejectsThem() {
        BatchingExecutor tasks = new BatchingExecutor(work -> {
            throw new RejectedExecutionException();
        });
        tasks.execute(() -> done.add(1));
        tasks.execute(() -> done.add(2));
        assertThat(done).containsExactly(1, 2);
    }

    @Test
    void concurrentlySubmittedTasksAreAllRun() throws InterruptedException {
        int callers = 4;
        int each = 20_000;
        CountDownLatch left = new CountDownLatch(callers * each);
        ExecutorService pool = Executors.newFixedThreadPool(3);
        try {
            BatchingExecutor tasks = new BatchingExecutor(pool);
            for (int i = 0; i < callers; i++) {
                new Thread(() -> IntStream.range(0, each).forEach(task -> tasks.execute(left::countDown))).start();
            }
            assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            pool.shutdown();
        }
    }
}
