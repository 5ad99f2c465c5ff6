package dev.regente.election.picocli;

import dev.regente.election.ElectionBuilder;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for commands that run a node. Its option {@code --members-changed-by} restricts which nodes'
 * certificates may be used to change the members of the cluster, and {@code --join} lets a new node add itself.
 * {@code --instance-name} names the node.
 */
public final class MemberOptions {
    @Option(
            names = "--instance-name",
            paramLabel = "NAME",
            description = "The name by which people know this node (default: the name of the pod or host).")
    private String instanceName;

    @Option(
            names = "--members-changed-by",
            split = ",",
            paramLabel = "N",
            description = {
                "Node numbers whose TLS certificates may be used to add, remove and move members (default: all, except",
                "those of removed nodes). Use the same value on all nodes."
            })
    private int[] changedBy;

    @Option(
            names = "--join",
            description = "If a cluster runs without this node, ask its leader to add it. All nodes may have this"
                    + " option.")
    private boolean joins;

    /** Applies the options to the builder. */
    public void describe(ElectionBuilder builder) {
        if (instanceName != null) {
            builder.instanceName(instanceName);
        }
        if (joins) {
            builder.joinIfRunning();
        }
        if (changedBy != null) {
            builder.membersChangedBy(changedBy);
        }
    }
}
