package dev.regente.election;

import static dev.regente.election.ElectionConfig.checkArgument;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.protocol.ElectionSettings.Times;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings that an {@link ElectionBuilder} has collected, with their defaults. Turns them into an {@link ElectionConfig}. */
final class ConfigDraft {
    private final String cluster;

    @Nullable
    LeaseStore store;

    int self;

    @Nullable
    String instanceName;

    final PeerSettings peers = new PeerSettings();

    @Nullable
    String bind;

    Safety safety = Safety.LEASED;
    Algorithm algorithm = Algorithm.BULLY;
    Duration heartbeat = Duration.ofMillis(100);
    Duration timeout = Duration.ofMillis(500);

    @Nullable
    Duration lease;

    long driftPpm = Times.USUAL.driftPpm();
    Duration clockTolerance = ElectionConfig.DEFAULT_CLOCK_TOLERANCE;

    @Nullable
    Integer priority;

    Roster.@Nullable Role role;
    Preemption preemption = Preemption.sticky();
    boolean asksBeforeHandOff;

    @Nullable
    Path data;

    boolean volatileData;
    boolean insecure;
    Security security = Security.NONE;

    ConfigDraft(String cluster) {
        this.cluster = cluster;
    }

    ElectionConfig createConfig() {
        return store == null ? createMajorityConfig() : createLeaseStoreConfig();
    }

    /** Returns the configuration for a program that only asks the nodes, and so needs no number and no directory. */
    ElectionConfig createClientConfig() {
        return store == null ? createPeerConfig(peers.firstNodeNumber()) : createLeaseStoreConfig();
    }

    private ElectionConfig createMajorityConfig() {
        checkArgument(self >= 1, "the id of this node must be 1 or more, not " + self);
        checkArgument(
                peers.isEmpty() || data != null || volatileData,
                "this node needs a data directory: data(...), or volatileData() to store no votes, as in a test");
        checkArgument(
                peers.isEmpty() || data == null || !volatileData,
                "a node cannot both have a data directory and be volatile (store nothing on disk): remove one of the"
                        + " two settings");
        return createPeerConfig(self);
    }

    private ElectionConfig createPeerConfig(int number) {
        Roster roster = peers.createRoster(number, role, priority);
        Map<NodeId, String> addresses = peers.collectAddresses();
        NodeId id = NodeId.of(number);
        return createConfig(id, roster, addresses, bind == null ? addresses.get(id) : bind);
    }

    private ElectionConfig createLeaseStoreConfig() {
        checkArgument(self == 0, "node: the lease store gives each node its number; remove this setting");
        checkArgument(peers.isEmpty(), "peers: the candidates find each other in the lease store; remove this setting");
        checkArgument(
                data == null,
                "data: the lease store keeps all state, so a node needs no data directory; remove this setting");
        checkArgument(
                !store.settings().keepsKey() || security.equals(Security.NONE),
                "security: the lease store already provides the key with which the nodes authenticate each other;"
                        + " remove this setting");
        checkArgument(
                !(security instanceof Security.Certificates),
                "security: a certificate needs a fixed node number, but a lease store assigns the numbers at run time;"
                        + " use a shared key");
        checkArgument(role == null || role == Roster.Role.VOTER, "role: " + ElectionConfig.ALL_MAY_LEAD);
        // A placeholder: the lease store assigns the real number at the start.
        NodeId any = NodeId.of(1);
        String listens = bind == null ? "0.0.0.0:0" : bind;
        Roster alone = new Roster(List.of(new Roster.Member(any, Roster.Role.VOTER, 0)));
        return createConfig(any, alone, Map.of(any, listens), listens)
                .forNamedElection(priority == null ? 0 : priority, preemption, asksBeforeHandOff);
    }

    private Duration defaultLease() {
        long floorNanos = store == null ? Times.USUAL.leaseNanos() : Durations.toClampedNanos(store.defaultLease());
        return Duration.ofNanos(Times.defaultLeaseNanos(Durations.toClampedNanos(timeout), floorNanos));
    }

    private ElectionConfig createConfig(NodeId id, Roster roster, Map<NodeId, String> addresses, String listensAt) {
        return new ElectionConfig(
                cluster,
                id,
                instanceName == null ? InstanceNames.ofHost() : instanceName,
                roster,
                addresses,
                listensAt,
                safety,
                algorithm,
                heartbeat,
                timeout,
                lease != null ? lease : defaultLease(),
                driftPpm,
                preemption,
                asksBeforeHandOff,
                Optional.ofNullable(data),
                insecure,
                security,
                clockTolerance,
                store);
    }
}
