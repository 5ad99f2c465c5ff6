package dev.regente.election.protocol;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A proxy between a {@linkplain Kernel kernel} and the host that runs it. The proxy writes a trace line for each event
 * and its effects. It changes neither events nor effects. Sent and received messages of different nodes are matched
 * only later, when the trace files are read. Used on the thread of the host; the consumer of the lines must not block.
 *
 * <p>The host delivers the kernel's events and carries out its effects: messages, timers and disk writes.
 *
 * @param <M> the protocol's messages
 */
public final class RecordingKernel<M> implements Kernel<M>, Host<M> {
    /**
     * After this many events the whole state is written again, so that a reader who has only the newest trace file can
     * soon reconstruct the state.
     */
    private static final int EVENTS_PER_WHOLE_STATE = 256;

    private static final long NO_END = Long.MAX_VALUE / 2;
    private static final List<Map.Entry<Class<?>, String>> KINDS = List.of(
            Map.entry(Event.Started.class, "started"),
            Map.entry(Event.Received.class, "received"),
            Map.entry(Event.TimerFired.class, "timer"),
            Map.entry(Event.Durable.class, "durable"),
            Map.entry(Event.PersistFailed.class, "persist-failed"),
            Map.entry(Event.LinkUp.class, "link-up"),
            Map.entry(Event.LinkDown.class, "link-down"),
            Map.entry(Event.Asked.class, "asked"));

    private final Kernel<M> kernel;
    private final Subject subject;
    private final Function<M, String> messageName;
    private final LongSupplier wallClock;
    private final Consumer<String> lines;
    private Host<M> host;
    private JsonLine line;
    private JsonLine effects;
    private Value state;
    private long startNanos;
    private long events;
    private final PublishedRole role = new PublishedRole();
    private boolean roleChanged;
    private long leadUntilNanos;

    /**
     * Describes which node and kernel are recorded, for the header and the lines of the trace.
     *
     * @param node the number of this node
     * @param nodes the numbers of all nodes, in configured order
     * @param part the name of the kernel within its node
     */
    public record Subject(
            String cluster, int node, List<Integer> nodes, String part, String algorithm, String safety) {}

    /**
     * Creates a recorder for a kernel.
     *
     * @param messageName returns the name of a message
     * @param wallClock returns the milliseconds since 1970, for the header
     * @param lines receives each line, without a line break
     */
    public RecordingKernel(
            Kernel<M> kernel,
            Subject subject,
            Function<M, String> messageName,
            LongSupplier wallClock,
            Consumer<String> lines) {
        this.wallClock = wallClock;
        this.kernel = kernel;
        this.subject = subject;
        this.messageName = messageName;
        this.lines = lines;
    }

    @Override
    public void on(Event<M> event, Host<M> realHost) {
        host = realHost;
        // The first event is not always Started: another part of the node may send a request earlier.
        if (events == 0) {
            startNanos = realHost.now();
            writeHeader();
        }
        line = new JsonLine();
        effects = new JsonLine();
        roleChanged = event instanceof Event.Started;
        leadUntilNanos = NO_END;
        line.with("event", events).with("at", realHost.now() - startNanos).with("node", subject.node());
        line.with("kind", findKind(event)).with("part", subject.part());
        String what = Event.describeSubject(event, "");
        if (!what.isEmpty()) {
            line.with("what", what);
        }
        if (event instanceof Event.Received<M> it) {
            line.with("message", toJson(it.message()).with("from", it.from().number()));
        }
        try {
            kernel.on(event, this);
        } catch (RuntimeException e) {
            effects.with("threw", e);
            throw e;
        } finally {
            writeLine();
        }
    }

    private static String findKind(Event<?> event) {
        return KINDS.stream()
                .filter(kind -> kind.getKey() == event.getClass())
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    private void writeHeader() {
        long wallMillis = wallClock.getAsLong();
        lines.accept(new JsonLine()
                .with("format", "regente-trace")
                .with("version", 1)
                .with("origin", "node")
                .with("name", subject.cluster())
                .with("node", subject.node())
                .with("process", Long.toHexString(startNanos ^ wallMillis << 20))
                .with("algorithm", subject.algorithm())
                .with("safety", subject.safety())
                .with("wallMillis", wallMillis)
                .with("nodes", subject.nodes())
                .toString());
    }

    private JsonLine toJson(M message) {
        return new JsonLine().with("type", messageName.apply(message)).with("text", message);
    }

    private void writeLine() {
        if (roleChanged) {
            role.writeTo(effects, false);
        }
        if (leadUntilNanos < NO_END) {
            effects.with("leadUntil", leadUntilNanos - startNanos);
        }
        Value after = kernel.save();
        TraceEventFields.addState(effects, events % EVENTS_PER_WHOLE_STATE == 0 ? null : state, after);
        state = after;
        events++;
        lines.accept(line.withAll(effects).toString());
        line = null;
        effects = null;
    }

    // --- the kernel

    @Override
    public Value save() {
        return kernel.save();
    }

    @Override
    public void restore(Value saved) {
        kernel.restore(saved);
    }

    // --- the host

    @Override
    public long now() {
        return host.now();
    }

    @Override
    public void send(NodeId to, M message) {
        effects.add("sent", toJson(message).with("to", to.number()));
        host.send(to, message);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        host.startTimer(timer, atLeastNanos, atMostNanos);
    }

    @Override
    public void stopTimer(String timer) {
        host.stopTimer(timer);
    }

    @Override
    public long persist(String store, Value record) {
        long ticket = host.persist(store, record);
        TraceEventFields.addWrite(effects, store, ticket, record);
        return ticket;
    }

    @Override
    public int choose(String label, int n) {
        return host.choose(label, n);
    }

    @Override
    public void publish(Notice notice) {
        effects.add("notices", notice);
        roleChanged |= role.update(notice);
        if (notice instanceof ElectionNotice.LeadUntil until) {
            leadUntilNanos = until.untilNanos();
        }
        host.publish(notice);
    }

    @Override
    public void explain(Explanation explanation) {
        TraceEventFields.addExplanation(effects, explanation);
        host.explain(explanation);
    }
}
