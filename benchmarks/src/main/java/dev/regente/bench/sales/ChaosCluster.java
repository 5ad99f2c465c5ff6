package dev.regente.bench.sales;

import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.PostgresServer;
import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.FaultProxy;
import dev.regente.kit.FaultyNetwork;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * A cluster of sales servers into which faults can be injected. There is a fault-injecting proxy between each pair of
 * nodes, and one in front of each node's HTTP port. A node advertises the address of its HTTP proxy to clients.
 */
final class ChaosCluster implements AutoCloseable {
    /** The time zone of the nodes. */
    static final ZoneId ZONE = ZoneId.of("America/Sao_Paulo");

    private static final int REQUEST_TIMEOUT_MILLIS = 1_000;
    private static final long READY_NANOS = 300_000_000_000L;

    private final SalesCluster servers;
    private final FaultyNetwork network;
    private final PostgresServer database;
    private final List<FaultProxy> proxies = new ArrayList<>();
    private final boolean replacesMachines;
    private volatile List<Integer> members;
    private final Set<Integer> killed = new TreeSet<>();
    /**
     * The killed nodes whose data directory was deleted. The command {@code regente node replace} must be run for each
     * of them before it can start again.
     */
    private final Set<Integer> lost = new TreeSet<>();

    private final Set<Integer> paused = new TreeSet<>();
    private final Set<Integer> heapFilled = new TreeSet<>();
    /**
     * The nodes whose heap was filled since the cluster was last healthy. If such a node exits, that is not reported as
     * a problem, because an OutOfMemoryError is expected.
     */
    private final Set<Integer> mayExit = new TreeSet<>();

    private final List<MisbehavingClients> misbehaving = new ArrayList<>();
    private final DataDirectoryBackups copies;
    /** Sets the wall clocks of individual nodes. It is empty if this machine lacks libfaketime. */
    private final Optional<FakeClocks> clocks;

