package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The result of asking one node for its view of the cluster.
 *
 * @param address the node that was asked
 * @param cluster the node's JSON response, or null if it did not respond
 * @param trouble the reason why the node did not respond, or null if it did
 */
public record NodeStatus(NodeAddress address, JsonNode cluster, String trouble) {
    public boolean hasResponded() {
        return cluster != null;
    }
}
