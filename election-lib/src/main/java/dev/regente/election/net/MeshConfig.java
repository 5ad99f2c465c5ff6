package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configuration of a {@link Mesh}.
 *
 * @param cluster the name of the cluster; other clusters are refused
 * @param self this node
 * @param bind where this node listens
 * @param peers the addresses of the other nodes
 * @param identity the random number that identifies this node's data directory
 * @param session a random number that identifies this process, so that peers can notice a restart or a clone
 * @param facts the settings that must be equal on all nodes, by name
 * @param profile the role and priority of this node, as a text that is sent to its peers
 * @param channels the names of the channels; a channel has the same name on all nodes that use it
 * @param insecure whether unencrypted traffic to other machines is allowed
 * @param credentials the keys or certificates; empty for plaintext
 * @param times the time limits
 */
public record MeshConfig(
        String cluster,
        NodeId self,
        Address bind,
        Map<NodeId, Address> peers,
        long identity,
        long session,
        Map<String, String> facts,
        String profile,
        List<String> channels,
        boolean insecure,
        Optional<CredentialSource> credentials,
        Times times) {
    /** The name of the temporary in-process cluster that warms up the JVM. Its leaders are not logged. */
    public static final String WARM_UP = "rehearsal";

    /**
     * The time limits of a connection, in nanoseconds.
     *
     * @param greetingNanos the time allowed from the first packet of a connection to the end of the greeting
     * @param answerNanos the time allowed for a silent peer to answer a probe
     * @param tickNanos the time between two checks of connections and keys
     */
    public record Times(long greetingNanos, long answerNanos, long tickNanos) {
        /** The default limits: 2 s for the greeting, 1 s for an answer, 1 s between checks. */
        public static final Times DEFAULT = new Times(2_000_000_000, 1_000_000_000, 1_000_000_000);

        /**
         * Returns the default limits, or longer ones if a round trip of {@code nanos} requires them. A new connection
         * needs three round trips.
         */
        public static Times forRoundTrip(long nanos) {
            return new Times(
                    Math.max(DEFAULT.greetingNanos, 4 * nanos),
                    Math.max(DEFAULT.answerNanos, nanos),
                    DEFAULT.tickNanos);
        }
    }

    /** Copies the collections, and checks that the node is not its own peer and does not have too many channels. */
    public MeshConfig {
        peers = Collections.unmodifiableMap(new TreeMap<>(peers));
        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
        channels = List.copyOf(channels);
        if (peers.containsKey(self)) {
            throw new IllegalArgumentException(
                    "node " + self + " is listed among its own peers: list only the other nodes");
        }
        if (channels.size() > Hello.MAX_CHANNELS) {
            throw new IllegalArgumentException(
                    channels.size() + " channels were given, but the limit is " + Hello.MAX_CHANNELS);
        }
    }

    /** Returns the name of this node for log lines. A node of the {@link #WARM_UP} cluster is marked as such. */
    public String logName() {
        return cluster.equals(WARM_UP) ? "the warm-up's " + self : self.toString();
    }

    /** Returns a copy with these channels. */
    public MeshConfig withChannels(List<String> names) {
        return copyWith(bind, names, credentials);
    }

    /** Returns a copy in which the nodes authenticate themselves with these credentials. */
    public MeshConfig withKey(CredentialSource key) {
        return copyWith(bind, channels, Optional.of(key));
    }

    /** Returns a copy that listens on this port. */
    public MeshConfig withPort(int port) {
        return copyWith(new Address(bind.host(), port), channels, credentials);
    }

    private MeshConfig copyWith(Address local, List<String> names, Optional<CredentialSource> keys) {
        return new MeshConfig(
                cluster, self, local, peers, identity, session, facts, profile, names, insecure, keys, times);
    }

    /**
     * Checks the address of a node. Throws if it is an IPv6 address and this JVM has no IPv6, or if traffic to it would
     * leave this machine unencrypted although that is not allowed.
     */
    void checkAddress(NodeId node, Address address, InetAddress resolved) throws MeshException {
        if (!Address.isSupported(resolved)) {
            throw new MeshException(
                    "node " + node.number() + " is at " + address + ", and this JVM has no IPv6: start it"
                            + " without -Djava.net.preferIPv4Stack=true, or give IPv4 addresses");
        }
        if (!permitsTrafficWith(resolved)) {
            String remedy = credentials.isPresent()
                    ? "a shared key authenticates the traffic, but does not encrypt it: use certificates (--tls-cert),"
                    : "the traffic is not encrypted: use loopback addresses, a key (--key) or certificates "
                            + "(--tls-cert),";
            throw new MeshException("node " + node.number() + " is at " + address + ", outside this machine, and "
                    + remedy + " or allow unencrypted traffic with --insecure (insecure() in code)");
        }
    }

    /** Returns whether this node may exchange data with the given address. */
    boolean permitsTrafficWith(InetAddress address) {
        return insecure
                || address.isLoopbackAddress()
                || credentials.map(CredentialSource::encrypts).orElse(false);
    }
}
