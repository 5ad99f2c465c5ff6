package dev.regente.sim.sales;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaConfig;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.explore.kernel.ExploredCluster;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Defines a cluster of replicas for exhaustive state-space search. The leader election is modelled only by its
 * guarantee that each token (term number) is granted to one node, so any node may get any token at any time. Clients
 * may ask a leader that accepts proposals to append the next of a fixed number of values.
 */
final class ExploredReplicaCluster implements ExploredCluster {
    private final List<NodeId> nodes;
    private final Roster roster;
    private final Set<ReplicaRule> removed;
    private final int terms;
    private final int values;
    private final boolean rejoins;
    private final int[] holders;
    private final ReplicaConfig config;
    private final StateChecks checks = new ReplicaStateChecks();

    /**
     * Creates a cluster.
     *
     * @param size the number of nodes
     * @param terms the highest token that the election may grant
     * @param values the maximum number of values that clients propose
     * @param removed the safety rules that the replicas do not enforce
     * @param rejoins whether a node that lost its disk votes again at once, which the real server does not allow
     * @param entries the maximum number of entries per message
     * @param holders the nodes that get the tokens 1, 2 and so on; empty to let any node get any token. Fixing the
     *     holders helps to find a bug quickly, but a search that then finds no bug does not prove the protocol correct
     */
    ExploredReplicaCluster(
            int size, int terms, int values, Set<ReplicaRule> removed, boolean rejoins, int entries, int... holders) {
        this.roster = Roster.of(size);
        this.nodes = roster.ids();
        this.terms = terms;
        this.values = values;
        this.removed = Set.copyOf(removed);
        this.rejoins = rejoins;
        this.holders = holders.clone();
        this.config = new ReplicaConfig(
                ReplicaConfig.Timing.DEFAULTS,
                new ReplicaConfig.Limits(entries, 1_000, 64, 2, 64, 20, 10_000, 8 * 1024 * 1024));
    }

    @Override
    public List<NodeId> nodes() {
        return nodes;
    }

    @Override
    public Kernel<?> createKernel(NodeId node, boolean restarted) {
        return new ReplicaKernel(roster, node, config, 0, Position.START, removed);
    }

    @Override
    public boolean mayRestart(NodeState node) {
        return rejoins || node.wipes() == 0;
    }

    @Override
    public boolean reportsConnectionChanges() {
        return false;
    }

    @Override
    public StateChecks propertyChecks() {
        return checks;
    }

    /**
     * The requests that the election and the clients have made so far.
     *
     * @param values the number of proposals
     * @param given for each token that has been granted, the index of the node that holds it
     */
    private record RequestsSoFar(long values, Map<Integer, Integer> given) {}

    @Override
    public Object initialApplicationState() {
        return new RequestsSoFar(0, Map.of());
    }

    @Override
    public List<PossibleRequest> listRequests(Object application, int node, NodeState state) {
        List<PossibleRequest> all = new ArrayList<>();
        RequestsSoFar asked = (RequestsSoFar) application;
        Value.Rec kernel = (Value.Rec) state.kernel();
        long leads = kernel.rec("coordinator").num("term");
        long promised = kernel.rec("shared").rec("journal").num("promised");
        for (int token = 1; token <= terms; token++) {
            if (holders.length >= token && holders[token - 1] != node + 1) {
                continue;
            }
            Integer holder = asked.given().get(token);
            if (holder == null && token > promised) {
                Map<Integer, Integer> more = new TreeMap<>(asked.given());
                more.put(token, node);
                all.add(new PossibleRequest(new ReplicaRequest.Lead(token), new RequestsSoFar(asked.values(), more)));
            } else if (holder != null && holder == node && token == promised && token != leads) {
                // The election may give the token again to a restarted process.
                all.add(new PossibleRequest(new ReplicaRequest.Lead(token), asked));
            }
        }
        long next = asked.values() + 1;
        if (next <= values && kernel.rec("coordinator").text("phase").equals("SERVING")) {
            Value.Bytes payload = Value.of(("v" + next).getBytes(StandardCharsets.UTF_8));
            all.add(new PossibleRequest(
                    new ReplicaRequest.Propose(next, payload), new RequestsSoFar(next, asked.given())));
        }
        return all;
    }
}
