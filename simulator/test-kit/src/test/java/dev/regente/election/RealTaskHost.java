package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.runtime.CallbackThread;
import dev.regente.kit.TaskHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Drives the library's runner and gate on a clock of its own. It plays the kernel, and its monitor is the event loop. */
public final class RealTaskHost implements TaskHost, PausableWork, AutoCloseable {
    private static final NodeId FOLLOWER = NodeId.of(2);
    private static final NodeId STRANGER = NodeId.of(9);
    private static final ElectionConfig CONFIG = Election.builder("work")
            .node(1)
            .peers("1=127.0.0.1:0")
            .volatileData()
            .build()
            .config();

    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger pauses = new AtomicInteger();
    private final AtomicInteger resumes = new AtomicInteger();
    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final CallbackThread thread = new CallbackThread();
    private final Callbacks callbacks = new Callbacks();
    private final ElectionState state =
            new ElectionState("", callbacks, (lead, pause, failed) -> stepDown(lead), () -> {});
    private final WorkGate gate = new WorkGate(state, CONFIG, this::submit, this::decide);
    private Runnable onTransfer;
    private long token;
    private Lead lead;

    @Override
    public void open(LeaderTask task, Runnable transferred) {
        onTransfer = transferred;
        callbacks.task = task;
        callbacks.workClock = clock::get;
        state.pausableWork.add(this);
        state.resetForStart(CONFIG.self(), thread);
        thread.start(CONFIG.self());
    }

    @Override
    public synchronized void elect() {
        state.beginOrExtendLeadership(
                ++token, System.nanoTime() + Duration.ofDays(1).toNanos());
        lead = state.findValidLead();
        state.onNotice(new ElectionNotice.Elected(token), 0);
    }

    @Override
    public boolean leads() {
        return state.isLeading();
    }

    @Override
    public void apply(Cause cause) {
        switch (cause) {
            case TRANSFER -> calls.add(gate.handOff(FOLLOWER));
            case REFUSED_TRANSFER -> calls.add(gate.handOff(STRANGER));
            case PREEMPTION -> preempt();
            case STEP_DOWN -> stepDown(lead);
            case CLOSE -> leave();
            case LOST_LEASE -> revoke(Reason.QUORUM_LOST);
            case PROCESS_PAUSE -> lead.end();
            case NEW_TOKEN -> renew();
            case LIMIT -> passLimit();
            case TASK_FAILS -> {}
        }
    }

    private synchronized void preempt() {
        boolean isHopeless = state.task.isPastLimit();
        int before = pauses.get();
        gate.answerTransferRequest(FOLLOWER);
        if (isHopeless) {
            assertThat(pauses).as("a hopeless preemption pauses no work").hasValue(before);
        }
    }

    private synchronized void stepDown(Lead ending) {
        if (state.isLeading(ending)) {
            gate.askAfterWork(new ElectionAsk.StepDown(0, "asked"), new Thread(() -> {}, "event loop"));
        }
    }

    private void leave() {
        WorkPause pause = new WorkPause(state, Thread.currentThread());
        new Thread(() -> {
                    pause.awaitBeforeLeaving();
                    revoke(Reason.CLOSED);
                    pause.resume();
                })
                .start();
    }

    private synchronized void renew() {
        if (leads()) {
            revoke(Reason.RENEWED);
            elect();
        }
    }

    private void passLimit() {
        await("the calls return at the limit", () -> {
            clock.addAndGet(callbacks.taskLimit.toNanos());
            synchronized (state.task) {
                state.task.notifyAll();
            }
            return hasAnswered();
        });
    }

    private synchronized <T> CompletableFuture<Optional<T>> submit(Supplier<T> task) {
        return CompletableFuture.completedFuture(Optional.of(task.get()));
    }

    private void decide(Ask ask) {
        if (ask instanceof ElectionAsk.StepDown) {
            revoke(Reason.STEPPED_DOWN);
        } else if (ask instanceof ElectionAsk.HandOff transfer) {
            boolean isDone = leads() && transfer.target().equals(FOLLOWER);
            if (isDone) {
                onTransfer.run();
                revoke(Reason.HANDED_OFF);
            }
            state.onNotice(new ElectionNotice.HandOffEnded(transfer.target(), isDone, "decided"), 0);
        }
    }

    private synchronized void revoke(Reason reason) {
        state.onNotice(new ElectionNotice.Revoked(token, reason), 0);
    }

    @Override
    public boolean hasAnswered() {
        return resumes.get() == pauses.get() && calls.stream().allMatch(CompletableFuture::isDone);
    }

    @Override
    public boolean isCandidate() {
        return !state.task.isLeftOver();
    }

    @Override
    public void pause() {
        pauses.incrementAndGet();
    }

    @Override
    public Optional<String> awaitEnd(Thread requester, BooleanSupplier leads) {
        return Optional.empty();
    }

    @Override
    public void resume() {
        resumes.incrementAndGet();
    }

    @Override
    public void close() {
        thread.stop();
    }
}
