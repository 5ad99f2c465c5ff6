package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.StableHash;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.property.Evidence;
import dev.regente.sim.scenario.Detector;
import dev.regente.sim.scenario.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Defines the state space that the model checker explores for a cluster of {@linkplain Kernel kernels}: the initial
 * state, the actions that are possible in each state, and the outcomes of these actions. The state space is limited by
 * {@code Bounds}, such as a maximum number of crashes.
 */
// The limits are stored in an array that is indexed by the ordinal of the bound.
@SuppressWarnings("EnumOrdinal")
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
    private final ClockJumps clocks;
    private final int size;
    private final ThreadLocal<KernelRunner> runner;
    private final Map<Long, CachedNodeState> nodes = new ConcurrentHashMap<>();
    private final Map<Long, InFlightMessage> messages = new ConcurrentHashMap<>();
    /**
     * Holds one shared instance of each distinct value of a top-level field of a kernel's state. Sharing saves memory,
     * because most steps change only a few fields.
     */
    private final Map<Value, Value> parts = new ConcurrentHashMap<>();

    private final AtomicLong outcomeCount = new AtomicLong();
    private final AtomicLong stepsBeyondBounds = new AtomicLong();
    private final Outcome<SystemState> start;
    private final Evidence evidence = new Evidence();
    private volatile boolean electedWithTerm;
    private volatile boolean electedWithoutTerm;
    private volatile boolean clockWasRead;
    private volatile boolean reachedEnd;

    /**
     * Creates a model whose initial state is a newly started cluster.
     *
     * @param jumpNanos the length of a clock jump
     */
    public KernelModel(ExploredCluster cluster, Bounds bounds, Network network, long jumpNanos) {
        this(cluster, bounds, network, jumpNanos, null);
    }

    /**
     * Creates a model whose initial state is a snapshot.
     *
     * @param snapshot the initial state, or null for a newly started cluster
     */
    public KernelModel(
            ExploredCluster cluster, Bounds bounds, Network network, long jumpNanos, ClusterSnapshot snapshot) {
        this.cluster = cluster;
        this.checks = cluster.propertyChecks();
        this.bounds = bounds;
        this.network = network;
        this.size = cluster.nodes().size();
        if (size > MAX_NODES) {
            throw new IllegalArgumentException("explore supports at most " + MAX_NODES + " nodes, not " + size);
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
        this.clocks = new ClockJumps(cluster.nodes(), bounds, jumpNanos);
        boolean slowDisk = bounds.get(Bound.SLOW_DISK) != 0;
        this.runner = ThreadLocal.withInitial(() -> new KernelRunner(cluster, slowDisk));
        this.start = createStart(snapshot);
    }

    private Outcome<SystemState> createStart(ClusterSnapshot snapshot) {
        InitialStateFactory initial = new InitialStateFactory(this, cluster, network);
        if (snapshot != null) {
            // The search does not see the elections before the snapshot.
            evidence.add(Subject.LEADER, Subject.TERM, Subject.ELECTION, Subject.FOLLOWER, Subject.ANNOUNCEMENT);
            return new Outcome<>(initial.createFromSnapshot(snapshot), "", null);
        }
        try {
            return new Outcome<>(initial.createStartedState(), "", null);
        } catch (InitialStateFactory.ViolatedAtStart e) {
            return e.outcome;
        }
    }

    /** Returns the property that the start of the processes has violated, or null. */
    public BrokenProperty violationAtStart() {
        return start.violation();
    }

    /** Returns what the explored steps have contained. Use it only after the search. */
    public Evidence evidence() {
        return evidence;
    }

    // ------------------------------------------------------------------ shared objects

    CachedNodeState internNode(int nodeIndex, NodeState state) {
        long hash = ContentHashes.of(StableHash.of(state), nodeIndex);
        CachedNodeState known = nodes.get(hash);
        if (known != null) {
            return known;
        }
        Kernel<?> kernel = runner.get().restoreKernel(nodeIndex, state);
        boolean withinBounds = kernel == null || cluster.isWithinBounds(kernel);
        CachedNodeState made =
                new CachedNodeState(internKernelState(state), hash, checks.extractFact(state, kernel), withinBounds);
        CachedNodeState other = nodes.putIfAbsent(hash, made);
        return other == null ? made : other;
    }

    private NodeState internKernelState(NodeState state) {
        if (!(state.kernel() instanceof Value.Rec whole)) {
            return state;
        }
        Map<String, Value> fields = new TreeMap<>(whole.fields());
        fields.replaceAll((name, part) -> parts.computeIfAbsent(part, same -> same));
        return state.afterEvent(new Value.Rec(whole.name(), fields), state.timers(), state.pending(), state.tickets());
    }

    InFlightMessage internMessage(int from, int to, Object content) {
        String type = cluster.messageType(content);
        long hash = ContentHashes.of(from + ">" + to + type + Long.toHexString(StableHash.of(content)));
        return messages.computeIfAbsent(hash, key -> new InFlightMessage(from, to, content, type, hash));
    }

    // ------------------------------------------------------------------ states

    @Override
    public List<SystemState> initial() {
        return List.of(start.state());
    }

    @Override
    public long hash(SystemState state) {
        return state.hash;
    }

    @Override
    public List<BrokenProperty> check(SystemState state) {
        if (start.violation() != null) {
            return List.of(start.violation());
        }
        List<Object> facts = new ArrayList<>(size);
        for (int node = 0; node < size; node++) {
            facts.add(state.nodeAt(node).fact);
        }
        List<BrokenProperty> broken = checks.checkState(state.checks.what(), facts);
        List<BrokenProperty> atEnd = checks.checkFinalState(state.checks.what());
        if (!reachedEnd && isQuiescent(state)) {
            reachedEnd = true;
        }
        return broken.isEmpty() && !atEnd.isEmpty() && isQuiescent(state) ? atEnd : broken;
    }

    private boolean isQuiescent(SystemState state) {
        for (int node = 0; node < size; node++) {
            NodeState here = state.nodeAt(node).state;
            if (here.up()
                    && !(here.timers().isEmpty()
                            && here.pending().isEmpty()
                            && state.messages.findDeliverable(node).isEmpty())) {
                return false;
            }
        }
        return true;
    }

    // ------------------------------------------------------------------ actions

    private boolean allowsAnotherAction(SystemState state, Bound bound) {
        int limit = limits[bound.ordinal()];
        return limit < 0 || state.actionCount(bound.ordinal()) < limit;
    }

    @Override
    public List<Action> actions(SystemState state) {
        List<Action> actions = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            NodeState here = state.nodeAt(node).state;
            if (here.up()) {
                addNodeActions(state, node, here, actions);
            } else if (allowsAnotherAction(state, Bound.RESTARTS) && cluster.mayRestart(here)) {
                actions.add(createStartAction(state, node));
            }
            if (here.life() > 0 && allowsAnotherAction(state, Bound.WIPES)) {
                actions.add(KernelAction.of(Step.Kind.WIPE, node, 0));
            }
            if (allowsAnotherAction(state, Bound.RETURNS)) {
                // Try each number of records that the backup may contain. Zero is left out, because an empty disk
                // counts as a new disk and not as a backup.
                int most = here.durable().values().stream()
                        .mapToInt(List::size)
                        .max()
                        .orElse(0);
                for (int records = 1; records <= most; records++) {
                    actions.add(KernelAction.of(Step.Kind.RETURN, node, records));
                }
            }
        }
        if (allowsAnotherAction(state, Bound.TICKS)) {
            actions.add(KernelAction.of(Step.Kind.TICK, -1, 0));
        }
        return actions;
    }

    private void addNodeActions(SystemState state, int node, NodeState here, List<Action> actions) {
        for (InFlightMessage message : state.messages.findDeliverable(node)) {
            actions.add(KernelAction.of(Step.Kind.DELIVER, message));
            if (network != Network.SET && allowsAnotherAction(state, Bound.DUPLICATES)) {
                actions.add(KernelAction.of(Step.Kind.DUPLICATE, message));
            }
            if (network != Network.SET && allowsAnotherAction(state, Bound.LOSSES)) {
                actions.add(KernelAction.of(Step.Kind.DROP, message));
            }
        }
        if (allowsAnotherAction(state, Bound.TIMERS)) {
            here.timers().forEach(timer -> actions.add(KernelAction.ofTimer(node, timer)));
        }
        if (!here.pending().isEmpty()) {
            actions.add(KernelAction.of(Step.Kind.DURABLE, node, 0));
        }
        if (allowsAnotherAction(state, Bound.LINKS)) {
            addLinkActions(state, node, here, actions);
        }
        if (allowsAnotherAction(state, Bound.CRASHES)) {
            for (int writes = 0; writes <= here.pending().size(); writes++) {
                actions.add(KernelAction.of(Step.Kind.CRASH, node, writes));
            }
        }
        if (allowsAnotherAction(state, Bound.ASKS)) {
            actions.addAll(state.nodeAt(node)
                    .applicationRequests
                    .computeIfAbsent(
                            state.application,
                            application -> cluster.listRequests(application.what(), node, here).stream()
                                    .map(asking -> KernelAction.ofRequest(node, asking))
                                    .toList()));
        }
    }

    private void addLinkActions(SystemState state, int node, NodeState here, List<Action> actions) {
        boolean mayErr = cluster.detector().kind() == Detector.Kind.EVENTUALLY_PERFECT;
        for (int peer = 0; peer < size; peer++) {
            boolean connected = ((here.links() >> peer) & 1) != 0;
            boolean unreported = (here.links() & NodeState.unreportedBit(peer)) != 0;
            boolean up = state.nodeAt(peer).state.up();
            if (peer != node && (connected != up || unreported || (connected && mayErr))) {
                actions.add(KernelAction.ofLinkChange(node, peer, up && !connected));
            }
        }
    }

    /** Returns the action that starts a process on {@code node}, connected to all running nodes. */
    KernelAction createStartAction(SystemState state, int node) {
        long connected = 0;
        for (int peer = 0; peer < size && cluster.reportsConnectionChanges(); peer++) {
            if (peer != node && state.nodeAt(peer).state.up()) {
                connected |= 1L << peer;
            } else if (peer != node && cluster.detector().oracle()) {
                connected |= NodeState.unreportedBit(peer);
            }
        }
        return KernelAction.of(Step.Kind.RESTART, node, connected);
    }

    // ------------------------------------------------------------------ outcomes

    /** Executes an action, and returns its possible outcomes. */
    @Override
    public List<Outcome<SystemState>> take(SystemState state, Action taken) {
        KernelAction action = (KernelAction) taken;
        List<Outcome<SystemState>> all = new ArrayList<>();
        if (action.kind() == Step.Kind.TICK) {
            for (int outcomeIndex = 0; outcomeIndex < clocks.outcomeCount(); outcomeIndex++) {
                all.add(new Outcome<>(applyClockJump(state, outcomeIndex), clocks.describeOutcome(outcomeIndex), null));
            }
            return all;
        }
        for (CachedNodeState.Outcome each : computeOutcomes(state, action)) {
            CachedNodeState.CheckResult judged = checkOutcome(state.checks, each);
            BrokenProperty violation = each.violation() == null ? judged.violation() : each.violation();
            all.add(new Outcome<>(applyOutcome(state, action, each, judged.memory()), each.choice(), violation));
        }
        return all;
    }

    private SystemState applyClockJump(SystemState state, int outcomeIndex) {
        CachedNodeState[] later = new CachedNodeState[size];
        for (int node = 0; node < size; node++) {
            KernelAction jump = KernelAction.of(Step.Kind.TICK, node, clocks.clockAdvanceNanos(node, outcomeIndex));
            later[node] = computeOutcomes(state, jump).get(0).after();
        }
        return new SystemState(
                later, state.messages, state.checks, state.application, computeNextActionCounts(state, Bound.TICKS));
    }

    private SystemState applyOutcome(
            SystemState state, KernelAction action, CachedNodeState.Outcome outcome, HashedState memory) {
        boolean received = action.kind() == Step.Kind.DELIVER && network != Network.SET;
        InFlightMessages left =
                received || action.kind() == Step.Kind.DROP ? state.messages.without(action.message()) : state.messages;
        return new SystemState(
                state.copyNodesWith(action.node(), outcome.after()),
                left.withAdded(outcome.sent()),
                memory,
                action.asking() == null
                        ? state.application
                        : HashedState.of(action.asking().after()),
                computeNextActionCounts(state, action.kind().bound()));
    }

    /**
     * Returns the action counters with the counter for {@code bound} increased by one. If actions of this kind are
     * unlimited, the counters are returned unchanged, because counting would make otherwise equal states differ.
     */
    private byte[] computeNextActionCounts(SystemState state, Bound bound) {
        return bound != null && limits[bound.ordinal()] > 0
                ? state.copyCountsAndIncrement(bound.ordinal())
                : state.actionCounts();
    }

    private CachedNodeState.CheckResult checkOutcome(HashedState memory, CachedNodeState.Outcome outcome) {
        return outcome.step() == null
                ? new CachedNodeState.CheckResult(memory, null)
                : outcome.remembered().computeIfAbsent(memory, before -> {
                    List<BrokenProperty> broken = new ArrayList<>();
                    Object after = checks.updateMemory(before.what(), outcome.step(), broken::add);
                    return new CachedNodeState.CheckResult(
                            HashedState.of(after), broken.isEmpty() ? null : broken.get(0));
                });
    }

    /**
     * Returns the outcomes of an action for the node on which it happens. The result is cached, so the kernel runs only
     * once for each combination of node state and action.
     */
    private List<CachedNodeState.Outcome> computeOutcomes(SystemState state, KernelAction action) {
        CachedNodeState node = state.nodeAt(action.node());
        List<CachedNodeState.Outcome> known = node.outcomes.get(action);
        if (known != null) {
            return known;
        }
        List<Step> steps = computeSteps(state, action);
        List<CachedNodeState.Outcome> made = new ArrayList<>();
        for (Step step : steps) {
            CachedNodeState after = internNode(action.node(), step.after());
            if (after.withinBounds || step.violation() != null) {
                made.add(createOutcome(action.node(), step, after));
            }
        }
        List<CachedNodeState.Outcome> other = node.outcomes.putIfAbsent(action, List.copyOf(made));
        // If two threads computed the same action concurrently, only the first one updates the counters.
        if (other == null) {
            outcomeCount.addAndGet(made.size());
            stepsBeyondBounds.addAndGet(steps.size() - made.size());
        }
        return made;
    }

    private CachedNodeState.Outcome createOutcome(int node, Step step, CachedNodeState after) {
        for (Notice notice : step.notices()) {
            if (notice instanceof ElectionNotice.Elected elected && elected.token() != 0) {
                electedWithTerm = true;
            } else if (notice instanceof ElectionNotice.Elected) {
                electedWithoutTerm = true;
            }
        }
        if (runner.get().wasClockRead()) {
            clockWasRead = true;
        }
        List<InFlightMessage> sent = step.sent().stream()
                .map(each -> internMessage(node, cluster.nodes().indexOf(each.to()), each.message()))
                .toList();
        synchronized (evidence) {
            step.notices().forEach(evidence::addNotice);
            sent.forEach(message -> evidence.addMessageType(message.type()));
        }
        return new CachedNodeState.Outcome(
                after,
                sent,
                checks.affectsMemory(step) ? step : null,
                step.choice(),
                step.violation() == null ? checks.checkStep(step) : step.violation(),
                new ConcurrentHashMap<>());
    }

    /** Returns the steps that an action may cause: one for each combination of the kernel's random choices. */
    List<Step> computeSteps(SystemState state, KernelAction action) {
        return runner.get().computeSteps(state.nodeAt(action.node()).state, action);
    }

    // ------------------------------------------------------------------ descriptions

    @Override
    public String describe(SystemState state, Action taken) {
        KernelAction action = (KernelAction) taken;
        if (action.kind() == Step.Kind.TICK) {
            return clocks.describeJump();
        }
        return cluster.nodes().get(action.node()) + " " + action.kind().description()
                + describeDetails(state.nodeAt(action.node()).state, action);
    }

    private String describeDetails(NodeState here, KernelAction action) {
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

    /** Describes a state, with a line for each node and each message in flight. */
    @Override
    public List<String> show(SystemState state) {
        List<String> lines = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            NodeState here = state.nodeAt(node).state;
            NodeId id = cluster.nodes().get(node);
            lines.add(id
                    + (here.up() ? " " + here.kernel() : " down")
                    + (here.timers().isEmpty() ? "" : " timers=" + here.timers())
                    + (here.pending().isEmpty() ? "" : " writing=" + here.pending()));
            for (InFlightMessage each : state.messages.all()) {
                if (each.to() == node) {
                    lines.add("under way: " + each.type() + " "
                            + cluster.nodes().get(each.from()) + "->" + id + ": " + each.content());
                }
            }
        }
        lines.add("remembered: " + state.checks.what());
        return lines;
    }

    /** Returns the ids of the nodes, in the order in which the cluster lists them. */
    public List<NodeId> nodes() {
        return cluster.nodes();
    }

    /** Returns true if a message that was delivered can be delivered again. */
    boolean canRedeliverMessages() {
        return network == Network.SET;
    }

    /** Returns whether the steps so far have elected leaders, but none with a term. */
    public boolean hasOnlyLeadersWithoutTerm() {
        return electedWithoutTerm && !electedWithTerm;
    }

    /** Returns whether the search so far has found a state in which no message, timer or write is left. */
    public boolean hasFiniteRun() {
        return reachedEnd;
    }

    /** Returns whether a kernel has read its clock in the steps so far. */
    public boolean wasClockRead() {
        return clockWasRead;
    }

    /** Returns the cluster whose states these are. */
    public ExploredCluster cluster() {
        return cluster;
    }

    /** Returns the bounds of this state space. */
    public Bounds bounds() {
        return bounds;
    }

    // ------------------------------------------------------------------ memory

    @Override
    public int stateBytes() {
        return 250;
    }

    /** Estimates the memory that the caches use. */
    @Override
    public long bytes() {
        return nodes.size() * NODE_BYTES + outcomeCount.get() * OUTCOME_BYTES;
    }

    /** Returns the number of outcomes that were skipped because they exceed a bound. */
    @Override
    public long beyondBounds() {
        return stepsBeyondBounds.get();
    }
}
