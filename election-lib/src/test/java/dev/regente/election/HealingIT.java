package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.Address;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    private WatchedCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void clusterHealsAfterEachDisturbance(Algorithm algorithm) throws Exception {
        cluster = new WatchedCluster(directory, 3, algorithm);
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
            cluster.awaitReady();
            disturbance.passOver(disturbed);
            cluster.awaitReady();
            // not the disturbed node, whose vote is needed now
            cluster.stop(stopped);
            cluster.awaitNextLeader();
            cluster.start(stopped);
        }
        cluster.assertOneLeaderAtATime();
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
        cluster.awaitConnected();
        try (Election clone = cluster.startClone(id, "127.0.0.1:0")) {
            await(() -> clone.explain().toString().contains("a copy of the data of n" + id), clone::explain);
            assertThat(clone.whyMute()).isPresent();
        }
    }

    private void runCloneInstead(int id) throws Exception {
        isolate(id);
        int returns = cluster.store(id).returns();
        try (Election clone = cluster.startClone(id, "127.0.0.1:0")) {
            awaitState(clone, node -> Health.whyNotReady(node).isEmpty());
        }
        int lostLinks = cluster.store(id).lostLinks();
        cluster.node(id).control().isolate(false);
        cluster.awaitReady();
        assertThat(cluster.store(id).lostLinks())
                .as("its queued messages were dropped")
                .isGreaterThan(lostLinks);
        assertThat(cluster.store(id).returns())
                .as("the attached kernel was told")
                .isGreaterThan(returns);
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
            cluster.start(each);
        }
        cluster.awaitConnected();
        try (Socket late = new Socket(target.host(), target.port())) {
            late.setSoTimeout(timeoutMillis);
            late.getOutputStream().write(greeting);
            late.shutdownOutput();
            late.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        cluster.awaitConnected();
        assertThat(cluster.store(sender).returns()).as("it has kept its vote").isZero();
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
        cluster.store(id).hangNextWrite();
        awaitState(node, each -> Health.whyNotReady(each).orElse("").contains("has not returned"));
        await(() -> Health.whyNotLive(node).isEmpty());
        assertThat(node.isLeader()).isFalse();
        cluster.store(id).release();
    }

    private void changeAllAddresses(int id) throws Exception {
        // the members are stored only after a change
        cluster.stop(id);
        cluster.chooseAddress(id);
        cluster.node(2).members().move(id, cluster.address(id), step -> {});
        cluster.start(id);
        cluster.awaitReady();
        for (int each = 1; each <= 3; each++) {
            cluster.stop(each);
            cluster.chooseAddress(each);
        }
        for (int each = 1; each <= 3; each++) {
            cluster.start(each);
        }
    }

    /** The settings of node 3 still name the old machine of node 1, which was started again by mistake. */
    @Test
    void oldMachineOfMoveVotesOnlyAsACopy() throws Exception {
        cluster = new WatchedCluster(directory, 3, Algorithm.BULLY);
        cluster.awaitReady();
        String oldAddress = cluster.address(1);
        cluster.stop(1);
        String newAddress = LoopbackPorts.peers(1).substring("1=".length());
        cluster.node(2).members().move(1, newAddress, step -> {});
        try (Election moved = cluster.startClone(1, newAddress)) {
            awaitState(moved, node -> Health.whyNotReady(node).isEmpty());
            cluster.start(1);
            assertThat(cluster.address(1)).isEqualTo(oldAddress);
            awaitExplanation(cluster.node(1), "waits for the records of");
            awaitState(moved, node -> Health.whyNotReady(node).isEmpty());
            cluster.stop(2);
        }
        awaitExplanation(cluster.node(1), "waits for the records of [n2]");
        cluster.start(2);
        cluster.awaitReady();
        cluster.assertOneLeaderAtATime();
    }

    @ParameterizedTest
    @EnumSource
    void nodeWhoseFilesAreGoneIsLiveButNotReady(Loss loss) throws Exception {
        cluster = new WatchedCluster(directory, 1, Algorithm.BULLY);
        cluster.awaitReady();
        Election node = cluster.node(1);
        Path data = cluster.data(1);
        Path away = directory.resolve("away");
        switch (loss) {
            case DIRECTORY -> Files.move(data, away);
            case ONE_FILE -> Files.delete(data.resolve("election-term.record"));
            case OVERWRITTEN -> WatchedCluster.copy(Files.move(data, away), data);
        }
        cluster.store(1).write();
        awaitState(node, each -> Health.whyNotReady(each).orElse("").contains("was deleted"));
        await(() -> Health.whyNotLive(node).isEmpty());
        assertThat(node.isLeader()).isFalse();
        assertThat(cluster.store(1).finishedWrites()).isZero();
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
        cluster = new WatchedCluster(directory, 0, Algorithm.BULLY);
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
        cluster = new WatchedCluster(directory, 1, Algorithm.BULLY);
        cluster.awaitReady();
        cluster.store(1).hangNextWrite();
        awaitExplanation(cluster.node(1), "has not returned");
        cluster.store(1).fail();
        awaitExplanation(cluster.node(1), "hung and then failed");
        assertThat(Health.whyNotReady(cluster.node(1))).isPresent();
    }
}
