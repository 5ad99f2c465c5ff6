package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.StableHash;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The state space of a cluster of kernels within given bounds: its states, the actions possible in each, and their
 * outcomes.
 */
@SuppressWarnings("EnumOrdinal") // limits are in an array by bound
public final class KernelModel implements Model<SystemState> {
    private static final int MAX_NODES = 16;
    private static final int MAX_COUNTED = 126;
    private static final long NODE_BYTES = 1_500;
    private static final long OUTCOME_BYTES = 250;

    private final ExploredCluster cluster;
    private final StateChecks checks;
    private final Bounds bounds;
    private final int[] limits = new int[Bound.values().length];
    private final Network network;
    private final Clocks clocks;
    private final int size;
    private final ThreadLocal<KernelRunner> runner;
    private final Map<Long, CachedNode> nodes = new ConcurrentHashMap<>();
    private final Map<Long, Message> messages = new ConcurrentHashMap<>();
    /** Interns the parts of kernel states to save memory, because most steps change only a small part. */
    private final Map<Value, Value> parts = new ConcurrentHashMap<>();

    private final AtomicLong outcomeCount = new AtomicLong();
    private final AtomicLong beyond = new AtomicLong();
    private final SystemState start;

    /**
     * Creates the states that follow from the start of the processes.
     *
     * @param jumpNanos the length of a clock jump
     */
    public KernelModel(ExploredCluster cluster, Bounds bounds, Network network, long jumpNanos) {
        this(cluster, bounds, network, jumpNanos, null);
    }

    /**
     * Creates the states that follow from a snapshot.
     *
     * @param snapshot null for the start of the processes
     */
    public KernelModel(
            ExploredCluster cluster, Bounds bounds, Network network, long jumpNanos, ClusterSnapshot snapshot) {
        this.cluster = cluster;
        this.checks = cluster.checks();
        this.bounds = bounds;
        this.network = network;
        this.size = cluster.nodes().size();
        if (size > MAX_NODES) {
            throw new IllegalArgumentException("at most " + MAX_NODES + " nodes are explored, not " + size);
        }
        for (Step.Kind kind : Step.Kind.values()) {
            if (kind.bound() != null) {
                int number = bounds.get(kind.bound());
                if (number > MAX_COUNTED) {
                    throw new IllegalArgumentException(
                            kind.bound().word() + " must be at most " + MAX_COUNTED + ", or any");
                }
                limits[kind.bound().ordinal()] = number;
            }
        }
        this.clocks = new Clocks(cluster.nodes(), bounds, jumpNanos);
        boolean slowDisk = bounds.get(Bound.SLOW_DISK) != 0;
        this.runner = ThreadLocal.withInitial(() -> new KernelRunner(cluster, slowDisk));
        InitialStates initial = new InitialStates(this, cluster, network);
        this.start = snapshot == null ? initial.started() : initial.at(snapshot);
    }

    // ------------------------------------------------------------------ shared objects

    CachedNode cached(int place, NodeState state) {
        long hash = Hash.of(StableHash.of(state), place);
        CachedNode known = nodes.get(hash);
        if (known != null) {
            return known;
        }
        Kernel<?> kernel = runner.get().restore(place, state);
        boolean withinBounds = kernel == null || cluster.isWithinBounds(kernel);
        CachedNode made = new CachedNode(withSharedParts(state), hash, checks.fact(state, kernel), withinBounds);
        CachedNode other = nodes.putIfAbsent(hash, made);
        return other == null ? made : other;
    }

    private NodeState withSharedParts(NodeState state) {
        if (!(state.kernel() instanceof Value.Rec whole)) {
            return state;
        }
        Map<String, Value> fields = new TreeMap<>(whole.fields());
        fields.replaceAll((name, part) -> parts.computeIfAbsent(part, same -> same));
        return state.handled(new Value.Rec(whole.name(), fields), state.timers(), state.pending(), state.tickets());
    }

