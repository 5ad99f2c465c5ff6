package dev.regente.election.runtime;

import dev.regente.election.kernel.Value;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.StorageException;
import dev.regente.election.platform.Store;
import dev.regente.election.platform.SupervisedThread;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes records (the values that a node's protocols save, such as votes) to their stores on disk, on a dedicated
 * thread. Records that were queued while the disk was busy are written as one batch, with one fsync for each file.
 * Never interrupt the thread, because that would close its file channels. An unexpected error, such as an {@code
 * OutOfMemoryError}, is reported to the event loop and ends the node, because it is then unknown which records were
 * written.
 *
 * <p>The operating system accepts writes to a deleted file, but the data is lost at the next start. So once a file is
 * gone, writes are not reported as done. They are not reported as failed either, because a process supervisor would
 * then restart the node with an empty data directory.
 */
final class DiskThread {
    private static final Log LOG = Log.of(DiskThread.class);

    /** With more queued writes than this, the disk counts as broken. */
    private static final int MAX_QUEUED = 1_000_000;

    private static final Write END = new Write(null, null, failure -> {});

    /** Has no result to report, so it does not wake the event loop of an idle node. */
    private static final Write FILE_CHECK = new Write(null, null, failure -> {});

    /**
     * A record to write, and the callback for the result. An entry whose store is null writes nothing; it only has
     * {@code onDone} called after all earlier writes.
     */
    private record Write(Store store, Value record, Consumer<String> onDone) {}

    private final LinkedBlockingQueue<Write> queue = new LinkedBlockingQueue<>();
    private final EventLoop loop;
    private final SupervisedThread thread;
    private final List<Write> batch = new ArrayList<>();
    private volatile boolean abandoned;

    /**
     * The timing of writes: whether one is running, when it began (or when the last one ended), and how long the last
     * one took.
     */
    private record Timing(boolean isWriting, long sinceNanos, long lastNanos) {}

    private volatile Timing timing = new Timing(false, 0, 0);

    private final Supplier<Optional<Path>> findDeletedFile;
    private volatile Optional<Path> deletedFile = Optional.empty();
    private volatile boolean hasFailed;
    private volatile long runningOperation;
    private long operations;

    /**
     * Creates the thread without starting it.
     *
     * @param findDeletedFile returns a file of the data directory that was deleted or replaced, or empty if there is
     *     none
     */
    DiskThread(String name, EventLoop loop, Supplier<Optional<Path>> findDeletedFile) {
        this.findDeletedFile = findDeletedFile;
        this.loop = loop;
        this.thread = new SupervisedThread(name, this::writeNextBatch, this::handleFailure);
    }

    void start() {
        thread.start();
    }

    /**
     * Queues a record to be written to the given store, and returns at once.
     *
     * @param onDone called on the event loop, with null when the record is durable, or with the reason why the write
     *     failed
     * @return false if so many writes are queued that the disk counts as broken
     */
    boolean write(Store store, Value record, Consumer<String> onDone) {
        queue.add(new Write(store, record, onDone));
        return queue.size() <= MAX_QUEUED;
    }

    /** Runs a task on the event loop after all writes that were queued earlier have finished. */
    void runAfterWrites(Runnable work) {
        queue.add(new Write(null, null, failure -> work.run()));
    }

    /** Schedules a check for deleted files, so that they are noticed even if nothing is written. */
    void scheduleFileCheck() {
        queue.add(FILE_CHECK);
    }

    /** Returns the file that was found to be deleted, or empty if no file is missing. */
    Optional<Path> deletedFile() {
        return deletedFile;
    }

    /** Returns whether any write has failed. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the sequence number of the write or file check that is in progress; 0 if the thread is idle. */
    long runningOperation() {
        return runningOperation;
    }

    /**
     * Returns how long the last write took, or how long the current write has been running if that is longer. Returns
     * 0 if there was no write in the last {@code withinNanos}.
     */
    long recentWriteNanos(long withinNanos) {
        Timing seen = timing;
        long elapsed = NanoClock.nanos() - seen.sinceNanos();
        if (seen.isWriting()) {
            return Math.max(elapsed, seen.lastNanos());
        }
        return elapsed < withinNanos ? seen.lastNanos() : 0;
    }

    /** Ends the thread after all queued writes. */
    void stop() {
        queue.add(END);
    }

    /** Ends the thread after the present write, and drops the queued ones. May be called more than once. */
    void abandon() {
        abandoned = true;
        stop();
    }

    /** Waits for the thread to end. Returns false if it still runs after {@code millis}. */
    boolean awaitStop(long millis) throws InterruptedException {
        return thread.awaitEnd(millis);
    }

    /** Waits for queued writes and performs them as one batch. Returns false when the thread should end. */
    private boolean writeNextBatch() throws InterruptedException {
        batch.clear();
        batch.add(queue.take());
        queue.drainTo(batch);
        if (!abandoned) {
            writeBatch();
        }
        return !abandoned && !batch.contains(END);
    }

    private void handleFailure(Throwable e) {
        if (e instanceof InterruptedException) {
            LOG.warn("the disk thread was interrupted; it ignores the interrupt. Do not interrupt Regente's threads");
            return;
        }
        loop.reportFailure(e);
        // Some records may have been lost, so this thread must not write any later ones.
        abandoned = true;
    }

    private void writeBatch() {
        Map<Store, List<Write>> byFile = new LinkedHashMap<>();
        List<Write> withoutStore = new ArrayList<>();
        for (Write write : batch) {
            if (write.store() == null) {
                withoutStore.add(write);
            } else {
                byFile.computeIfAbsent(write.store().fileStore(), any -> new ArrayList<>())
                        .add(write);
            }
        }
        byFile.forEach(this::writeFile);
        if (!withoutStore.isEmpty()) {
            runningOperation = ++operations;
            deletedFile = deletedFile.or(findDeletedFile);
            withoutStore.removeIf(FILE_CHECK::equals);
            if (!withoutStore.isEmpty()) {
                reportResult(withoutStore, null);
            }
        }
        runningOperation = 0;
    }

    private void writeFile(Store file, List<Write> writes) {
        if (deletedFile.isPresent()) {
            return;
        }
        runningOperation = ++operations;
        long start = NanoClock.nanos();
        timing = new Timing(true, start, timing.lastNanos());
        String failure = append(file, writes);
        long end = NanoClock.nanos();
        timing = new Timing(false, end, end - start);
        deletedFile = findDeletedFile.get();
        if (deletedFile.isEmpty()) {
            if (failure != null) {
                hasFailed = true;
            }
            reportResult(writes, failure);
        }
    }

    /**
     * Appends the records to the file with one fsync. Returns null on success, and otherwise the reason why the records
     * may not be on disk.
     */
    private static String append(Store file, List<Write> writes) {
        try {
            file.append(writes.stream()
                    .map(write -> write.store().toFileEntry(write.record()))
                    .toList());
            return null;
        } catch (StorageException e) {
            LOG.error("{}", e.getMessage());
            return e.getMessage();
        } catch (RuntimeException e) {
            LOG.error("writing to the data directory failed with an unexpected exception", e);
            return e.toString();
        }
    }

    private void reportResult(List<Write> writes, String failure) {
        loop.execute(() -> writes.forEach(write -> write.onDone().accept(failure)));
    }
}
