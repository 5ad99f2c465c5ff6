package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * A bean or listener container that runs on the leader. Each start and stop has a thread of its own, so that one that hangs holds up
 * neither the election nor the stop of other components. Used by one thread at a time.
 */
final class LeaderOnlyComponent {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();

    private final String name;
    private final Lifecycle bean;
    private CompletableFuture<Void> started = CompletableFuture.completedFuture(null);
    private @Nullable Thread starter;
    /** Null from a start until the next stop begins. */
    private @Nullable CompletableFuture<Void> stopped = started;

    LeaderOnlyComponent(String name, Lifecycle bean) {
        this.name = name;
        this.bean = bean;
    }

    String name() {
        return name;
    }

    int phase() {
        return bean instanceof Phased phased ? phased.getPhase() : 0;
    }

    CompletableFuture<Void> start() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        started = result;
        stopped = null;
        starter = call("start", result, () -> {
            bean.start();
            result.complete(null);
        });
        return result;
    }

    /** Begins to stop, after a start that is in progress. Does nothing if it has begun already. */
    void stop(Runnable onEnd) {
        if (stopped != null) {
            return;
        }
        CompletableFuture<Void> start = started;
        CompletableFuture<Void> result = new CompletableFuture<>();
        stopped = result;
        var unused = result.whenComplete((nothing, failure) -> onEnd.run());
        call("stop", result, () -> {
            start.exceptionally(failure -> null).join();
            if (!bean.isRunning()) {
                result.complete(null);
            } else if (bean instanceof SmartLifecycle smart) {
                smart.stop(() -> result.complete(null));
            } else {
                bean.stop();
                result.complete(null);
            }
        });
    }

    void interruptStart() {
        if (starter != null && !started.isDone()) {
            starter.interrupt();
            starter = null;
        }
    }

    /** Whether the stop is complete. After one that threw, the bean says whether it still runs. */
    boolean hasStopped() {
        return stopped != null && stopped.isDone() && !(stopped.isCompletedExceptionally() && bean.isRunning());
    }

    /** Notices that others have started the bean, as a registry does with all its containers when its context starts again. */
    void noticeStart() {
        if (hasStopped() && bean.isRunning()) {
            LOG.warn("{} was started by others than the election, and is stopped", name);
            stopped = null;
        }
    }

    private Thread call(String method, CompletableFuture<Void> result, Runnable call) {
        Runnable guarded = () -> {
            try {
                call.run();
            } catch (Throwable e) {
                LOG.error("the {} of {} failed", method, name, e);
                result.completeExceptionally(e);
            }
        };
        Thread thread = new Thread(guarded, "regente-" + method + "-" + name);
        thread.start();
        return thread;
    }
}
