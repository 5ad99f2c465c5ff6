package dev.regente.kit;

import dev.regente.election.ElectionBuilder;
import dev.regente.election.tcp.LoopbackPorts;
import java.io.IOException;
import java.util.List;

/**
 * Finds ports for nodes that all run on one machine, in a test or a demonstration. Nobody listens on them, and the
 * system uses them for no outgoing connection. Tests that run in parallel, also in other processes of the same user, do not
 * get any of the last 200 ports that this process has found. Other programs may take them: start the nodes at once. Thread-safe.
 */
public final class FreePorts {
    private FreePorts() {}

    /**
     * Finds {@code count} free ports of the loopback address, all different.
     *
     * @throws IOException if there are not enough free ports
     */
    public static List<Integer> find(int count) throws IOException {
        return LoopbackPorts.find(count);
    }

    /**
     * Returns nodes 1 to {@code count} in the form of {@link ElectionBuilder#peers(String)}: {@code
     * 1=127.0.0.1:20481,2=...}
     *
     * @throws IOException if there are not enough free ports
     */
    public static String peers(int count) throws IOException {
        return LoopbackPorts.peers(count);
    }
}
