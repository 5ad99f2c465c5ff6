package dev.regente.election.platform;

import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A thread that waits for sockets, timers and tasks, and handles one event at a time.
 *
 * <p>After a pause of the process, received messages are waiting and timers are overdue. The loop handles the messages
 * first: a timer fires only if the sockets have been polled since it became due. So a node does not suspect peers whose
 * heartbeats have already arrived.
 */
public final class EventLoop implements Timers {
    private static final long MILLI = 1_000_000L;

    /** Handles the events of a channel; attached to its selection key. */
    public interface ChannelHandler {
        /** Called when the channel is ready for I/O. Called on the loop. */
        void onReady(SelectionKey key);
    }

    /** Is notified when the loop fails or ends. Its methods are called on the loop's thread. */
    @FunctionalInterface
    public interface Owner {
        /**
         * Called when an event handler or the selector has thrown, which may have left the loop and its users in an
         * inconsistent state. The loop handles no more events. Memory may be exhausted, so if this method throws, it is
         * called again until it returns.
         */
        void onFailure(Throwable e);

        /**
         * Called when the loop has ended and its sockets are closed. If this method throws, it is called again until it
         * returns.
         */
        default void onEnded() {}
    }

    private final Selector selector;
    private final Owner owner;
    private final SupervisedThread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean wakeupPending = new AtomicBoolean();
    private final TimerQueue timers = new TimerQueue();
    private final ArrayDeque<Runnable> afterEvent = new ArrayDeque<>();
    private volatile boolean stopped;
    /** The failure that another thread has passed to {@link #reportFailure}, or null. */
    private volatile Throwable reported;

    private long now = NanoClock.nanos();
    private final PauseHistory pauses = new PauseHistory();

    /**
     * Creates a loop that has not started.
     *
     * @param name the name of its thread
     */
    public EventLoop(String name, Owner owner) throws IOException {
        this.selector = Selector.open();
        this.owner = owner;
        this.thread = new SupervisedThread(name, this::runIteration, this::fail);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Ends the thread after the present event and drops queued tasks. Thread-safe. */
    public void stop() {
        stopped = true;
        selector.wakeup();
    }

    /**
     * Makes the loop fail with {@code failure}. Call it when another thread that the loop depends on has failed.
     * Thread-safe, and allocates nothing.
     */
    public void reportFailure(Throwable failure) {
        reported = failure;
        selector.wakeup();
    }

    /** Waits for the thread to end. Returns false if it still runs after {@code millis}. Do not call it on the loop. */
    public boolean awaitStop(long millis) throws InterruptedException {
        return thread.awaitEnd(millis);
    }

    /** Returns whether the caller runs on the loop. */
    public boolean isInEventLoop() {
        return thread.isCurrent();
    }

    /** Queues a task for the loop, in the order of the calls. The queue is unbounded. Thread-safe. */
    public void execute(Runnable task) {
        tasks.add(task);
        if (!isInEventLoop() && !wakeupPending.getAndSet(true)) {
            selector.wakeup();
        }
    }

    /** Runs a task at the end of the present event. Call it on the loop only. */
    public void runAfterEvent(Runnable task) {
        afterEvent.add(task);
    }

    /**
     * Returns the monotonic time in nanoseconds, as it was read at the start of the current event or by the last call
     * of {@link #refreshTime}. Call it on the loop only.
     */
    @Override
    public long now() {
        return now;
    }

    /**
     * Updates {@link #now} from the clock. Call it before using {@code now()} as the time at which a message was
     * received, because the process may have been paused since the start of the event. Call it on the loop only.
     */
    public void refreshTime() {
        now = NanoClock.nanos();
    }

    @Override
    public LoopTimer createTimer(Runnable action) {
        return new LoopTimer(timers, this, action);
    }

    /**
     * Returns the loop's selector. A channel that registers with it must pass a {@link ChannelHandler} as the attachment of
     * its key.
     */
    public Selector selector() {
        return selector;
    }

    /**
     * Waits for events, and handles the ready sockets, the queued tasks and the due timers. Returns false once the loop
     * has been stopped.
     */
    private boolean runIteration() throws Throwable {
        if (stopped) {
            close();
            owner.onEnded();
            return false;
        }
        // Clear the interrupt flag, because the selector would never block in an interrupted thread.
        Thread.interrupted();
        // Read the time before polling, because a select that was interrupted by a pause of the process returns without
        // checking the sockets.
        long polledNanos = NanoClock.nanos();
        try {
            select();
        } catch (IOException | ClosedSelectorException e) {
            throw new IllegalStateException("the selector failed: " + e.getMessage(), e);
        }
        runTasks();
        fireTimers(polledNanos);
        if (reported != null) {
            throw reported;
        }
        return true;
    }

    private void fail(Throwable e) {
        stopped = true;
        owner.onFailure(e);
    }

    /** Closes the selector and all its channels. Call it on the loop, or if the loop was never started. */
    public void close() throws IOException {
        if (selector.isOpen()) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            selector.close();
        }
    }

    private void select() throws IOException {
        LoopTimer first = timers.cleanUpAndPeek();
        long left = first == null ? Long.MAX_VALUE : first.dueNanos() - NanoClock.nanos();
        if (left <= 0 || !tasks.isEmpty()) {
            selector.selectNow(this::onReady);
        } else {
            // A timeout of 0 makes the selector wait indefinitely.
            selector.select(this::onReady, first == null ? 0 : (left + MILLI - 1) / MILLI);
        }
        wakeupPending.set(false);
    }

    private void onReady(SelectionKey key) {
        runEvent(() -> ((ChannelHandler) key.attachment()).onReady(key));
    }

    private void runTasks() {
        for (int remaining = tasks.size(); remaining > 0; remaining--) {
            runEvent(tasks.remove());
        }
    }

    private void fireTimers(long polledNanos) {
        for (LoopTimer first = timers.cleanUpAndPeek();
                first != null && first.dueNanos() - polledNanos <= 0;
                first = timers.cleanUpAndPeek()) {
            runEvent(first::fire);
        }
    }

    /** A timer that is long overdue shows that this thread has not run. */
    private void recordPause() {
        LoopTimer first = timers.cleanUpAndPeek();
        if (first != null) {
            pauses.observe(first.dueNanos(), now);
        }
    }

    /** Returns the times in which this thread did not run. */
    public PauseHistory pauses() {
        return pauses;
    }

    private void runEvent(Runnable work) {
        // Clear the interrupt flag that the previous event may have left, because an interrupted thread closes any
        // socket that it reads.
        Thread.interrupted();
        refreshTime();
        recordPause();
        work.run();
        while (!afterEvent.isEmpty()) {
            afterEvent.poll().run();
        }
    }
}
