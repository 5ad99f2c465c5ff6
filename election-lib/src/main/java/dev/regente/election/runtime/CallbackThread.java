package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.ExitingThreads;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LoopTimer;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.PolledTimers;
import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.platform.Threads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the application's callbacks in order on one thread, so that a slow callback delays other callbacks but never the
 * protocol. If the queue grows too long, the node stops. Callbacks that were {@linkplain #addOptional added as
 * optional} are dropped long before that.
 *
 * <p>One object serves a node across all its restarts. Its thread ends when the node has stopped and the queue is
 * empty, and a new thread is started only after that. A callback that was {@linkplain #prepare prepared} in advance can
 * be queued and called without allocating memory, so it works even after an {@code OutOfMemoryError}. Thread-safe.
 */
public final class CallbackThread {
    private static final Log LOG = Log.of(CallbackThread.class).alwaysQueued();

    /**
     * The queue length above which the node stops. It is high enough for a single failure to queue several callbacks
     * for each election, even if the node has the maximum number of elections ({@code BundleWriter.MAX_ELECTIONS}).
     */
    private static final int MAX_QUEUED = 262_144;

    private static final int MAX_QUEUED_FOR_OPTIONAL = 4_096;
    private static final long LOG_RETRY_NANOS = 100_000_000L;

    /**
     * A queued callback, with its name for the log. Callbacks form a linked list, so that queueing allocates no
     * memory.
     */
    private static final class Callback {
        private final String name;
        private final Runnable work;
        private Callback link;

        Callback(String name, Runnable work) {
            this.name = name;
            this.work = work;
        }
    }

    /**
     * The head of the list of queued callbacks, newest first. The list is unbounded, but the node stops if it grows
     * too long: see {@link #isOverloaded}.
     */
    private final AtomicReference<Callback> newest = new AtomicReference<>();

    private final AtomicInteger queued = new AtomicInteger();
    private final PolledTimers timers = new PolledTimers();
    private volatile NodeId self;
    /** The thread that runs the callbacks; null while there is none. Changed under the monitor. */
    private volatile SupervisedThread thread;
    /** Whether the node may still queue callbacks. Guarded by the monitor. */
    private boolean isNeeded;
    /** The callbacks that were taken from the queue, the oldest first. */
    private Callback next;

    private volatile String running = "a callback";
    private volatile Thread lastCaller;
    private volatile boolean isBusy;
    private volatile long busySinceNanos;
    /** Whether the running callback has been logged as stuck already. */
    private volatile boolean isReported;
    /** An exception of a callback that could not be logged yet for lack of memory; null if there is none. */
    private Throwable unloggedFailure;

    private String unloggedName;

    /** Starts a thread, unless one still runs. */
    public synchronized void start(NodeId node) {
        self = node;
        isNeeded = true;
        if (thread == null) {
            SupervisedThread created =
                    new SupervisedThread("regente-" + node + "-listener", this::runNextCallback, this::rememberFailure);
            created.start();
            thread = created;
        }
    }

    /** Lets the thread end after the queued callbacks. */
    public synchronized void stop() {
        isNeeded = false;
        wake();
    }

    /**
     * Queues a callback that must not be dropped.
     *
     * @param name the name of the callback in the log, such as {@code onElected}
     */
    public void add(String name, Runnable work) {
        add(new Callback(name, work));
    }

    /** Returns a task that queues this callback without allocating memory. Run the task at most once. */
    public Runnable prepare(String name, Runnable work) {
        Callback callback = new Callback(name, work);
        return () -> add(callback);
    }

    private void add(Callback callback) {
        queued.incrementAndGet();
        do {
            callback.link = newest.get();
        } while (!newest.compareAndSet(callback.link, callback));
        wake();
    }

    private void wake() {
        SupervisedThread current = thread;
        if (current != null) {
            current.wake();
        }
    }

    /** Queues a callback, or drops it if many are queued. */
    public void addOptional(String name, Runnable work) {
        if (queued.get() < MAX_QUEUED_FOR_OPTIONAL) {
            add(new Callback(name, work));
        }
    }

    /**
     * Creates a timer that fires on the callback thread when no callback is queued, even if the event loop is blocked.
     * Only callbacks may start and stop it.
     */
    public LoopTimer createTimer(Runnable action) {
        return timers.createTimer(action);
    }

    boolean isOverloaded() {
        return queued.get() > MAX_QUEUED;
    }

    /** Returns whether the caller runs on the callback thread. */
    public synchronized boolean isCurrentThread() {
        return thread != null && thread.isCurrent();
    }

    /**
     * Waits until the callbacks that are queued now have run. If that takes too long, logs the running callback and
     * stops waiting. Does not wait at all if that would be a deadlock: the caller is a callback, or a callback has
     * called {@code System.exit}, which waits for the shutdown hook that closes this node.
     */
    public void awaitQueued() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        synchronized (this) {
            if (thread == null || thread.isCurrent()) {
                return;
            }
            add("the end of the queue", () -> done.complete(null));
        }
        long end = NanoClock.nanos() + TimeUnit.MILLISECONDS.toNanos(Threads.LIMIT_MILLIS);
        while (!Threads.await(done, ExitingThreads.CHECK_MILLIS) && end - NanoClock.nanos() > 0) {
            if (ExitingThreads.find().stream().anyMatch(exiting -> exiting == lastCaller)) {
                return;
            }
        }
        if (!done.isDone()) {
            LOG.error(
                    "{} stopped waiting for the application's callbacks to finish: {}",
                    self,
                    describeRunningCallback(),
                    captureStuckStackTrace());
        }
    }

    /** Returns how long the current callback has been running, in milliseconds; 0 if none is running. */
    public long currentCallbackMillis() {
        return isBusy ? (NanoClock.nanos() - busySinceNanos) / 1_000_000 : 0;
    }

    /** Describes a callback that has run for too long; empty if there is none. */
    public Optional<String> describeIfStuck() {
        return currentCallbackMillis() > Threads.LIMIT_MILLIS
                ? Optional.of(describeRunningCallback())
                : Optional.empty();
    }

    /** Logs a warning if the current callback has run for too long. Each such callback is logged only once. */
    void logIfStuck() {
        if (!isReported && describeIfStuck().isPresent()) {
            isReported = true;
            LOG.warn("{}: a callback is stuck: {}", self, describeRunningCallback(), captureStuckStackTrace());
        }
    }

    String describeRunningCallback() {
        return running + " has not returned for " + currentCallbackMillis() + " ms; " + queued.get()
                + " more callbacks are queued behind it";
    }

    Exception captureStuckStackTrace() {
        Exception where = new Exception("stack trace of the stuck callback");
        where.setStackTrace(stackTrace());
        return where;
    }

    private StackTraceElement[] stackTrace() {
        SupervisedThread current = thread;
        return current == null ? new StackTraceElement[0] : current.stackTrace();
    }

    private boolean runNextCallback() {
        isBusy = false;
        isReported = false;
        if (unloggedFailure != null) {
            logFailure();
        }
        if (Thread.interrupted()) {
            LOG.warn(
                    "{}: {} left its thread interrupted; the interrupt is ignored. A callback should not interrupt the callback thread",
                    self,
                    running);
        }
        Callback callback = pollOldest();
        if (callback != null) {
            running = callback.name;
            busySinceNanos = NanoClock.nanos();
            lastCaller = Thread.currentThread();
            isBusy = true;
            callback.work.run();
            return true;
        }
        synchronized (this) {
            if (queued.get() > 0) {
                return true;
            } else if (!isNeeded) {
                thread = null;
                return false;
            }
        }
        LockSupport.parkNanos(
                this, Math.min(timers.fireNext(), unloggedFailure == null ? Long.MAX_VALUE : LOG_RETRY_NANOS));
        return true;
    }

    /** Removes the oldest callback from the queue. Returns null if there is none. */
    private Callback pollOldest() {
        if (next == null) {
            Callback older = newest.getAndSet(null);
            while (older != null) {
                Callback before = older.link;
                older.link = next;
                next = older;
                older = before;
            }
        }
        Callback oldest = next;
        if (oldest != null) {
            next = oldest.link;
            oldest.link = null;
            queued.decrementAndGet();
        }
        return oldest;
    }

    private void rememberFailure(Throwable e) {
        // Log later: the next callback may be onRevoked, which must not wait until there is enough memory for logging.
        if (unloggedFailure == null) {
            unloggedFailure = e;
            unloggedName = running;
        }
    }

    private void logFailure() {
        Throwable failure = unloggedFailure;
        unloggedFailure = null;
        try {
            SupervisedThread.logSafely(() ->
                    LOG.error("{}: the application's callback {} threw an exception", self, unloggedName, failure));
        } catch (OutOfMemoryError e) {
            // Logging is retried before the next callback, or after a short delay.
            unloggedFailure = failure;
        }
    }
}
