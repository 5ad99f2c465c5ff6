package dev.regente.kit;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.LeaderTask;
import dev.regente.election.Leadership;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.scenario.Units;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns the simulator's events for one process into calls of the user's code, and delays its writes and calls. */
final class ApplicationKernel<R> implements Kernel<Void>, SimulatedNode<R> {
    private static final long MS = 1_000_000;
    private static final int USUAL_WRITE_MILLIS = 50;
    private static final int WRITES_PER_SLOW_WRITE = 50;
    private static final int CALLS_PER_OVERTAKEN_CALL = 30;
    private static final long HOLD_STEP_NANOS = 25 * MS;
    private static final int CALLS_PER_FAILURE = 10;
    private static final Duration LONGEST_WAIT = Duration.ofDays(365);
    private static final String WRITE_TIMER = "write";

    /**
     * What all processes of one run share.
     *
     * @param slowWriteNanos the longest delay of a write
     * @param haveFaultsEnded once true, no call is slow or fails
     * @param checksProgress whether no write is slow then either
     * @param lastCaller the node whose call has last reached the resource
     */
    record Shared<R>(
            R resource,
            FencingGuard guard,
            long slowWriteNanos,
            boolean failsCalls,
            BooleanSupplier haveFaultsEnded,
            boolean checksProgress,
            AtomicReference<NodeId> lastCaller,
            SimulationThread thread) {}

    private record Task(long periodNanos, long firstNanos, Runnable code) {}

    /** A write that is under way, with the timer of the task that began it; empty if no task did. */
    private record Write(WriteNotice begun, long dueNanos, String task, Runnable change) {}

    private record CallHandler(Class<?> type, Consumer<Object> code) {}

    private final NodeId id;
    private final Shared<R> shared;
    private final Consumer<SimulatedNode<R>> start;
    private final SimulatedElection election;
    private final Map<String, Task> tasks = new HashMap<>();
    private final List<CallHandler> handlers = new ArrayList<>();
    private final Deque<Write> writes = new ArrayDeque<>();
    private Host<Void> host;
    private final ProcessTasks waits;
    /** The timer of each periodic task that is in a round, by the thread of that round. */
    private final Map<Thread, String> rounds = new HashMap<>();

    private @Nullable SimulatedLeaderTask leaderTask;
    private int dueCallbacks;
    private boolean hasStarted;

    ApplicationKernel(NodeId id, Shared<R> shared, Consumer<SimulatedNode<R>> start) {
        this.id = id;
        this.shared = shared;
        this.start = start;
        this.election = new SimulatedElection(id, () -> host().now());
        this.waits = new ProcessTasks(shared.thread(), this::host);
    }

    @Override
    public void on(Event<Void> event, Host<Void> current) {
        host = current;
        shared.thread().call(() -> {
            if (event instanceof Event.Started) {
                start.accept(this);
                hasStarted = true;
            } else if (event instanceof Event.TimerFired<Void> fired) {
                onTimer(fired.timer());
            } else if (event instanceof Event.Asked<Void> asked) {
                onRequest(asked.ask());
            }
            if (leaderTask != null) {
                leaderTask.advance();
            }
        });
    }

    private void onTimer(String timer) {
        if (timer.equals(WRITE_TIMER)) {
            finishOldestWrite();
            return;
        }
        Task task = tasks.get(timer);
        if (task == null) {
            waits.onTimer(timer);
            return;
        }
        startTimer(timer, task.periodNanos() - (host.now() - task.firstNanos()) % task.periodNanos());
        if (!rounds.containsValue(timer)
                && writes.stream().noneMatch(write -> write.task().equals(timer))) {
            waits.start(timer, () -> {
                rounds.put(Thread.currentThread(), timer);
                runUntilRefused(task.code());
                rounds.remove(Thread.currentThread());
            });
        }
    }

    private void onRequest(Ask request) {
        if (request instanceof SimulatedElection.Callback) {
            // As in production, a callback that waits holds up the later ones.
            if (dueCallbacks++ == 0) {
                waits.start(this::runDueCallbacks);
            }
            return;
        } else if (request instanceof SimulatedLeaderTask.Input input) {
            leaderTask.on(input);
            return;
        }
        Object value = request instanceof ClientOperations.Call call ? call.value() : request;
        List<CallHandler> matching =
                handlers.stream().filter(each -> each.type().isInstance(value)).toList();
        if (matching.isEmpty()) {
            throw new IllegalStateException("nothing handles the generated call " + value + "; in onStart, add"
                    + " node.onCall(" + value.getClass().getSimpleName() + ".class, ...)");
        }
        matching.forEach(handler ->
                waits.start(() -> runUntilRefused(() -> handler.code().accept(value))));
    }

