package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.ExitingThreads;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link Election#handOff(int)}: waits for the leader's work, asks the kernel, and then waits until the
 * successor leads.
 */
final class TransferCall {
    private static final Log LOG = Log.of(TransferCall.class);
    /** How long the result is held back so that the application's {@code onRevoked} callback can run first. */
    private static final long REVOKED_MILLIS = 3_000;

    /** The node's event loop. */
    interface Loop {
        /** Queues a task. Its result is empty if the node ends first. */
        <T> CompletableFuture<Optional<T>> submit(Supplier<T> task);
    }

    /** What a transfer needs of its election. */
    interface Rules {
        /** Returns whether {@link #decide} would refuse now. Called on the event loop. */
        boolean refuses(@Nullable NodeId target);

        /** Asks the kernel. The result is done if this node has given up its leadership. Called on the event loop. */
        HandOffResult decide(@Nullable NodeId target);

        /** Returns how long a successor may need to take over. Thread-safe. */
        Duration successorLimit();
    }

    /** The kernel's answer, and the leader that follows it. */
    private record Decision(HandOffResult result, CompletableFuture<Optional<NodeId>> nextLeader) {}

    private final ElectionState state;
    private final Loop loop;
    private final Rules rules;
    private final @Nullable NodeId target;
    private final Thread requester = Thread.currentThread();
    /** A callback that waits for the result blocks the callback thread, so its result must not wait for onRevoked. */
    private final boolean followsRevoked;

    private final CompletableFuture<WorkPause> pause = new CompletableFuture<>();
    private final CompletableFuture<Decision> decision = new CompletableFuture<>();
    private final CompletableFuture<Void> revoked = new CompletableFuture<>();

    TransferCall(ElectionState state, Loop loop, Rules rules, @Nullable NodeId target) {
        this.state = state;
        this.loop = loop;
        this.rules = rules;
        this.target = target;
        this.followsRevoked = !state.callbackThread().isCurrentThread();
    }

    /** Begins the transfer. Does not block. */
    CompletableFuture<HandOffResult> begin(String threadName) {
        CompletableFuture<?> begun = loop.submit(this::pauseOrDecide);
        CompletableFuture<HandOffResult> answer = new CompletableFuture<>();
        // Use a new thread: the application may have blocked every pool, and the code that it chains to the future may
        // block too.
        Threads.runInBackground(threadName, () -> {
            awaitDecision(begun);
            var unused = pause.thenAccept(WorkPause::resume);
            Decision made = decision.join();
            answer.complete(made.result().done() ? awaitSuccessor(made) : made.result());
        });
        return answer;
    }

    private boolean pauseOrDecide() {
        if (!decision.isDone() && !state.hasLeft() && !rules.refuses(target)) {
            pause.complete(new WorkPause(state, requester));
        }
        return (pause.isDone() && pause.join().mayBlock()) || decide();
    }

    private boolean decide() {
        // The caller may have been told already that the event loop does not answer.
        if (decision.isDone()) {
            return false;
        }
        HandOffResult result = rules.decide(target);
        if (result.done() && followsRevoked) {
            state.callbackThread().add("the result of a leadership transfer", () -> revoked.complete(null));
        }
        return decision.complete(new Decision(result, result.done() ? state.watchNextLeader() : noLeader()));
    }

    private void awaitDecision(CompletableFuture<?> begun) {
        boolean answers = Threads.await(begun, Threads.LIMIT_MILLIS);
        if (answers && pause.isDone() && !decision.isDone()) {
            pause.join().awaitBeforeTransfer().ifPresent(this::refuse);
            answers = decision.isDone() || Threads.await(loop.submit(this::decide), Threads.LIMIT_MILLIS);
        }
        refuse(answers ? "stopped" : "does-not-answer");
    }

    /** Does nothing if there is a decision already. */
    private void refuse(String reason) {
        decision.complete(new Decision(new HandOffResult(false, target, reason), noLeader()));
    }

    private static CompletableFuture<Optional<NodeId>> noLeader() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private HandOffResult awaitSuccessor(Decision made) {
        long beganNanos = NanoClock.nanos();
        // The limit grows if the lease store turns out to be slow.
        while (!made.nextLeader().isDone()
                && NanoClock.nanos() - beganNanos < rules.successorLimit().toNanos()) {
            Threads.await(made.nextLeader(), ExitingThreads.CHECK_MILLIS);
        }
        if (followsRevoked) {
            Threads.await(revoked, REVOKED_MILLIS - TimeUnit.NANOSECONDS.toMillis(NanoClock.nanos() - beganNanos));
        }
        HandOffResult given = made.result();
        Optional<NodeId> next = made.nextLeader().getNow(Optional.empty());
        if (next.isPresent() && (target == null || target.equals(next.get()))) {
            return new HandOffResult(true, next.get(), given.reason());
        } else if (state.hasLeft()) {
            return new HandOffResult(false, given.target(), "stopped");
        }
        LOG.warn(
                "The leadership transfer has failed: node {} did not take over in time. Its log may say why",
                given.target().number());
        return new HandOffResult(false, given.target(), "the-target-did-not-take-over");
    }
}