    /**
     * Creates a cluster without starting its nodes.
     *
     * @param replacesMachines whether nodes will join and leave during the run. If so, the nodes connect to each other
     *     directly, without proxies, because a member must have the same address for all of its peers
     * @param database the database that all nodes share, or null if each node keeps its own copy of the replicated
     *     sales log
     */
    ChaosCluster(Path directory, int size, boolean replacesMachines, long seed, PostgresServer database)
            throws IOException {
        this.database = database;
        this.replacesMachines = replacesMachines;
        long joining = replacesMachines
                ? MembershipChange.ALL.stream().filter(MembershipChange::joins).count()
                : 0;
        servers = new SalesCluster(directory, size, FreePorts.find(2 * (size + (int) joining)));
        network = FaultyNetwork.at(servers.electionPorts(), seed);
        members = servers.processes().ids().subList(0, size);
        for (int id : servers.processes().ids()) {
            proxies.add(FaultProxy.to(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), servers.httpPort(id)), seed + id));
        }
        copies = new DataDirectoryBackups(directory);
        clocks = FakeClocks.find(directory);
        for (int id : servers.processes().ids()) {
            setClockAhead(id, 0);
        }
        List<String> store = database == null ? List.of() : List.of("--store", database.url());
        if (!replacesMachines) {
            servers.withPeers(network::peers);
        }
        servers.withJvmOptions(id -> List.of("-Xmx192m"))
                .withChaosNodes(
                        id -> clocks.map(each -> each.buildCommandPrefix(id)).orElse(List.of()))
                .withServerOptions(id -> CommandLineArguments.of(
                        "--advertise", "http://127.0.0.1:" + proxyPort(id), "--zone", ZONE, store));
    }

    SalesCluster servers() {
        return servers;
    }

    /** Returns the ids of the current members. Client threads may call this method too. */
    List<Integer> memberIds() {
        return members;
    }

    /** Returns whether nodes join and leave during the run. */
    boolean replacesMachines() {
        return replacesMachines;
    }

    /** Completes a membership change: adds a node that joined to the member list, or stops a node that left. */
    void completeMembershipChange(MembershipChange change) throws IOException {
        if (change.joins()) {
            members = Stream.concat(members.stream(), Stream.of(change.node())).toList();
            backUpData(change.node());
        } else {
            members = membersExcept(change.node());
            servers.processes().stop(change.node());
        }
    }

    List<Integer> membersExcept(int node) {
        return memberIds().stream().filter(id -> id != node).toList();
    }

    /** Returns the links between the nodes. */
    FaultyNetwork network() {
        return network;
    }

    /** Returns the proxy between clients and node {@code id}. */
    FaultProxy proxy(int id) {
        return proxies.get(id - 1);
    }

    /** Returns the port at which clients connect to node {@code id}. */
    int proxyPort(int id) {
        return proxy(id).port();
    }

    /**
     * Returns the database that all nodes share, or null if each node keeps its own copy of the replicated sales log.
     */
    PostgresServer database() {
        return database;
    }

    void kill(int id) {
        servers.processes().kill(id);
        killed.add(id);
    }

    void pause(int id) throws IOException {
        servers.processes().pause(id);
        paused.add(id);
    }

    /** Returns whether the wall clock of a single node can be set. */
    boolean canFakeClocks() {
        return clocks.isPresent();
    }

    void setClockAhead(int id, int days) throws IOException {
        if (clocks.isPresent()) {
            clocks.get().setAhead(id, days);
        }
    }

    void fillHeap(int id) throws IOException {
        servers.processes().tell(id, MemoryLeakingNode.FILL);
        heapFilled.add(id);
        mayExit.add(id);
    }

    /** Ends the simulated memory leak of a node. If the node has already exited, restarts it, as a supervisor would. */
    private void freeHeap(int id) throws IOException {
        if (servers.processes().runs(id)) {
            try {
                servers.processes().tell(id, MemoryLeakingNode.FREE);
                return;
            } catch (IOException e) {
                servers.processes().awaitEnd(id); // the process was already exiting
            }
        }
        servers.processes().start(id);
    }

    /** Copies the data directory of a node, as a snapshot of its disk would. */
    void backUpData(int id) throws IOException {
        servers.processes().pause(id);
        try {
            copies.saveBackup(id);
        } finally {
            servers.processes().resume(id);
        }
    }

    /**
     * Kills a node and restores the last backup of its data directory. If {@code disk} is true, the files are
     * overwritten in place, as when a disk snapshot is reverted. Otherwise the directory is recreated, as when files
     * are restored from a backup.
     */
    void killAndRestoreData(int id, boolean disk) throws IOException {
        kill(id);
        if (disk) {
            copies.restoreInPlace(id);
        } else {
            copies.restoreAsNewFiles(id);
        }
    }

    /** Kills a node, and deletes its directory. */
    void killAndDeleteData(int id) throws IOException {
        kill(id);
        copies.deleteDataDirectory(id);
        lost.add(id);
    }

    void addMisbehavingClients(int id, MisbehavingClients.Kind kind) {
        misbehaving.add(new MisbehavingClients(servers.httpPort(id), kind));
    }

    /** Undoes every {@link ChaosFault} that is in effect. */
    void undoFaults() throws IOException, InterruptedException {
        network.heal();
        proxies.forEach(FaultProxy::heal);
        for (MisbehavingClients clients : misbehaving) {
            clients.disconnect();
        }
        misbehaving.clear();
        for (int id : paused) {
            servers.processes().resume(id);
        }
        paused.clear();
        for (int id : memberIds()) {
            setClockAhead(id, 0);
        }
        for (int id : heapFilled) {
            freeHeap(id);
        }
        heapFilled.clear();
        for (int id : lost) {
            servers.replaceDisk(id);
            // Take a new backup, because the other nodes now reject any backup of the deleted data directory.
            copies.saveBackup(id);
        }
        lost.clear();
        for (int id : killed) {
            servers.processes().start(id);
        }
        killed.clear();
        if (database != null) {
            try {
                database.undoFaults();
            } catch (SQLException e) {
                throw new IOException(
                        "cannot undo the faults that were injected into the database: " + e.getMessage(), e);
            }
        }
    }

    /** Queries the nodes and returns the id of the one that is serving as the coordinator, or 0 if there is none. */
    int findCoordinator() {
        return memberIds().stream()
                .filter(id -> responseContains(id, "/api/cluster", "\"serving\":true"))
                .findFirst()
                .orElse(0);
    }

    /**
     * Waits until every node is ready and one node serves as the coordinator. Returns false if that does not happen
     * within five minutes.
     *
     * @param ended called for each node that exited unexpectedly, before it is restarted
     */
    boolean awaitReady(IntConsumer ended) throws IOException, InterruptedException {
        ProcessCluster processes = servers.processes();
        long end = System.nanoTime() + READY_NANOS;
        while (System.nanoTime() < end) {
            for (int id : memberIds()) {
                if (!processes.runs(id)) {
                    if (!mayExit.contains(id)) {
                        ended.accept(id);
                    }
                    processes.start(id);
                }
            }
            if (memberIds().stream().allMatch(id -> responseContains(id, "/health/ready", ""))
                    && findCoordinator() != 0) {
                mayExit.clear();
                return true;
            }
            Sleeper.sleepMillis(100);
        }
        return false;
    }

    /**
     * Returns whether the node answers with status 200 and a body that contains {@code words}. The request bypasses the
     * proxy.
     */
    private boolean responseContains(int id, String path, String words) {
        try (HttpConnection node = new HttpConnection(servers.httpPort(id), REQUEST_TIMEOUT_MILLIS)) {
            HttpConnection.Answer answer = node.get(path, null);
            return answer.status() == 200 && answer.body().contains(words);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        servers.close();
        network.close();
        proxies.forEach(FaultProxy::close);
    }
}