    Message message(int from, int to, Object content) {
        String type = cluster.type(content);
        long hash = Hash.of(from + ">" + to + type + Long.toHexString(StableHash.of(content)));
        return messages.computeIfAbsent(hash, key -> new Message(from, to, content, type, hash));
    }

    // ------------------------------------------------------------------ states

    @Override
    public List<SystemState> initial() {
        return List.of(start);
    }

    @Override
    public long hash(SystemState state) {
        return state.hash;
    }

    @Override
    public List<BrokenProperty> check(SystemState state) {
        List<Object> facts = new ArrayList<>(size);
        for (int node = 0; node < size; node++) {
            facts.add(state.node(node).fact);
        }
        List<BrokenProperty> broken = checks.judge(state.checks.what(), facts);
        List<BrokenProperty> atEnd = checks.judgeEnd(state.checks.what());
        return broken.isEmpty() && !atEnd.isEmpty() && isQuiescent(state) ? atEnd : broken;
    }

    private boolean isQuiescent(SystemState state) {
        for (int node = 0; node < size; node++) {
            NodeState here = state.node(node).state;
            if (here.up()
                    && !(here.timers().isEmpty()
                            && here.pending().isEmpty()
                            && state.messages.next(node).isEmpty())) {
                return false;
            }
        }
        return true;
    }

    // ------------------------------------------------------------------ actions

    private boolean isWithinLimit(SystemState state, Bound bound) {
        int limit = limits[bound.ordinal()];
        return limit < 0 || state.spent(bound.ordinal()) < limit;
    }

