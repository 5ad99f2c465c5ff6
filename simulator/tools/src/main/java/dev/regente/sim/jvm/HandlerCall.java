package dev.regente.sim.jvm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.core.HandlerObserver;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks the event that one thread is currently passing to a {@linkplain Kernel kernel}. A watchdog thread reads this
 * information to detect an event handler that never returns. Each thread has its own instance. Tracking is cheap: it
 * costs the handling thread two plain writes per event.
 */
public final class HandlerCall implements HandlerObserver {
    /**
     * The callback through which a watchdog learns of the threads to watch. It is called with each thread's {@code
     * HandlerCall} when that instance is created. Child threads inherit the callback.
     */
    private static final InheritableThreadLocal<Consumer<HandlerCall>> WATCHER = new InheritableThreadLocal<>();

    private static final ThreadLocal<HandlerCall> OWN = ThreadLocal.withInitial(HandlerCall::new);

    private volatile Thread thread = Thread.currentThread();
    private final AtomicReference<Supplier<String>> event = new AtomicReference<>();
    private long number;
    private String run = "";

    private HandlerCall() {
        Consumer<HandlerCall> watcher = WATCHER.get();
        if (watcher != null) {
            watcher.accept(this);
        }
    }

    /** Returns the calling thread's instance, and creates it on the first call. */
    public static HandlerCall forCurrentThread() {
        return OWN.get();
    }

    /** Registers a watcher for the calling thread and all threads that it starts from now on. */
    public static void registerWatcher(Consumer<HandlerCall> watcher) {
        WATCHER.set(watcher);
    }

    /** The service provider through which the simulator's engine obtains the calling thread's {@code HandlerCall}. */
    public static final class Observers implements HandlerObserver.Source {
        @Override
        public HandlerObserver of(String run) {
            HandlerCall call = forCurrentThread();
            call.run = run;
            return call;
        }
    }

    /** Notes that the thread starts to handle an event. */
    @Override
    public void begin(Supplier<String> what) {
        number++;
        event.lazySet(what);
    }

    /** Notes that the handler has returned. */
    @Override
    public void end() {
        event.lazySet(null);
    }

    /** Returns a supplier that describes the event being handled, or null if no handler is running. */
    public Supplier<String> currentEvent() {
        return event.get();
    }

    /** Returns the number of events that the thread has started to handle. */
    public long eventCount() {
        return number;
    }

    /** Returns a description of the current run for error messages, which may be empty. */
    public String runDescription() {
        return run;
    }

    /** Returns the thread that handles the events. */
    public Thread thread() {
        return thread;
    }

    /** Names the thread that handles the event now, while the simulation's own thread waits for it. */
    public void continueOn(Thread other) {
        thread = other;
    }
}
