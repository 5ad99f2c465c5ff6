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
import java.util.stream.Stream;

/** Drives the library's runner and gate on a clock of its own. It plays the kernel, and its monitor is the event loop. */
public final class RealTaskHost implements TaskHost, PausableWork, TransferCall.Rules, AutoCloseable {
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
    private final ElectionState state = new ElectionState("", callbacks, (lead, failure) -> stepDown(lead), () -> {});
    private final WorkGate gate = new WorkGate(state, CONFIG, this::submit, this::decide, this);
    private Runnable onTransfer;
    private Runnable onStepDown;
    private volatile Thread worker;
    private long token;
    private Lead lead;

    @Override
    public void open(LeaderTask task, Runnable transferred) {
        onTransfer = transferred;
        callbacks.task = own -> {
            worker = Thread.currentThread();
            task.run(own);
        };
        callbacks.workClock = clock::get;
        state.pausableWork.add(this);
        state.resetForStart(CONFIG.self(), thread);
        thread.start(CONFIG.self());
    }

    @Override
    public void watchStepDowns(Runnable steppedDown) {
        onStepDown = steppedDown;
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
            case STEP_DOWN_BY_TASK -> stepDown(lead, worker);
            case CLOSE -> leave(() -> {});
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

    private void stepDown(Lead ending) {
        stepDown(ending, new Thread(() -> {}, "event loop"));
    }

    private synchronized void stepDown(Lead ending, Thread requester) {
        if (state.isLeading(ending)) {
            gate.askAfterWork(new ElectionAsk.StepDown(0, "asked"), requester);
        }
    }

    private Thread leave(Runnable afterWait) {
        WorkPause pause = new WorkPause(state, Thread.currentThread());
        Thread closing = new Thread(() -> {
            pause.awaitBeforeLeaving();
            afterWait.run();
            revoke(Reason.CLOSED);
            pause.resume();
        });
        closing.start();
        return closing;
    }

    /** Plays {@code System.exit} on a thread of the task or its hooks. Returns when the process would end. */
    public void exitOn(Supplier<Thread> exiting) {
        callbacks.exitingThreads = () -> Stream.ofNullable(exiting.get()).toList();
        Thread closing = leave(() -> {});
        await("the exit does not wait for itself", () -> !closing.isAlive());
    }

    /**
     * Plays {@code System.exit} in a callback, and lets some time pass.
     *
     * @param meanwhile is called after that time, before this method waits for the end of the process
     * @param onEnd is called when the process would end
     */
    public void exitInCallback(Duration time, Runnable meanwhile, Runnable onEnd) {
        CompletableFuture<Thread> exiting = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        state.queueOptionalCallback("the exit", () -> {
            exiting.complete(Thread.currentThread());
            ended.join();
        });
        List<Thread> found = List.of(exiting.join());
        callbacks.exitingThreads = () -> found;
        Thread closing = leave(onEnd);
        await(() -> !closing.isAlive() || closing.getState() == Thread.State.TIMED_WAITING);
        passTime(time);
        meanwhile.run();
        await("the process ends", () -> !closing.isAlive());
        ended.complete(null);
    }

    @Override
    public void passTime(Duration time) {
        synchronized (state.task) {
            clock.addAndGet(time.toNanos());
            state.task.notifyAll();
        }
    }

    private synchronized void renew() {
        if (leads()) {
            revoke(Reason.RENEWED);
            elect();
        }
    }

    private void passLimit() {
        await("the calls return at the limit", () -> {
            passTime(callbacks.taskLimit());
            return hasAnswered();
        });
    }

    private synchronized <T> CompletableFuture<Optional<T>> submit(Supplier<T> task) {
        return CompletableFuture.completedFuture(Optional.of(task.get()));
    }

    @Override
    public boolean refuses(NodeId target) {
        return false;
    }

    @Override
    public Duration successorLimit() {
        return Duration.ZERO;
    }

    @Override
    public HandOffResult decide(NodeId target) {
        return state.handOff(target, () -> decide(new ElectionAsk.HandOff(target)));
    }

    private void decide(Ask ask) {
        if (ask instanceof ElectionAsk.StepDown) {
            if (leads() && !state.task.isPastLimit()) {
                onStepDown.run();
            }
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
