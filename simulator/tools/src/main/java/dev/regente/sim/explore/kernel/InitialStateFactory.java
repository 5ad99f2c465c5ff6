package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.search.Model;
import java.util.List;
import java.util.Map;

/**
 * Creates the initial state for the model checker. The startup of the processes is not explored, so all its writes are
 * made durable at once. Its messages are delivered too, if {@link ExploredCluster#deliversStartupMessagesFirst} is
 * true.
 */
record InitialStateFactory(KernelModel model, ExploredCluster cluster, Network network) {
    private static final int MAX_MESSAGES = 10_000;
    /** The initial clock value. It is not zero, in order to expose protocols that treat a time of zero as "never". */
    private static final long FIRST_NANOS = 1_000_000_000_000L;

    private int nodeCount() {
        return cluster.nodes().size();
    }

    /** Returns the state in which all processes run and are connected. */
    SystemState createStartedState() {
        CachedNode[] nodes = new CachedNode[nodeCount()];
        for (int node = 0; node < nodeCount(); node++) {
            nodes[node] = model.internNode(node, NodeState.createDown(0, 0, 0, FIRST_NANOS, Map.of()));
        }
        SystemState state = createState(
                nodes,
                InFlightMessages.empty(network),
                CheckerState.of(cluster.checks().initialMemory()));
        for (int node = 0; node < nodeCount(); node++) {
            if (!cluster.initiallyDownNodes().contains(cluster.nodes().get(node))) {
                state = applyAndSync(state, model.createStartAction(state, node));
            }
        }
        if (cluster.reportsConnectionChanges()) {
            state = connectAll(state);
        }
        return (cluster.deliversStartupMessagesFirst() ? deliverAll(state) : state).withCountersReset();
    }

    private SystemState createState(CachedNode[] nodes, InFlightMessages messages, CheckerState checks) {
        return new SystemState(
                nodes,
                messages,
                checks,
                CheckerState.of(cluster.initialApplicationState()),
                new byte[Bound.values().length]);
    }

    private SystemState connectAll(SystemState state) {
        SystemState now = state;
        for (int node = 0; node < nodeCount(); node++) {
            for (int peer = 0; peer < nodeCount(); peer++) {
                NodeState here = now.node(node).state;
                boolean knows = ((here.links() >> peer) & 1) != 0;
                if (node != peer && here.up() && now.node(peer).state.up() && !knows) {
                    now = applyAndSync(now, KernelAction.ofLinkChange(node, peer, true));
                }
            }
        }
        return now;
    }

    private SystemState deliverAll(SystemState state) {
        SystemState now = state;
        for (int i = 0; i < MAX_MESSAGES; i++) {
            SystemState before = now;
            List<InFlightMessage> waiting = before.messages.all().stream()
                    .filter(message -> before.node(message.to()).state.up())
                    .toList();
            if (waiting.isEmpty()) {
                break;
            }
            now = applyAndSync(now, KernelAction.of(Step.Kind.DELIVER, waiting.get(0)));
        }
        return now;
    }

    /** Returns the state after an action, with all writes durable. */
    private SystemState applyAndSync(SystemState state, KernelAction action) {
        SystemState now = applyAction(state, action);
        while (!now.node(action.node()).state.pending().isEmpty()) {
            now = applyAction(now, KernelAction.of(Step.Kind.DURABLE, action.node(), 0));
        }
        return now;
    }

    private SystemState applyAction(SystemState state, KernelAction action) {
        // Remove the message here, because Network.SET keeps delivered messages, so deliverAll would never finish.
        boolean remains = network == Network.SET && action.message() != null;
        SystemState before = remains ? state.with(state.messages.without(action.message())) : state;
        Model.Outcome<SystemState> outcome = model.take(before, action).get(0);
        if (outcome.violation() != null) {
            throw new IllegalArgumentException("a property is already violated at the start: " + outcome.violation());
        }
        return outcome.state();
    }

    SystemState createFromSnapshot(ClusterSnapshot snapshot) {
        CachedNode[] nodes = new CachedNode[nodeCount()];
        for (int node = 0; node < nodeCount(); node++) {
            nodes[node] = model.internNode(node, snapshot.nodes().get(node));
        }
        List<InFlightMessage> sent = snapshot.messages().stream()
                .map(each -> model.internMessage(each.from(), each.to(), each.message()))
                .toList();
        return createState(nodes, InFlightMessages.empty(network).with(sent), CheckerState.of(snapshot.memory()));
    }
}