    private void runDueCallbacks() {
        for (; dueCallbacks > 0; dueCallbacks--) {
            runUntilRefused(election::runNextCallback);
        }
    }

    private void runUntilRefused(Runnable code) {
        try {
            code.run();
        } catch (NotLeaderException expected) {
            // This is how runIfLeader and Lead.execute end on a follower.
        } catch (RuntimeException e) {
            if (!shared.thread().usage().waits || !SimulatedLeaderTask.isCausedByFault(e)) {
                throw e;
            }
        }
        TaskThreads.throwIfCrashed();
    }

    private void finishOldestWrite() {
        Write write = writes.remove();
        if (!writes.isEmpty()) {
            startTimer(WRITE_TIMER, writes.element().dueNanos() - host.now());
        }
        try {
            write.change().run();
            host.publish(write.begun().at(WriteNotice.Stage.DONE));
        } catch (StaleTokenException refused) {
            host.publish(write.begun().at(WriteNotice.Stage.REFUSED));
        }
    }

    private void startTimer(String name, long delayNanos) {
        host().startTimer(name, delayNanos, delayNanos);
    }

    private Host<Void> host() {
        shared.thread().requireCurrent();
        return host;
    }

    @Override
    public void write(Object value, Consumer<? super R> change) {
        long now = host().now();
        long delay =
                drawDelay(!(shared.checksProgress() && shared.haveFaultsEnded().getAsBoolean()));
        if (writes.isEmpty()) {
            startTimer(WRITE_TIMER, delay);
        }
        WriteNotice begun = new WriteNotice(WriteNotice.Stage.BEGUN, id.number(), now, String.valueOf(value));
        writes.add(new Write(
                begun,
                now + delay,
                rounds.getOrDefault(Thread.currentThread(), ""),
                () -> change.accept(shared.resource())));
        host.publish(begun);
    }

    /** The shrinker lowers choices, so the smallest ones mean a quick write. */
    private long drawDelay(boolean mayBeSlow) {
        boolean isSlow = mayBeSlow && host.choose("slow-write", WRITES_PER_SLOW_WRITE) == WRITES_PER_SLOW_WRITE - 1;
        int mostMillis = isSlow ? (int) Math.max(1, shared.slowWriteNanos() / MS) : USUAL_WRITE_MILLIS;
        return MS * (1 + host.choose("write-millis", mostMillis));
    }

    <T extends @Nullable Object> T callResource(Object value, Function<? super R, ? extends T> operation) {
        TaskThreads.Task caller = waits.requireTask();
        shared.thread().usage().callsResource = true;
        WriteNotice begun =
                new WriteNotice(WriteNotice.Stage.CALL_BEGUN, id.number(), host.now(), String.valueOf(value));
        host.publish(begun);
        AtomicReference<Supplier<T>> answer = new AtomicReference<>();
        Runnable arrive = () -> {
            shared.lastCaller().set(id);
            answer.set(perform(begun, operation));
            waits.schedule("answer", drawDelay(!shared.haveFaultsEnded().getAsBoolean()), caller::resume);
        };
        boolean mayBeSlow = !shared.haveFaultsEnded().getAsBoolean();
        if (mayBeSlow && host.choose("overtaken-call", CALLS_PER_OVERTAKEN_CALL) == CALLS_PER_OVERTAKEN_CALL - 1) {
            holdUntilOvertaken(shared.slowWriteNanos(), arrive);
        } else {
            waits.schedule("call", drawDelay(mayBeSlow), arrive);
        }
        caller.suspend();
        return answer.get().get();
    }

    /** Aims a slow request at the moment just after another node's call, such as the first read of a successor. */
    private void holdUntilOvertaken(long leftNanos, Runnable arrive) {
        waits.schedule("call", HOLD_STEP_NANOS, () -> {
            if (leftNanos > HOLD_STEP_NANOS && id.equals(shared.lastCaller().get())) {
                holdUntilOvertaken(leftNanos - HOLD_STEP_NANOS, arrive);
            } else {
                arrive.run();
            }
        });
    }

