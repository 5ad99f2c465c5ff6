package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.Address;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import dev.regente.support.ClusterTimes;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Over real sockets and disks: after each passing disturbance all nodes become ready again without an operator, two never lead at once,
 * and as soon as all say that they are ready, the cluster survives the loss of a node.
 */
class HealingIT {
    private interface Disturbance {
        void passOver(int node) throws Exception;
    }

    @TempDir
    Path directory;

    private ElectionCluster cluster;
    private final Map<Integer, AttachedStore> stores = new HashMap<>();
    /** All leaderships, also those of clones. */
    private final List<Lead> leads = new CopyOnWriteArrayList<>();

    private final List<String> overlaps = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        stores.values().forEach(AttachedStore::release);
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Each disturbance lasts until a timeout or a lease ends, so the times are short. */
    private void startCluster(int size, Algorithm algorithm) throws Exception {
        cluster = new ElectionCluster("healing", directory, size);
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.configure((_, node) -> node.algorithm(algorithm).onElected(this::elected));
        for (int id : cluster.ids()) {
            start(id);
        }
        cluster.awaitLeader();
    }

    private void start(int id) throws ElectionStartException {
        stores.put(id, new AttachedStore());
        cluster.start(cluster.builder(id).attach(stores.get(id).attachment));
    }

    /** Starts another process of a node from a copy of its directory. The caller closes it. */
    private Election startClone(int id, String bind) throws Exception {
        Path copy = Files.createTempDirectory(directory, "clone").resolve("data");
        return cluster.builder(id)
                .data(ElectionCluster.copy(cluster.data(id), copy))
                .attach(new AttachedStore().attachment)
                .bind(bind)
                .build()
                .start();
    }

    private synchronized void elected(Lead lead) {
        for (Lead earlier : leads) {
            // a leadership never begins again, so one that is valid after the other was has overlapped with it
            if (earlier.token() == lead.token() || (lead.isValid() && earlier.isValid())) {
                overlaps.add(earlier + " and " + lead);
            }
        }
        leads.add(lead);
    }

    private void assertOneLeaderAtATime() {
        assertThat(leads).isNotEmpty();
        assertThat(overlaps).isEmpty();
    }

    private void awaitReady() {
        await(
                "all are ready",
                () -> cluster.nodes().values().stream()
                        .allMatch(node -> Health.whyNotReady(node).isEmpty()));
    }

