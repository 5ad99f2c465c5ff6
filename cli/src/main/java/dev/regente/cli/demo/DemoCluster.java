package dev.regente.cli.demo;

import dev.regente.sales.client.model.NodeAddress;
import java.io.IOException;
import java.util.List;

/** The server processes of a demonstration, which can be started and killed by id. */
interface DemoCluster {
    /** Returns the ids of all nodes in ascending order. */
    List<Integer> nodeIds();

    /** Returns the HTTP address of a node, running or not. */
    NodeAddress address(int id);

    boolean isRunning(int id);

    /** Returns the process id of the node, or of its most recent process if it is not running. */
    long pid(int id);

    /** Starts a stopped node with its existing data. */
    void start(int id) throws IOException;

    /** Kills a node, and returns when its process has ended. */
    void kill(int id);

    default boolean areAllRunning() {
        return nodeIds().stream().allMatch(this::isRunning);
    }

    /** Returns the principal: the node with the highest id, which is the elected leader when all nodes are healthy. */
    default int principal() {
        return nodeIds().get(nodeIds().size() - 1);
    }
}
