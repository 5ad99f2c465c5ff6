package dev.regente.kit;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Turns the simulator's events for one process into calls of the user's code, and delays the writes of that code. */
final class ApplicationKernel<R> implements Kernel<Void>, SimulatedNode<R> {
    private static final long MS = 1_000_000;
    private static final int USUAL_WRITE_MILLIS = 50;
    private static final int WRITES_PER_SLOW_WRITE = 50;
    private static final String WRITE_TIMER = "write";

    /**
     * What all processes of one run share.
     *
     * @param slowWriteNanos the longest delay of a write
     */
    record Shared<R>(R resource, FencingGuard guard, long slowWriteNanos, SimulationThread thread) {}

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
    private String runningTask = "";

    ApplicationKernel(NodeId id, Shared<R> shared, Consumer<SimulatedNode<R>> start) {
        this.id = id;
        this.shared = shared;
        this.start = start;
        this.election = new SimulatedElection(id, () -> host().now());
    }

    @Override
    public void on(Event<Void> event, Host<Void> current) {
        host = current;
        runningTask = "";
        shared.thread().call(() -> {
            if (event instanceof Event.Started) {
                start.accept(this);
            } else if (event instanceof Event.TimerFired<Void> fired) {
                onTimer(fired.timer());
            } else if (event instanceof Event.Asked<Void> asked) {
                onRequest(asked.ask());
            }
        });
    }

    private void onTimer(String timer) {
        if (timer.equals(WRITE_TIMER)) {
            finishOldestWrite();
            return;
        }
        Task task = tasks.get(timer);
        startTimer(timer, task.periodNanos() - (host.now() - task.firstNanos()) % task.periodNanos());
        if (writes.stream().noneMatch(write -> write.task().equals(timer))) {
            runningTask = timer;
            runUnlessNotLeader(task.code());
        }
    }

    private void onRequest(Ask request) {
        if (request instanceof SimulatedElection.Callback) {
            runUnlessNotLeader(election::runNextCallback);
            return;
        }
        Object value = request instanceof ClientOperations.Call call ? call.value() : request;
        List<CallHandler> matching =
                handlers.stream().filter(each -> each.type().isInstance(value)).toList();
        if (matching.isEmpty()) {
            throw new IllegalStateException("nothing handles the generated call " + value + "; in onStart, add"
                    + " node.onCall(" + value.getClass().getSimpleName() + ".class, ...)");
        }
        matching.forEach(handler -> runUnlessNotLeader(() -> handler.code().accept(value)));
    }

    private static void runUnlessNotLeader(Runnable code) {
        try {
            code.run();
        } catch (NotLeaderException expected) {
            // This is how runIfLeader and Lead.execute end on a follower.
        }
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
        // The shrinker lowers choices, so the smallest ones mean a quick write.
        boolean isSlow = host.choose("slow-write", WRITES_PER_SLOW_WRITE) == WRITES_PER_SLOW_WRITE - 1;
        int mostMillis = isSlow ? (int) Math.max(1, shared.slowWriteNanos() / MS) : USUAL_WRITE_MILLIS;
        long delay = MS * (1 + host.choose("write-millis", mostMillis));
        if (writes.isEmpty()) {
            startTimer(WRITE_TIMER, delay);
        }
        WriteNotice begun = new WriteNotice(WriteNotice.Stage.BEGUN, id.number(), now, String.valueOf(value));
        writes.add(new Write(begun, now + delay, runningTask, () -> change.accept(shared.resource())));
        host.publish(begun);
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
        tasks.put(timer, new Task(period.toNanos(), host().now(), task));
        startTimer(timer, period.toNanos());
    }

    @Override
    public <T> void onCall(Class<T> type, Consumer<? super T> handler) {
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
        return shared.resource();
    }

    @Override
    public FencingGuard guard() {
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
