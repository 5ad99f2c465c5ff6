package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.search.Model;
import java.util.List;
import java.util.Map;

/**
 * Creates the state from which the model checker starts: either a newly started cluster, or a snapshot of a recorded
 * run.
 *
 * <p>The model checker does not explore the startup of the processes. This class therefore makes all writes of the
 * startup durable at once. If {@link ExploredCluster#deliversStartupMessagesFirst} is true, it also delivers the
 * messages that are sent during the startup.
 */
record InitialStateFactory(KernelModel model, ExploredCluster cluster, Network network) {
    private static final int MAX_MESSAGES = 10_000;
    /** The initial clock value. It is not zero, in order to expose protocols that treat a time of zero as "never". */
    private static final long FIRST_NANOS = 1_000_000_000_000L;

    /** Ends the startup at the step that has violated a property. */
    @SuppressWarnings("serial")
    static final class ViolatedAtStart extends RuntimeException {
        final Model.Outcome<SystemState> outcome;

        ViolatedAtStart(Model.Outcome<SystemState> outcome) {
            this.outcome = outcome;
        }
    }

    private int nodeCount() {
        return cluster.nodes().size();
    }

    /** Returns the state in which all processes run and are connected. */
    SystemState createStartedState() {
        CachedNodeState[] nodes = new CachedNodeState[nodeCount()];
        for (int node = 0; node < nodeCount(); node++) {
            nodes[node] = model.internNode(node, NodeState.createDown(0, 0, 0, FIRST_NANOS, Map.of()));
        }
        SystemState state = createState(
                nodes,
                InFlightMessages.empty(network),
                HashedState.of(cluster.propertyChecks().initialMemory()));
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

    private SystemState createState(CachedNodeState[] nodes, InFlightMessages messages, HashedState checks) {
        return new SystemState(
                nodes,
                messages,
                checks,
                HashedState.of(cluster.initialApplicationState()),
                new byte[Bound.values().length]);
    }

    private SystemState connectAll(SystemState state) {
        SystemState now = state;
        for (int node = 0; node < nodeCount(); node++) {
            for (int peer = 0; peer < nodeCount(); peer++) {
                NodeState here = now.nodeAt(node).state;
                boolean knows = ((here.links() >> peer) & 1) != 0;
                if (node != peer && here.up() && now.nodeAt(peer).state.up() && !knows) {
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
                    .filter(message -> before.nodeAt(message.to()).state.up())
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
        while (!now.nodeAt(action.node()).state.pending().isEmpty()) {
            now = applyAction(now, KernelAction.of(Step.Kind.DURABLE, action.node(), 0));
        }
        return now;
    }

    private SystemState applyAction(SystemState state, KernelAction action) {
        // A network of the kind SET keeps a message after its delivery, so that it can be delivered again. Remove the
        // message here, because otherwise deliverAll would never run out of messages.
        boolean remains = network == Network.SET && action.message() != null;
        SystemState before = remains ? state.withMessages(state.messages.without(action.message())) : state;
        Model.Outcome<SystemState> outcome = model.take(before, action).get(0);
        if (outcome.violation() != null) {
            throw new ViolatedAtStart(outcome);
        }
        return outcome.state();
    }

    SystemState createFromSnapshot(ClusterSnapshot snapshot) {
        CachedNodeState[] nodes = new CachedNodeState[nodeCount()];
        for (int node = 0; node < nodeCount(); node++) {
            nodes[node] = model.internNode(node, snapshot.nodes().get(node));
        }
        List<InFlightMessage> sent = snapshot.messages().stream()
                .map(each -> model.internMessage(each.from(), each.to(), each.message()))
                .toList();
        return createState(nodes, InFlightMessages.empty(network).withAdded(sent), HashedState.of(snapshot.memory()));
    }
}
