package dev.regente.bench.sales;

import dev.regente.kit.FaultyNetwork;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A fault that the chaos benchmark can inject into one sales server (a node), or into the database that all nodes
 * share. {@link ChaosCluster#undoFaults} undoes the injected faults.
 */
enum ChaosFault {
    KILL("killed (SIGKILL) and restarted", (cluster, node, random) -> cluster.kill(node)),
    PAUSE("paused (SIGSTOP)", (cluster, node, random) -> cluster.pause(node)),
    ISOLATED(
            "cut off from the other nodes",
            (cluster, node, random) -> cluster.network().isolate(node)),
    DEAF(
            "receives nothing from the other nodes",
            (cluster, node, random) -> cluster.network().cutInbound(node)),
    MUTE(
            "the other nodes receive nothing from it",
            (cluster, node, random) -> cluster.network().cutOutbound(node)),
    SWALLOWED(
            "its messages to the other nodes are lost without an error",
            (cluster, node, random) -> cluster.membersExcept(node)
                    .forEach(other -> cluster.network().link(node, other).blackHole())),
    PAIR("cut off from one other node", (cluster, node, random) -> {
        int other = cluster.membersExcept(node)
                .get(random.nextInt(cluster.membersExcept(node).size()));
        cluster.network().link(node, other).cut();
        cluster.network().link(other, node).cut();
    }),
    RESET("its connections to other nodes are reset, and reset again in mid-message", (cluster, node, random) -> {
        FaultyNetwork network = cluster.network();
        for (int other : cluster.membersExcept(node)) {
            network.reset(node, other);
            network.link(node, other).resetAfter(random.nextInt(4_000));
            network.link(other, node).resetAfter(random.nextInt(4_000));
        }
    }),
    CLIENTS_RESET(
            "its connections to clients are reset in the middle of a response",
            (cluster, node, random) -> cluster.proxy(node).toCaller().resetAfter(random.nextInt(2_000))),
    CLIENTS_UNANSWERED(
            "it receives requests, but its responses do not arrive",
            (cluster, node, random) -> cluster.proxy(node).toCaller().cut()),
    SLOW_READERS(
            "12 clients request 20 MB and never read the response",
            (cluster, node, random) -> cluster.addMisbehavingClients(node, MisbehavingClients.Kind.slowReaders(12))),
    SLOW_WRITERS(
            "200 clients send half a request and then stall",
            (cluster, node, random) -> cluster.addMisbehavingClients(node, MisbehavingClients.Kind.slowWriters(200))),
    OLD_DISK(
            "killed, and its disk restored to an earlier state",
            (cluster, node, random) -> cluster.killAndRestoreData(node, true)),
    OLD_FOLDER(
            "killed, and its directory replaced by an earlier copy",
            (cluster, node, random) -> cluster.killAndRestoreData(node, false)),
    LOST_DISK(
            "killed, its disk lost, and replaced with node replace",
            (cluster, node, random) -> cluster.killAndDeleteData(node)),
    FULL_HEAP("its heap is full", (cluster, node, random) -> cluster.fillHeap(node)),
    CLOCK_AHEAD("its wall clock is a day ahead", (cluster, node, random) -> cluster.setClockAhead(node, 1)),

    DATABASE_REFUSES(
            "the database has no connections left (53300)",
            (cluster, node, random) -> cluster.database().refuseConnections()),
    DATABASE_FULL(
            "the disk of the database is full (53100)",
            (cluster, node, random) -> cluster.database().simulateFullDisk()),
    DATABASE_READ_ONLY(
            "the database is read-only (25006)",
            (cluster, node, random) -> cluster.database().forbidWrites());

    static final List<ChaosFault> OF_DATABASE = List.of(DATABASE_REFUSES, DATABASE_FULL, DATABASE_READ_ONLY);
    static final List<ChaosFault> OF_NODE =
            Stream.of(values()).filter(fault -> !OF_DATABASE.contains(fault)).toList();

    /** The faults from which a node recovers only if all other nodes are running. */
    static final List<ChaosFault> NEED_ALL_OTHERS = List.of(OLD_DISK, LOST_DISK);

    /** The faults that make a node lose stored data. */
    static final List<ChaosFault> OF_DISKS = List.of(OLD_FOLDER, LOST_DISK, OLD_DISK);

    /** The faults of the links between nodes. */
    static final List<ChaosFault> OF_LINKS = List.of(ISOLATED, DEAF, MUTE, SWALLOWED, PAIR, RESET);

    /** The code that injects one kind of fault into a node of a cluster. */
    interface Action {
        void apply(ChaosCluster cluster, int node, Random random) throws IOException, SQLException;
    }

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // a function without state
    private final Action action;

    ChaosFault(String description, Action action) {
        this.description = description;
        this.action = action;
    }

    String description() {
        return description;
    }

    /** Injects the fault. Database faults ignore the {@code node} argument. */
    void inject(ChaosCluster cluster, int node, Random random) throws IOException {
        try {
            action.apply(cluster, node, random);
        } catch (SQLException e) {
            throw new IOException("cannot inject the fault into the database: " + e.getMessage(), e);
        }
    }
}
