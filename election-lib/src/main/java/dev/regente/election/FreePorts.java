package dev.regente.election;

import dev.regente.election.tcp.LoopbackPorts;
import java.io.IOException;
import java.util.List;

/**
 * Finds free ports for nodes that all run on one machine.
 *
 * @deprecated use {@code dev.regente.kit.FreePorts} of the test kit
 */
@Deprecated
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
     * Returns a peer list for the nodes 1 to {@code count} on free ports, in the format of {@link
     * ElectionBuilder#peers(String)}: {@code 1=127.0.0.1:20481,2=...}
     *
     * @throws IOException if there are not enough free ports
     */
    public static String peers(int count) throws IOException {
        return LoopbackPorts.peers(count);
    }
}
