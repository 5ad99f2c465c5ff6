package dev.regente.kit;

import dev.regente.election.ElectionBuilder;
import dev.regente.election.net.LoopbackPorts;
import java.io.IOException;
import java.util.List;

/**
 * Finds free ports for nodes that all run on one machine, in a test or a demonstration. No process listens on the
 * returned ports, and the operating system does not use them for outgoing connections.
 *
 * <p>The last 200 ports that this process has found stay reserved: this class does not return them to other tests that
 * run in parallel, even if those tests run in other processes of the same user. Unrelated programs may still take the
 * ports, so start the nodes immediately. Thread-safe.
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
     * Finds ports for a program that computes them from one number: the result plus each of these different offsets is
     * a free port.
     *
     * @throws IOException if there are no such ports
     */
    public static int findBase(List<Integer> offsets) throws IOException {
        return LoopbackPorts.findBase(offsets);
    }

    /**
     * Returns a peer list with free ports for the nodes 1 to {@code count}, in the format of {@link
     * ElectionBuilder#peers(String)}, such as {@code 1=127.0.0.1:20481,2=...}.
     *
     * @throws IOException if there are not enough free ports
     */
    public static String peers(int count) throws IOException {
        return LoopbackPorts.peers(count);
    }
}