    @Override
    public List<Action> actions(SystemState state) {
        List<Action> actions = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            NodeState here = state.node(node).state;
            if (here.up()) {
                addNodeActions(state, node, here, actions);
            } else if (isWithinLimit(state, Bound.RESTARTS) && cluster.mayRestart(here)) {
                actions.add(startAction(state, node));
            }
            if (here.life() > 0 && isWithinLimit(state, Bound.WIPES)) {
                actions.add(KernelAction.of(Step.Kind.WIPE, node, 0));
            }
            if (isWithinLimit(state, Bound.RETURNS)) {
                // A restored copy has at least one record: an empty disk counts as a new one.
                int most = here.durable().values().stream()
                        .mapToInt(List::size)
                        .max()
                        .orElse(0);
                for (int records = 1; records <= most; records++) {
                    actions.add(KernelAction.of(Step.Kind.RETURN, node, records));
                }
            }
        }
        if (isWithinLimit(state, Bound.TICKS)) {
            actions.add(KernelAction.of(Step.Kind.TICK, -1, 0));
        }
        return actions;
    }

    private void addNodeActions(SystemState state, int node, NodeState here, List<Action> actions) {
        for (Message message : state.messages.next(node)) {
            actions.add(KernelAction.of(Step.Kind.DELIVER, message));
            if (network != Network.SET && isWithinLimit(state, Bound.DUPLICATES)) {
                actions.add(KernelAction.of(Step.Kind.DUPLICATE, message));
            }
            if (network != Network.SET && isWithinLimit(state, Bound.LOSSES)) {
                actions.add(KernelAction.of(Step.Kind.DROP, message));
            }
        }
        if (isWithinLimit(state, Bound.TIMERS)) {
            here.timers().forEach(timer -> actions.add(KernelAction.timer(node, timer)));
        }
        if (!here.pending().isEmpty()) {
            actions.add(KernelAction.of(Step.Kind.DURABLE, node, 0));
        }
        if (isWithinLimit(state, Bound.LINKS)) {
            for (int peer = 0; peer < size; peer++) {
                boolean connected = ((here.links() >> peer) & 1) != 0;
                if (peer != node && connected != state.node(peer).state.up()) {
                    actions.add(KernelAction.link(node, peer, !connected));
                }
            }
        }
        if (isWithinLimit(state, Bound.CRASHES)) {
            for (int writes = 0; writes <= here.pending().size(); writes++) {
                actions.add(KernelAction.of(Step.Kind.CRASH, node, writes));
            }
        }
        if (isWithinLimit(state, Bound.ASKS)) {
            actions.addAll(state.node(node)
                    .asks
                    .computeIfAbsent(
                            state.application, application -> cluster.asks(application.what(), node, here).stream()
                                    .map(asking -> KernelAction.ask(node, asking))
                                    .toList()));
        }
    }

    /** Returns the action that starts a process on this node, connected to all running nodes. */
    KernelAction startAction(SystemState state, int node) {
        long connected = 0;
        for (int peer = 0; peer < size && cluster.reportsLinks(); peer++) {
            connected |= peer != node && state.node(peer).state.up() ? 1L << peer : 0;
        }
        return KernelAction.of(Step.Kind.RESTART, node, connected);
    }

    // ------------------------------------------------------------------ outcomes

    @Override
    public List<Outcome<SystemState>> take(SystemState state, Action taken) {
        KernelAction action = (KernelAction) taken;
        List<Outcome<SystemState>> all = new ArrayList<>();
        if (action.kind() == Step.Kind.TICK) {
            for (int way = 0; way < clocks.outcomeCount(); way++) {
                all.add(new Outcome<>(afterClockJump(state, way), clocks.describeOutcome(way), null));
            }
            return all;
        }
        for (CachedNode.Outcome each : outcomes(state, action)) {
            CachedNode.CheckResult judged = judge(state.checks, each);
            BrokenProperty violation = each.violation() == null ? judged.violation() : each.violation();
            all.add(new Outcome<>(after(state, action, each, judged.memory()), each.choice(), violation));
        }
        return all;
    }

    private SystemState afterClockJump(SystemState state, int way) {
        CachedNode[] later = new CachedNode[size];
        for (int node = 0; node < size; node++) {
            KernelAction jump = KernelAction.of(Step.Kind.TICK, node, clocks.jumpNanos(node, way));
            later[node] = outcomes(state, jump).get(0).after();
        }
        return new SystemState(later, state.messages, state.checks, state.application, spent(state, Bound.TICKS));
    }

    private SystemState after(SystemState state, KernelAction action, CachedNode.Outcome outcome, CheckerState memory) {
        boolean received = action.kind() == Step.Kind.DELIVER && network != Network.SET;
        InFlightMessages left =
                received || action.kind() == Step.Kind.DROP ? state.messages.without(action.message()) : state.messages;
        return new SystemState(
                state.nodesWith(action.node(), outcome.after()),
                left.with(outcome.sent()),
                memory,
                action.asking() == null
                        ? state.application
                        : CheckerState.of(action.asking().after()),
                spent(state, action.kind().bound()));
    }

    /**
     * Returns the action counters after one more action under this bound. Unlimited actions are not counted, because
     * the count would make otherwise equal states differ.
     */
    private byte[] spent(SystemState state, Bound bound) {
        return bound != null && limits[bound.ordinal()] > 0 ? state.countersAfter(bound.ordinal()) : state.spent();
    }

    private CachedNode.CheckResult judge(CheckerState memory, CachedNode.Outcome outcome) {
        return outcome.step() == null
                ? new CachedNode.CheckResult(memory, null)
                : outcome.remembered().computeIfAbsent(memory, before -> {
                    List<BrokenProperty> broken = new ArrayList<>();
                    Object after = checks.after(before.what(), outcome.step(), broken::add);
                    return new CachedNode.CheckResult(CheckerState.of(after), broken.isEmpty() ? null : broken.get(0));
                });
    }

    /** Returns the outcomes of an action at its node. They are cached: the kernel runs only for the first call. */
    private List<CachedNode.Outcome> outcomes(SystemState state, KernelAction action) {
        CachedNode node = state.node(action.node());
        List<CachedNode.Outcome> known = node.outcomes.get(action);
        if (known != null) {
            return known;
        }
        List<Step> steps = steps(state, action);
        List<CachedNode.Outcome> made = new ArrayList<>();
        for (Step step : steps) {
            CachedNode after = cached(action.node(), step.after());
            if (after.withinBounds || step.violation() != null) {
                made.add(outcome(action.node(), step, after));
            }
        }
        List<CachedNode.Outcome> other = node.outcomes.putIfAbsent(action, List.copyOf(made));
        if (other == null) { // if two threads took the same action at once, only one counts it
            outcomeCount.addAndGet(made.size());
            beyond.addAndGet(steps.size() - made.size());
        }
        return made;
    }

    private CachedNode.Outcome outcome(int node, Step step, CachedNode after) {
        List<Message> sent = step.sent().stream()
                .map(each -> message(node, cluster.nodes().indexOf(each.to()), each.message()))
                .toList();
        return new CachedNode.Outcome(
                after,
                sent,
                checks.concerns(step) ? step : null,
                step.choice(),
                step.violation() == null ? checks.check(step) : step.violation(),
                new ConcurrentHashMap<>());
    }

    /** Returns the steps that an action may cause: one for each combination of choices of the kernel. */
    List<Step> steps(SystemState state, KernelAction action) {
        return runner.get().steps(state.node(action.node()).state, action);
    }

    // ------------------------------------------------------------------ descriptions

    @Override
    public String describe(SystemState state, Action taken) {
        KernelAction action = (KernelAction) taken;
        if (action.kind() == Step.Kind.TICK) {
            return clocks.describeJump();
        }
        return cluster.nodes().get(action.node()) + " " + action.kind().words()
                + detail(state.node(action.node()).state, action);
    }

    private String detail(NodeState here, KernelAction action) {
        return switch (action.kind()) {
            case DELIVER, DUPLICATE, DROP ->
                " " + action.message().type() + " from " + cluster.nodes().get(action.sender()) + ": "
                        + action.message().content();
            case TIMER -> " " + action.timer();
            case ASK -> ": " + action.asking().ask();
            case DURABLE ->
                " ticket " + here.pending().get(0).ticket() + " of "
                        + here.pending().get(0).store();
            case CRASH ->
                here.pending().isEmpty()
                        ? ""
                        : ", " + action.number() + " of " + here.pending().size() + " writes under way are on the disk";
            case LINK ->
                (action.connected() ? " with " : " lost to ") + cluster.nodes().get((int) action.number());
            default -> "";
        };
    }

    @Override
    public List<String> show(SystemState state) {
        List<String> lines = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            NodeState here = state.node(node).state;
            NodeId id = cluster.nodes().get(node);
            lines.add(id
                    + (here.up() ? " " + here.kernel() : " down")
                    + (here.timers().isEmpty() ? "" : " timers=" + here.timers())
                    + (here.pending().isEmpty() ? "" : " writing=" + here.pending()));
            for (Message each : state.messages.all()) {
                if (each.to() == node) {
                    lines.add("under way: " + each.type() + " "
                            + cluster.nodes().get(each.from()) + "->" + id + ": " + each.content());
                }
            }
        }
        lines.add("remembered: " + state.checks.what());
        return lines;
    }

    /** The nodes, in their order. */
    public List<NodeId> nodes() {
        return cluster.nodes();
    }

    /** Whether a message that was received can be received again. */
    boolean keepsMessages() {
        return network == Network.SET;
    }

    /** The bounds of this space. */
    public Bounds bounds() {
        return bounds;
    }

    // ------------------------------------------------------------------ memory

    @Override
    public int stateBytes() {
        return 250;
    }

    @Override
    public long bytes() {
        return nodes.size() * NODE_BYTES + outcomeCount.get() * OUTCOME_BYTES;
    }

    @Override
    public long beyondBounds() {
        return beyond.get();
    }
}
