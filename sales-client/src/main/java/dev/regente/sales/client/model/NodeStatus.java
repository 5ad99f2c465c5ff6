package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The state of the cluster as one node sees it.
 *
 * @param cluster the node's response, or null if it did not respond
 * @param trouble the reason why the node did not respond, or null if it did
 */
public record NodeStatus(NodeAddress address, JsonNode cluster, String trouble) {
    public boolean hasResponded() {
        return cluster != null;
    }
}
