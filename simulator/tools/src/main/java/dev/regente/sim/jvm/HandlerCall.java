package dev.regente.sim.jvm;

import dev.regente.sim.core.HandlerObserver;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks which event a simulated node's kernel (its state machine) is handling on a thread, so that a watchdog thread
 * can detect a handler that never returns. The cost for the handling thread is two plain writes per event.
 */
public final class HandlerCall implements HandlerObserver {
    /**
     * The watcher that receives the {@code HandlerCall} of each thread that handles events. Child threads inherit the
     * watcher.
     */
    private static final InheritableThreadLocal<Consumer<HandlerCall>> WATCHER = new InheritableThreadLocal<>();

    private static final ThreadLocal<HandlerCall> OWN = ThreadLocal.withInitial(HandlerCall::new);

    private final Thread thread = Thread.currentThread();
    private final AtomicReference<Supplier<String>> event = new AtomicReference<>();
    private long number;
    private String run = "";

    private HandlerCall() {
        Consumer<HandlerCall> watcher = WATCHER.get();
        if (watcher != null) {
            watcher.accept(this);
        }
    }

    /** Returns the instance of the calling thread. */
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
}