    /** Lets a call take effect or fail. The result returns or throws its answer. */
    private <T extends @Nullable Object> Supplier<T> perform(
            WriteNotice begun, Function<? super R, ? extends T> operation) {
        boolean fails = shared.failsCalls()
                && !shared.haveFaultsEnded().getAsBoolean()
                && host.choose("call-fails", CALLS_PER_FAILURE) == CALLS_PER_FAILURE - 1;
        Supplier<T> failure = () -> {
            throw new CallFailedException(begun.value());
        };
        if (fails && host.choose("fails-after-effect", 2) == 0) {
            host.publish(begun.at(WriteNotice.Stage.CALL_LOST));
            return failure;
        }
        try {
            T result = operation.apply(shared.resource());
            host.publish(begun.at(fails ? WriteNotice.Stage.ANSWER_LOST : WriteNotice.Stage.CALL_DONE));
            return fails ? failure : () -> result;
        } catch (RuntimeException refused) {
            host.publish(begun.at(WriteNotice.Stage.CALL_REFUSED));
            return () -> {
                throw refused;
            };
        }
    }

    void sleepInVirtualTime(Duration time) throws InterruptedException {
        // A sleep without end only waits for the stop.
        recordWait(time.compareTo(LONGEST_WAIT) < 0 ? toNanos(time) : 0);
        waits.sleep(toNanos(time));
    }

    private void recordWait(long nanos) {
        Usage usage = shared.thread().usage();
        usage.longestWaitNanos = Math.max(usage.longestWaitNanos, nanos);
        usage.shortestWaitNanos = Math.min(usage.shortestWaitNanos, nanos);
    }

    private static long toNanos(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time to wait must not be negative, but is " + time);
        }
        return (time.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : time).toNanos();
    }

    void setLeaderTask(LeaderTask task, Duration limit) {
        if (hasStarted || leaderTask != null) {
            throw new IllegalStateException("an election has one whileLeader task: call whileLeader once, in onStart");
        }
        shared.thread().requireConsent();
        shared.thread().usage().waits = true;
        leaderTask = new SimulatedLeaderTask(task, toNanos(limit), election, waits, notice -> host().publish(notice));
        election.setTaskStart(leaderTask::begin);
    }

    /** See {@link SimulatedLeaderTask#findStoppingRun}. */
    @Nullable
    Object findStoppingRun() {
        return leaderTask == null ? null : leaderTask.findStoppingRun();
    }

    /** Returns whether this node leads, and its {@code whileLeader} task has returned. */
    boolean hasTaskReturned() {
        return leaderTask != null && leaderTask.hasReturned() && election.isElected();
    }

    void crash() {
        waits.crash();
    }

    @Override
    public void every(Duration period, Runnable task) {
        if (period.toMillis() < 1) {
            throw new IllegalArgumentException("the period must be at least one millisecond, not " + period);
        }
        String timer = "every-" + Units.formatDuration(period.toNanos());
        if (tasks.containsKey(timer)) {
            timer += "-" + (tasks.size() + 1);
        }
        recordWait(period.toNanos());
        tasks.put(timer, new Task(period.toNanos(), host().now(), task));
        startTimer(timer, period.toNanos());
    }

    @Override
    public <T> void onCall(Class<T> type, Consumer<? super T> handler) {
        shared.thread().usage().handlesCalls = true;
        handlers.add(new CallHandler(type, value -> handler.accept(type.cast(value))));
    }

    @Override
    public void onElected(Consumer<Lead> callback) {
        election.onElected(callback);
    }

    @Override
    public void onRevoked(BiConsumer<Lead, RevokeReason> callback) {
        election.onRevoked(callback);
    }

    @Override
    public void onLeaderChanged(Consumer<Leadership> callback) {
        election.onLeaderChanged(callback);
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public LeaderElection election() {
        return election;
    }

    SimulatedElection simulatedElection() {
        return election;
    }

    @Override
    public R resource() {
        shared.thread().throwIfEnded();
        return shared.resource();
    }

    @Override
    public FencingGuard guard() {
        shared.thread().throwIfEnded();
        return shared.guard();
    }

    /** Returns only what the viewer shows, because the state of the user's objects is unknown. */
    @Override
    public Value save() {
        return Value.rec("application").with("writesUnderWay", writes.size());
    }

    @Override
    public void restore(Value state) {
        throw new UnsupportedOperationException("the state of ordinary code cannot be restored");
    }
}
