package dev.regente.labs.node;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.labs.judge.StudentException;
import dev.regente.labs.process.CpuTimeWatchdog;
import dev.regente.labs.program.ForwardingHost;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Adapts a student's {@linkplain Kernel kernel} to a real node that communicates over TCP. Most labs assume, as in the
 * simulator, that the network is up from the start and loses no messages, so the student's kernel is started only after
 * the running peers have connected. The student's kernel may persist records in several named stores; this class writes
 * them all to one journal.
 */
public final class RealNodeKernelAdapter implements Kernel<Object> {
    /**
     * The name of the node's only real store, the journal. It holds the records of all stores that the student's kernel
     * uses.
     */
    public static final String STORE = "records";

    private static final String WAIT = "$wait";
    private static final int MAX_BUFFERED_EVENTS = 10_000;

    /** Published when the student's kernel starts. */
    record KernelStarted() implements Notice {}

    /** Reported when a connection with a peer opens or closes. */
    record Connected(NodeId peer, boolean up) implements Notice {}

    /** Reported for each message that the student's kernel sends or receives. */
    record MessageSeen(NodeId from, NodeId to, Object message) implements Notice {}

    /** Published when the student's kernel has thrown an exception. That kernel receives no further events. */
    record Failed(String reason) implements Notice {}

    private final Kernel<Object> student;
    private final Setting setting;
    private final long waitNanos;
    private final Consumer<Notice> traffic;
    private final CpuTimeWatchdog watchdog;
    private final Set<NodeId> connected = new TreeSet<>();
    private final List<Event<Object>> bufferedEvents = new ArrayList<>();
    private boolean kernelStarted;
    private boolean failed;
    private volatile boolean stopped;

    /**
     * Creates the kernel of a node.
     *
     * @param waitNanos how long to wait for missing peers before starting the student's kernel, or 0 to wait until all
     *     peers have connected
     * @param traffic receives {@link Connected} and {@link MessageSeen}. They are not published, because a trace would
     *     then have each connection and message twice
     */
    @SuppressWarnings("unchecked") // the kernel receives only messages that its own codec has decoded
    public RealNodeKernelAdapter(
            Kernel<?> student, Setting setting, long waitNanos, Consumer<Notice> traffic, CpuTimeWatchdog watchdog) {
        this.watchdog = watchdog;
        this.traffic = traffic;
        this.student = (Kernel<Object>) student;
        this.setting = setting;
        this.waitNanos = waitNanos;
    }

    @Override
    public void on(Event<Object> event, Host<Object> host) {
        if (event instanceof Event.LinkUp<Object> up && connected.add(up.peer())) {
            traffic.accept(new Connected(up.peer(), true));
        } else if (event instanceof Event.LinkDown<Object> down && connected.remove(down.peer())) {
            traffic.accept(new Connected(down.peer(), false));
        }
        if (kernelStarted) {
            deliver(event, host);
            return;
        }
        if (event instanceof Event.Started<Object> started) {
            bufferedEvents.add(new Event.Started<>(splitByStore(started.restored()), started.identity()));
            if (waitNanos > 0) {
                host.startTimer(WAIT, waitNanos, waitNanos);
            }
        } else if (!(event instanceof Event.TimerFired) && bufferedEvents.size() < MAX_BUFFERED_EVENTS) {
            bufferedEvents.add(event);
        }
        if (event instanceof Event.TimerFired || connected.size() == setting.size() - 1) {
            kernelStarted = true;
            host.stopTimer(WAIT);
            host.publish(new KernelStarted());
            bufferedEvents.forEach(each -> deliver(each, host));
            bufferedEvents.clear();
        }
    }

    private void deliver(Event<Object> event, Host<Object> host) {
        watchdog.beginStep();
        try {
            if (!failed && !stopped) {
                if (event instanceof Event.Received<Object> received) {
                    traffic.accept(new MessageSeen(received.from(), setting.self(), received.message()));
                }
                student.on(event, new StudentHost(host));
            }
        } catch (StudentException e) {
            failed = true;
            StackTraceElement[] line = e.getStackTrace();
            host.publish(new Failed(e + (line.length == 0 ? "" : " at " + line[0])));
        } finally {
            watchdog.endStep();
        }
    }

    /** Passes no further events to the student's kernel, so that it does nothing after its trace has ended. Thread-safe. */
    public void stop() {
        stopped = true;
    }

    private static Restored splitByStore(Restored journal) {
        Map<String, List<Value>> stores = new TreeMap<>();
        for (Value each : journal.all(STORE)) {
            Value.Rec write = (Value.Rec) each;
            stores.computeIfAbsent(write.name(), store -> new ArrayList<>()).add(write.get("record"));
        }
        return new Restored(stores, journal.copy());
    }

    /** Returns the state of the student's kernel, for a trace. Tracing must not stop a node whose state cannot be saved. */
    @Override
    public Value save() {
        try {
            return kernelStarted && !failed ? student.save() : Value.rec("");
        } catch (StudentException e) {
            return Value.rec("").with("not saved", e.toString());
        }
    }

    @Override
    public void restore(Value state) {
        throw new UnsupportedOperationException("restore() is supported only in the simulator, not on a real node");
    }

    /**
     * The interface through which the student's kernel sends messages, sets timers and stores data. Like the simulator,
     * it rejects a message to a node that does not exist. It writes the records of all the student's stores to the one
     * journal.
     */
    private final class StudentHost extends ForwardingHost<Object> {
        StudentHost(Host<Object> host) {
            super(host);
        }

        @Override
        public void send(NodeId to, Object message) {
            if (!setting.nodes().contains(to)) {
                throw new IllegalArgumentException(
                        setting.self() + " sends " + message + " to " + to + ", which does not exist");
            }
            super.send(to, message);
            traffic.accept(new MessageSeen(setting.self(), to, message));
        }

        @Override
        public long persist(String store, Value record) {
            return super.persist(STORE, Value.rec(store).with("record", record));
        }
    }
}
