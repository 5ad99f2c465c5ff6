package dev.regente.election;

import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a jump of the wall clock from the kernel while a {@link ClockJumpHandler} stops the leader's work, because the
 * kernel would release the lease at once. Until then the kernel's lease times are too long by the jump, so they must not
 * reach the application. Used on the event loop only.
 */
final class ClockJumpGrace {
    private static final Log LOG = Log.of(ClockJumpGrace.class);

    private final @Nullable ClockJumpHandler handler;
    private final Executor loop;
    private final LongConsumer tellKernel;

    /** The sum of the jumps that the kernel has not been told. */
    private long untoldNanos;

    private long leaseEndNanos;
    /** Counts the jumps, so that only the handler's answer to the latest one ends the wait. */
    private long jumps;

    ClockJumpGrace(@Nullable ClockJumpHandler handler, Executor loop, LongConsumer tellKernel) {
        this.handler = handler;
        this.loop = loop;
        this.tellKernel = tellKernel;
    }

    /** Returns whether there is a jump that the kernel does not know yet. */
    boolean isWaiting() {
        return untoldNanos > 0;
    }

    /** Handles a jump; {@code lead} is this node's valid leadership, or null. */
    void onJump(long nanos, @Nullable Lead lead) {
        long now = NanoClock.nanos();
        if (!isWaiting()) {
            leaseEndNanos = now + (lead == null ? 0 : lead.remaining().toNanos());
        }
        leaseEndNanos -= nanos;
        untoldNanos += nanos;
        long jump = ++jumps;
        if (handler == null) {
            finish(jump);
            return;
        }
        long left = Math.max(0, leaseEndNanos - NanoClock.nanos());
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        try {
            if (lead != null || untoldNanos > nanos) {
                var unused = handler.stopWork(Duration.ofNanos(nanos), Duration.ofNanos(left))
                        .whenComplete((result, failure) -> stopped.complete(null));
            }
        } catch (RuntimeException e) {
            LOG.warn("onClockJump failed, so the lease is released at once", e);
            left = 0;
        }
        if (lead != null) {
            lead.end();
        }
        if (left == 0) {
            finish(jump);
        } else {
            var unused = stopped.completeOnTimeout(null, left, TimeUnit.NANOSECONDS)
                    .thenRun(() -> loop.execute(() -> finish(jump)));
        }
    }

    private void finish(long jump) {
        if (jump == jumps) {
            long nanos = untoldNanos;
            untoldNanos = 0;
            tellKernel.accept(nanos);
        }
    }
}