    /** Waits for a leadership that begins from now on, so that the running nodes have voted. */
    private void awaitNextLeader() {
        long before = leads.stream().mapToLong(Lead::token).max().orElse(0);
        await("a token above " + before, () -> {
            cluster.nodes().values().stream()
                    .filter(Election::isLeader)
                    .forEach(leader -> leader.control().request(new ElectionRequest.TermFloor(before)));
            return cluster.nodes().values().stream()
                    .flatMap(node -> node.lead().stream())
                    .anyMatch(lead -> lead.token() > before);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void clusterHealsAfterEachDisturbance(Algorithm algorithm) throws Exception {
        startCluster(3, algorithm);
        // with stored members, a clone of the lowest node is accepted at any address too
        List<Disturbance> disturbances = List.of(
                this::changeAllAddresses,
                this::cutCable,
                this::runCloneBeside,
                this::runCloneInstead,
                this::deliverGreetingLate,
                this::hangWrite);
        int turn = algorithm == Algorithm.BULLY ? 0 : 1;
        for (Disturbance disturbance : disturbances) {
            // the highest node opens its connections, and the lowest is called
            int disturbed = turn % 2 == 0 ? 3 : 1;
            int stopped = turn / 2 % 2 == 0 ? 2 : 4 - disturbed;
            turn++;
            awaitReady();
            disturbance.passOver(disturbed);
            awaitReady();
            // not the disturbed node, whose vote is needed now
            cluster.stop(stopped);
            awaitNextLeader();
            start(stopped);
        }
        assertOneLeaderAtATime();
    }

    private void cutCable(int id) {
        isolate(id);
        cluster.node(id).control().isolate(false);
    }

    private void isolate(int id) {
        cluster.node(id).control().isolate(true);
        awaitState(cluster.node(id), node -> Health.whyNotReady(node).isPresent());
    }

    private void runCloneBeside(int id) throws Exception {
        cluster.awaitLeader();
        try (Election clone = startClone(id, "127.0.0.1:0")) {
            await(() -> clone.explain().toString().contains("a copy of the data of n" + id), clone::explain);
            assertThat(clone.whyMute()).isPresent();
        }
    }

    private void runCloneInstead(int id) throws Exception {
        isolate(id);
        int returns = stores.get(id).returns();
        try (Election clone = startClone(id, "127.0.0.1:0")) {
            awaitState(clone, node -> Health.whyNotReady(node).isEmpty());
        }
        int lostLinks = stores.get(id).lostLinks();
        cluster.node(id).control().isolate(false);
        awaitReady();
        assertThat(stores.get(id).lostLinks())
                .as("its queued messages were dropped")
                .isGreaterThan(lostLinks);
        assertThat(stores.get(id).returns()).as("the attached kernel was told").isGreaterThan(returns);
    }

    /** A proxy takes a greeting for node 1 while that is down, and delivers it when its sender has been restarted too. */
    private void deliverGreetingLate(int id) throws Exception {
        int sender = Math.max(2, id);
        Address target = Address.parse(cluster.address(1));
        cluster.stop(1);
        cluster.stop(5 - sender);
        int timeoutMillis = (int) TimeUnit.MINUTES.toMillis(5);
        byte[] greeting;
        try (ServerSocket proxy = new ServerSocket(target.port(), 1, InetAddress.getLoopbackAddress())) {
            proxy.setSoTimeout(timeoutMillis);
            try (Socket waiting = proxy.accept()) {
                waiting.setSoTimeout(timeoutMillis);
                greeting = readFrame(waiting);
            }
        }
        cluster.stop(sender);
        for (int each = 1; each <= 3; each++) {
            start(each);
        }
        cluster.awaitLeader();
        try (Socket late = new Socket(target.host(), target.port())) {
            late.setSoTimeout(timeoutMillis);
            late.getOutputStream().write(greeting);
            late.shutdownOutput();
            late.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        cluster.awaitLeader();
        assertThat(stores.get(sender).returns()).as("it has kept its vote").isZero();
    }

    private static byte[] readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        byte[] rest = in.readNBytes(Integer.BYTES + length);
        return ByteBuffer.allocate(Integer.BYTES + rest.length)
                .putInt(length)
                .put(rest)
                .array();
    }

    private void hangWrite(int id) {
        Election node = cluster.node(id);
        stores.get(id).hangNextWrite();
        awaitState(node, each -> Health.whyNotReady(each).orElse("").contains("has not returned"));
        await(() -> Health.whyNotLive(node).isEmpty());
        assertThat(node.isLeader()).isFalse();
        stores.get(id).release();
    }

    private void changeAllAddresses(int id) throws Exception {
        // the members are stored only after a change
        cluster.stop(id);
        cluster.changeAddress(id);
        cluster.node(2).members().move(id, cluster.address(id), step -> {});
        start(id);
        awaitReady();
        for (int each = 1; each <= 3; each++) {
            cluster.stop(each);
            cluster.changeAddress(each);
        }
        for (int each = 1; each <= 3; each++) {
            start(each);
        }
    }

    /** The settings of node 3 still name the old machine of node 1, which was started again by mistake. */
    @Test
    void oldMachineOfMoveVotesOnlyAsACopy() throws Exception {
        startCluster(3, Algorithm.BULLY);
        awaitReady();
        String oldAddress = cluster.address(1);
        cluster.stop(1);
        String newAddress = LoopbackPorts.peers(1).substring("1=".length());
        cluster.node(2).members().move(1, newAddress, step -> {});
        try (Election moved = startClone(1, newAddress)) {
            awaitState(moved, node -> Health.whyNotReady(node).isEmpty());
            start(1);
            assertThat(cluster.address(1)).isEqualTo(oldAddress);
            awaitExplanation(cluster.node(1), "waits for the records of");
            awaitState(moved, node -> Health.whyNotReady(node).isEmpty());
            cluster.stop(2);
        }
        awaitExplanation(cluster.node(1), "waits for the records of [n2]");
        start(2);
        awaitReady();
        assertOneLeaderAtATime();
    }

    @ParameterizedTest
    @EnumSource
    void nodeWhoseFilesAreGoneIsLiveButNotReady(Loss loss) throws Exception {
        startCluster(1, Algorithm.BULLY);
        awaitReady();
        Election node = cluster.node(1);
        Path data = cluster.data(1);
        Path away = directory.resolve("away");
        switch (loss) {
            case DIRECTORY -> Files.move(data, away);
            case ONE_FILE -> Files.delete(data.resolve("election-term.record"));
            case OVERWRITTEN -> ElectionCluster.copy(Files.move(data, away), data);
        }
        stores.get(1).write();
        awaitState(node, each -> Health.whyNotReady(each).orElse("").contains("was deleted"));
        await(() -> Health.whyNotLive(node).isEmpty());
        assertThat(node.isLeader()).isFalse();
        assertThat(stores.get(1).finishedWrites()).isZero();
        cluster.stop(1);
        assertThat(Files.exists(data)).isEqualTo(loss != Loss.DIRECTORY);
    }

    enum Loss {
        DIRECTORY,
        ONE_FILE,
        OVERWRITTEN
    }

    @Test
    void deletedDirectoryIsNotCreatedAgainByTheSameProcess() throws Exception {
        Path data = directory.resolve("alone");
        try (Election node = Election.builder("alone")
                .node(1)
                .peers(LoopbackPorts.peers(1))
                .data(data)
                .build()
                .start()) {
            await(node::isLeader);
            try (Stream<Path> files = Files.list(data)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(data);
            awaitExplanation(node, "was deleted");
            node.stop();
            assertThatThrownBy(node::start).hasMessageContaining("was deleted while this node ran");
            assertThat(data).doesNotExist();
        }
    }

    @Test
    void hungWriteThatFailsDoesNotRestoreTheVoter() throws Exception {
        startCluster(1, Algorithm.BULLY);
        awaitReady();
        stores.get(1).hangNextWrite();
        awaitExplanation(cluster.node(1), "has not returned");
        stores.get(1).fail();
        awaitExplanation(cluster.node(1), "hung and then failed");
        assertThat(Health.whyNotReady(cluster.node(1))).isPresent();
    }
}
