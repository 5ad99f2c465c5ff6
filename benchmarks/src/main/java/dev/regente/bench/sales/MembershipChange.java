package dev.regente.bench.sales;

import dev.regente.election.Election;
import dev.regente.election.Members;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One membership change in a running cluster: a new node joins, or a node leaves permanently.
 *
 * @param node the id of the node that joins or leaves
 */
record MembershipChange(boolean joins, int node) {
    /**
     * The sequence of changes that replaces every node of a three-node cluster: nodes 4, 5 and 6 take the place of
     * nodes 1, 2 and 3. In between, the cluster has up to five nodes.
     */
    static final List<MembershipChange> ALL = List.of(
            new MembershipChange(true, 4),
            new MembershipChange(true, 5),
            new MembershipChange(false, 1),
            new MembershipChange(false, 2),
            new MembershipChange(true, 6),
            new MembershipChange(false, 3));

    private static final int TIMEOUT_MINUTES = 3;

    /** Starts the change in the background. The caller can inject faults while the change is in progress. */
    CompletableFuture<Void> begin(ChaosCluster cluster) throws IOException {
        if (joins) {
            cluster.servers().processes().start(node);
        }
        String peers = cluster.servers().formatPeers(cluster.memberIds());
        Members members = Election.builder("sales")
                .node(cluster.memberIds().get(0))
                .peers(peers)
                .volatileData()
                .build()
                .members();
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        if (joins) {
                            members.add(
                                    node,
                                    cluster.servers().formatPeers(List.of(node)).substring(2),
                                    step -> {});
                        } else {
                            members.remove(node, step -> {});
                        }
                    } catch (Members.RefusedException | InterruptedException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    /**
     * Waits until the change is done, and updates the cluster's member list. If a node has left, its process is
     * stopped.
     */
    void awaitCompletion(ChaosCluster cluster, CompletableFuture<Void> change)
            throws IOException, InterruptedException {
        try {
            change.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(this + " did not complete: " + e, e);
        }
        cluster.completeMembershipChange(this);
    }

    @Override
    public String toString() {
        return "node " + node + (joins ? " joins" : " leaves");
    }
}
