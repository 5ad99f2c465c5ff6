package dev.regente.kit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A network with injectable faults for a cluster on this machine. It puts a {@link FaultProxy} between every pair of
 * nodes, and gives each node the proxies' addresses in place of its peers'. Nodes are numbered from 1, and the node
 * with the higher number must open the connection.
 *
 * <pre>{@code
 * try (FaultyNetwork network = FaultyNetwork.of(3, 42)) {
 *     start(1, network.peers(1));
 *     start(2, network.peers(2));
 *     start(3, network.peers(3));
 *     network.link(3, 1).cut();        // node 1 receives nothing from node 3; node 3 still receives from node 1
 * }
 * }</pre>
 */
public final class FaultyNetwork implements AutoCloseable {
    private final int nodes;
    private final List<Integer> ports;
    /**
     * The proxies, indexed by the connecting node and then the accepting node. An entry is null unless the connecting
     * node has the higher number.
     */
    private final FaultProxy[][] proxies;

    private FaultyNetwork(List<Integer> ports, long seed) throws IOException {
        this.nodes = ports.size();
        this.ports = List.copyOf(ports);
        this.proxies = new FaultProxy[nodes + 1][nodes + 1];
        for (int connecting = 2; connecting <= nodes; connecting++) {
            for (int accepting = 1; accepting < connecting; accepting++) {
                InetSocketAddress target =
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(accepting - 1));
                proxies[connecting][accepting] = FaultProxy.to(target, seed * 31 + connecting * 17L + accepting);
            }
        }
    }

    /** Creates a network without faults for the given number of nodes, and chooses a free port for each node. */
    public static FaultyNetwork of(int nodes, long seed) throws IOException {
        checkSize(nodes);
        return at(FreePorts.find(nodes), seed);
    }

    /**
     * Creates a network for nodes that listen on the given loopback ports. The first port belongs to node 1. See {@link
     * FreePorts}.
     */
    public static FaultyNetwork at(List<Integer> ports, long seed) throws IOException {
        checkSize(ports.size());
        return new FaultyNetwork(ports, seed);
    }

    private static void checkSize(int nodes) {
        if (nodes < 2 || nodes > 16) {
            throw new IllegalArgumentException("a FaultyNetwork must have 2 to 16 nodes, not " + nodes);
        }
    }

    /**
     * Returns the peer list with which the node {@code self} must be started, such as {@code 1=127.0.0.1:4711,2=...}.
     */
    public String peers(int self) {
        StringJoiner list = new StringJoiner(",");
        for (int node = 1; node <= nodes; node++) {
            FaultProxy proxy = proxies[requireNode(self)][node];
            list.add(node + "=127.0.0.1:" + (proxy == null ? ports.get(node - 1) : proxy.port()));
        }
        return list.toString();
    }

    /** Returns the traffic direction from node {@code from} to node {@code to}, on which faults can be set. */
    public Direction link(int from, int to) {
        FaultProxy proxy = findProxy(from, to);
        return from > to ? proxy.toTarget() : proxy.toCaller();
    }

    private FaultProxy findProxy(int one, int other) {
        if (requireNode(one) == requireNode(other)) {
            throw new IllegalArgumentException("node " + one + " has no link with itself");
        }
        return proxies[Math.max(one, other)][Math.min(one, other)];
    }

    /** Blocks all traffic from the other nodes to {@code node}. */
    public void cutInbound(int node) {
        otherNodes(node).forEach(other -> link(other, node).cut());
    }

    /** Blocks all traffic from {@code node} to the other nodes. */
    public void cutOutbound(int node) {
        otherNodes(node).forEach(other -> link(node, other).cut());
    }

    /** Blocks all traffic to and from {@code node}. */
    public void isolate(int node) {
        cutInbound(node);
        cutOutbound(node);
    }

    /** Resets the connections between the two given nodes. */
    public void reset(int one, int other) {
        findProxy(one, other).reset();
    }

    /** Ends all faults. */
    public void heal() {
        allProxies().forEach(FaultProxy::heal);
    }

    /** Closes all connections and proxies. */
    @Override
    public void close() {
        allProxies().forEach(FaultProxy::close);
    }

    private int requireNode(int node) {
        if (node < 1 || node > nodes) {
            throw new IllegalArgumentException(
                    "there is no node " + node + "; the nodes are numbered from 1 to " + nodes);
        }
        return node;
    }

    private IntStream otherNodes(int node) {
        return IntStream.rangeClosed(1, nodes).filter(other -> other != requireNode(node));
    }

    private Stream<FaultProxy> allProxies() {
        return Stream.of(proxies).flatMap(Stream::of).filter(Objects::nonNull);
    }
}
