package dev.regente.bench.sales;

import dev.regente.bench.tool.Timings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;

/** A load generator. It runs concurrent clients that each repeat an operation, and measures throughput and latency. */
final class LoadGenerator {
    /** How long to wait, after the end of a measurement, for each client's last operation to finish. */
    private static final long LAST_OPERATION_MILLIS = 20_000;

    /** A client that runs one operation at each call of {@link #runOperation}. */
    interface Client extends AutoCloseable {
        void runOperation() throws IOException;

        @Override
        default void close() {}
    }

    /** Creates the clients of a run, which are numbered from 0. */
    interface ClientFactory {
        Client create(int number) throws IOException;
    }

    /** The number of operations per second, and how long each took. */
    record Result(double perSecond, Timings times) {
        /** Returns the rate, median and 99th percentile as cells of a Markdown table. */
        String formatCells() {
            return String.format(
                    Locale.ROOT, "%,.0f | %.2f | %.2f", perSecond, times.quantile(0.5), times.quantile(0.99));
        }
    }

    private LoadGenerator() {}

    /**
     * Runs {@code count} clients for {@code warmSeconds} of warm-up, and then measures them for {@code seconds}.
     *
     * @throws IOException if a client fails or does not finish in time
     */
    static Result runAndMeasure(int count, ClientFactory clients, double warmSeconds, double seconds)
            throws IOException, InterruptedException {
        long begin = System.nanoTime() + (long) (warmSeconds * 1e9);
        long end = begin + (long) (seconds * 1e9);
        AtomicReference<IOException> failure = new AtomicReference<>();
        Timings all = new Timings();
        List<Thread> threads = new ArrayList<>();
        List<Client> running = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Client client = clients.create(i);
            running.add(client);
            threads.add(new Thread(
                    () -> {
                        try (client) {
                            Timings own = repeatOperation(client, begin, end);
                            synchronized (all) {
                                all.addAll(own);
                            }
                        } catch (IOException e) {
                            failure.compareAndSet(null, e);
                        }
                    },
                    "client-" + i));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join(Math.max(1, (end - System.nanoTime()) / 1_000_000 + LAST_OPERATION_MILLIS));
        }
        if (threads.stream().anyMatch(Thread::isAlive)) {
            running.forEach(Client::close);
            throw new IOException("an operation was not answered within " + LAST_OPERATION_MILLIS + " ms");
        }
        if (failure.get() != null) {
            throw failure.get();
        }
        if (all.size() == 0) {
            throw new IOException("no operation completed during the measurement; measure for longer");
        }
        return new Result(all.size() / seconds, all);
    }

    private static Timings repeatOperation(Client client, long begin, long end) throws IOException {
        Timings taken = new Timings();
        for (long before = System.nanoTime(); before < end; before = System.nanoTime()) {
            client.runOperation();
            long after = System.nanoTime();
            if (after >= begin && after < end) {
                taken.addNanos(after - before);
            }
        }
        return taken;
    }
}
