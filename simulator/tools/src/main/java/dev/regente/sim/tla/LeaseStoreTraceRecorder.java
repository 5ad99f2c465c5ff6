package dev.regente.sim.tla;

import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.kernel.Event.Started;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Translates the events of a simulated lease store and its candidates into named steps of the TLA+ model {@code
 * Register.tla}, so that the run can be checked against that model. {@code RegisterTrace.tla} defines what each step
 * name means. One tick of the model's clock is one microsecond.
 *
 * <p>The model calls the {@linkplain LeaseStore lease store} a register. It has one row, which names the leader, and
 * which the candidates compete to write.
 */
final class LeaseStoreTraceRecorder extends TlaTraceRecorder {
    static final long TICK_NANOS = 1_000;

    /**
     * The part of a candidate's state that also exists in the model. The components have the names of the model's
     * variables. A row of the lease store is represented as a list of term, holder, process and version.
     *
     * @param know the row that the candidate last saw
     * @param want the row that it is trying to write
     * @param top the highest term that it knows of
     * @param ver the highest row version that it knows of
     * @param hold its fencing token, or 0 if it is not the leader
     */
    private record CandidateModelState(List<Object> know, List<Object> want, long top, long ver, long hold) {}

    private static final class Candidate {
        CandidateModelState state = new CandidateModelState(INITIAL_ROW, INITIAL_ROW, 0, 0, 0);
        /** The number of the candidate's oldest unanswered request, or 0 if there is none. */
        long awaited;
        /** The index of the event in which the request {@link #awaited} was sent. */
        long requestedAt;

        long clockOffset;
    }

    private static final List<Object> INITIAL_ROW = List.of(0L, 0, 0L, 0L);

    private final long leaseTicks;
    private final DurableWriteTracker disk = new DurableWriteTracker("row");
    private final Map<NodeId, Candidate> candidates = new TreeMap<>();
    /** Maps the random identity of each process to its number in the model. */
    private final Map<Long, Long> processes = new TreeMap<>();
    /** For each answer of the lease store, by message number, the event in which the store sent it. */
    private final Map<Long, Event> answers = new TreeMap<>();

    private List<Object> row = INITIAL_ROW;
    private long restarts;
    private long highestVersion;
    private long highestFloor;

    LeaseStoreTraceRecorder(long leaseTicks) {
        this.leaseTicks = leaseTicks;
    }

    @Override
    void observe(Occurrence o, World world) {
        if (o.event() == null && o.kind() != Occurrence.Kind.CRASHED) {
            return;
        }
        if (o.node().equals(world.nodes().get(world.nodes().size() - 1))) {
            observeStore(o, world);
        } else if (o.event() != null) {
            observeCandidate(o, world);
        }
    }

    private void observeStore(Occurrence o, World world) {
        List<List<Object>> steps = new ArrayList<>();
        for (Value record : disk.collectNewlyDurable(o, world)) {
            LeaseRow written = LeaseRow.fromValue(record);
            if (written.isHolderUnknown()) {
                processes.put(written.identity(), ++restarts);
            }
            row = toModelRow(written);
            steps.add(written.isHolderUnknown() ? List.of("Delete") : List.of("Write", row));
        }
        if (!steps.isEmpty() || !o.sent().isEmpty()) {
            Event event =
                    new Event(o, steps, TlaFormatter.createFields("state", TlaFormatter.createFields("row", row)));
            o.sent().forEach(answer -> answers.put(answer.number(), event));
            recordEvent(event);
        }
    }

    private void observeCandidate(Occurrence o, World world) {
        List<List<Object>> steps = new ArrayList<>();
        long offset = world.localNanos(o.node(), o.atNanos()) - o.atNanos();
        if (o.event() instanceof Started<?> started) {
            boolean restarted = world.incarnation(o.node()) > 1;
            processes.put(started.identity(), restarted ? ++restarts : 0);
            candidates.put(o.node(), new Candidate());
            candidates.get(o.node()).clockOffset = offset;
            if (restarted) {
                steps.add(List.of("Restart"));
            }
        }
        Candidate node = candidates.get(o.node());
        if (offset != node.clockOffset) {
            throw new UnsupportedByModelException(
                    "the node's clock drifted, jumped or stopped, which the TLA+ model cannot represent");
        }
        Value.Rec saved = (Value.Rec) world.kernel(o.node(), o.part()).save();
        Value.Rec roles = saved.rec("roles");
        Value.Rec access = roles.rec("access");
        CandidateModelState after = new CandidateModelState(
                toModelRow(access.get("row")),
                toModelRow(access.get("wanted")),
                access.num("highestTerm"),
                access.num("highestVersion"),
                roles.rec("lead").num("token"));
        long repeated = saved.rec(LeaseKernel.LATE_ANSWERS).num("unanswered");
        long awaited = access.flag("waiting") ? access.num("request") - repeated : 0;
        addReceiveSteps(o, node, after, awaited != node.awaited, steps);
        addWriteSteps(o, node.state, after, steps);
        if (!steps.isEmpty() || !after.equals(node.state)) {
            long endNanos = roles.rec("lead").num("endNanos") - offset;
            long lease = after.hold() == 0 ? 0 : Math.max(0, endNanos / TICK_NANOS - o.atNanos() / TICK_NANOS);
            recordEvent(new Event(o, steps, TlaFormatter.createFields("state", after, "lease", lease)));
        }
        highestVersion = Math.max(highestVersion, after.ver());
        node.state = after;
        node.requestedAt = awaited == node.awaited ? node.requestedAt : o.index();
        node.awaited = awaited;
    }

