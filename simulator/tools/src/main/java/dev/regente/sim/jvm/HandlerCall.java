package dev.regente.sim.jvm;

import dev.regente.sim.core.HandlerObserver;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks which event a thread's kernel is currently handling, so that a watchdog thread can detect a handler that never
 * returns. The cost for the handling thread is two plain writes per event.
 */
public final class HandlerCall implements HandlerObserver {
    /** Is notified of the {@code HandlerCall} of each thread that handles events. Child threads inherit it. */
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
    public static HandlerCall ofThread() {
        return OWN.get();
    }

    /** Registers a watcher for the calling thread and all threads that it starts from now on. */
    public static void watchWith(Consumer<HandlerCall> watcher) {
        WATCHER.set(watcher);
    }

    /** Creates observers for the service loader. */
    public static final class Observers implements HandlerObserver.Source {
        @Override
        public HandlerObserver of(String run) {
            HandlerCall call = ofThread();
            call.run = run;
            return call;
        }
    }

    @Override
    public void begin(Supplier<String> what) {
        number++;
        event.lazySet(what);
    }

    @Override
    public void end() {
        event.lazySet(null);
    }

    /** The current event; null if there is none. */
    public Supplier<String> event() {
        return event.get();
    }

    /** The number of events so far. */
    public long number() {
        return number;
    }

    /** Describes the run; may be empty. */
    public String run() {
        return run;
    }

    /** The thread that handles the events. */
    public Thread thread() {
        return thread;
    }
}