    /**
     * Adds the steps for a message from which a candidate learns something. A message that is ignored or contains
     * nothing new adds no step.
     */
    private void addReceiveSteps(
            Occurrence o, Candidate node, CandidateModelState after, boolean isAnswered, List<List<Object>> steps) {
        ElectionMessage message = (ElectionMessage) o.message();
        Body body = message == null ? null : message.body();
        boolean isNews = !after.know().equals(node.state.know());
        if (body instanceof ElectionMessage.RowAnswer answer
                && isAnswered
                && after.know().equals(toModelRow(answer.row()))) {
            // Several answers may be in flight, and only now is it known which of them the candidate uses. So the
            // model's Answer step is added retroactively, to the earlier event in which the store sent this answer.
            Event sent = answers.get(o.messageNumber());
            if (sent.index() < node.requestedAt && answer.request() >= node.awaited) {
                // This answers a request that had the same number but was sent before the candidate restarted.
                steps.add(List.of("Stray", toModelRow(answer.row())));
            } else {
                sent.steps().add(List.of("Answer", o.node()));
            }
            steps.add(List.of("Learn"));
        } else if (body instanceof ElectionMessage.HoldsRow held && (isNews || after.hold() != node.state.hold())) {
            steps.add(List.of("Hear", toModelRow(held.row())));
        } else if (body instanceof ElectionMessage.ReleasesRow released && isNews) {
            steps.add(List.of("HearRelease", o.from(), processes.get(message.identity()), toModelRow(released.row())));
        } else if (after.top() > node.state.top()) {
            highestFloor = Math.max(highestFloor, after.top());
            steps.add(List.of("Raise", after.top()));
        }
    }

    /**
     * Adds the steps that follow the receipt of a message: the end of leadership, if any, and the writes sent to the
     * store.
     */
    private void addWriteSteps(
            Occurrence o, CandidateModelState before, CandidateModelState after, List<List<Object>> steps) {
        List<List<Object>> writes = new ArrayList<>();
        for (Occurrence.Sent sent : o.sent()) {
            if (((ElectionMessage) sent.message()).body() instanceof ElectionMessage.ChangeRow change
                    && change.next() != null) {
                List<Object> write = List.of(change.next().holder() == null ? "Release" : "Hold");
                if (writes.isEmpty()) {
                    // Add this step only once, although releasing the lease may send two requests.
                    writes.add(write);
                }
                writes.add(List.of("SendWrite", toModelRow(change.expected()), toModelRow(change.next())));
            }
        }
        boolean learns = steps.contains(List.of("Learn"));
        boolean resigns = !learns && writes.contains(List.of("Release"));
        if (after.hold() == 0 && (before.hold() > 0 || learns) && !resigns) {
            steps.add(List.of("EndIfLeading"));
        }
        steps.addAll(writes);
    }

    private List<Object> toModelRow(Value rowOrNone) {
        return rowOrNone instanceof Value.Rec ? toModelRow(LeaseRow.fromValue(rowOrNone)) : INITIAL_ROW;
    }

    private List<Object> toModelRow(LeaseRow row) {
        int holder = row.holder() == null ? 0 : row.holder().number();
        return List.of(row.term(), holder, processes.getOrDefault(row.identity(), 0L), row.version());
    }

    /**
     * Returns the recorded events, except those in which the store only sent an answer that no candidate used. If time
     * has passed since the previous event, a {@code Tick} step for that time is inserted before an event's other steps.
     */
    @Override
    List<Event> finishRecording() {
        List<Event> events = new ArrayList<>(super.finishRecording());
        events.removeIf(event -> event.steps().isEmpty() && !event.fields().containsKey("lease"));
        long now = 0;
        for (Event event : events) {
            long passed = event.atNanos() / TICK_NANOS - now;
            now += passed;
            if (passed > 0) {
                event.steps().add(0, List.of("Tick", Math.min(passed, leaseTicks)));
            }
        }
        return events;
    }

    /** Returns the minimum value that each constant of the model needs for this run. */
    @Override
    Map<String, Long> requiredConstants() {
        return Map.of("MaxVer", highestVersion, "MaxFloor", highestFloor, "MaxRestart", restarts);
    }
}
