package dev.regente.bench.election;

import dev.regente.election.platform.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/**
 * A baseline node that shows the minimal cost of a failover in Java on this machine and disk. It performs the same
 * message rounds and disk writes as a real node, on one thread. It has no safety checks, and does not survive a second
 * failure.
 *
 * <p>The successor of a leader is the remaining node with the highest id. When a leader is killed, its successor runs
 * three rounds: a pre-vote, a vote that each node writes to disk, and a round in which the nodes acknowledge the new
 * leader. A leadership transfer skips the pre-vote. A line on standard input or SIGTERM makes a leader transfer its
 * leadership.
 *
 * <p>Arguments: the id of this node, all addresses as {@code 1=host:port,2=...}, the file to write to, and the leader's
 * heartbeat interval in milliseconds (0 for no heartbeats). The node prints {@code leader} lines as
 * {@code regente node} does.
 */
public final class BaselineNode {
    private static final int MESSAGE_BYTES = 64;
    private static final int BLOCK_BYTES = 4096;
    private static final long RETRY_NANOS = 50_000_000;

    // The message types.
    private static final byte HELLO = 0;
    private static final byte LEADER = 1;
    private static final byte TAKE_OVER = 2;
    private static final byte PING = 3;
    private static final byte WRITE_AND_REPLY = 4;
    private static final byte REPLY = 5;

    /**
     * The steps that a successor takes to become the leader. Each step begins when a majority has answered the request
     * of the previous step.
     */
    private enum Step {
        IDLE,
        PRE_VOTE,
        VOTE,
        CONFIRM
    }

    private final int self;
    private final int[] ports;
    private final long heartbeatMillis;
    private final FileChannel disk;
    private final Selector selector = Selector.open();
    private final Map<Integer, SocketChannel> peers = new TreeMap<>();
    private final CountDownLatch transferSent = new CountDownLatch(1);
    private volatile boolean transferRequested;
    private int leader;
    private Step step = Step.IDLE;

    /**
     * The sequence number of the last request that this node has broadcast in order to become the leader. {@link
     * #answers} counts the nodes that have answered that request, including this node.
     */
    private int request;

    private int answers;

    private BaselineNode(int self, int[] ports, Path file, long heartbeatMillis) throws IOException {
        this.self = self;
        this.ports = ports;
        this.heartbeatMillis = heartbeatMillis;
        this.disk = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        writeBlock();
    }

    /** Runs until it is killed or its standard input ends. */
    public static void main(String[] args) throws IOException {
        String[] peers = args[1].split(",", -1);
        int[] ports = new int[peers.length + 1];
        for (int id = 1; id < ports.length; id++) {
            ports[id] = Integer.parseInt(peers[id - 1].substring(peers[id - 1].lastIndexOf(':') + 1));
        }
        Path file = Path.of(args[2]);
        boolean first = Files.notExists(file);
        BaselineNode node = new BaselineNode(Integer.parseInt(args[0]), ports, file, Long.parseLong(args[3]));
        node.connectToPeers(first);
        Runtime.getRuntime().addShutdownHook(new Thread(node::transferBeforeExit));
        Threads.runInBackground("console", node::readConsole);
        node.runEventLoop();
    }

    private void readConsole() {
        try {
            for (int read = System.in.read(); read >= 0; read = System.in.read()) {
                if (read == '\n') {
                    requestTransfer();
                }
            }
            System.exit(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requestTransfer() {
        transferRequested = true;
        selector.wakeup();
    }

    private void transferBeforeExit() {
        requestTransfer();
        try {
            transferSent.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Connects to the other nodes. At its first start, a node connects only to nodes with lower ids; after a restart,
     * it connects to all nodes.
     */
    private void connectToPeers(boolean first) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        server.bind(addressOf(self));
        server.configureBlocking(false);
        server.register(selector, SelectionKey.OP_ACCEPT);
        for (int peer = 1; peer < ports.length; peer++) {
            if (peer < self || (peer > self && !first)) {
                peers.put(peer, connectTo(peer));
                registerForReading(peers.get(peer));
                send(peers.get(peer), HELLO, 0);
            }
        }
        if (first && self == ports.length - 1) {
            becomeLeader();
        }
    }

    private InetSocketAddress addressOf(int node) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), ports[node]);
    }

    private SocketChannel connectTo(int peer) {
        while (true) {
            try {
                return SocketChannel.open(addressOf(peer));
            } catch (IOException e) {
                LockSupport.parkNanos(RETRY_NANOS); // the peer has not started yet
            }
        }
    }

    private void registerForReading(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.register(selector, SelectionKey.OP_READ, ByteBuffer.allocateDirect(MESSAGE_BYTES));
    }

    private void runEventLoop() throws IOException {
        long next = System.nanoTime();
        while (true) {
            selector.select(this::handleReadyKey, heartbeatMillis);
            if (heartbeatMillis > 0 && leader == self && System.nanoTime() - next >= 0) {
                next = System.nanoTime() + heartbeatMillis * 1_000_000;
                broadcast(PING, 0);
            }
            if (transferRequested) {
                transferRequested = false;
                if (leader == self) {
                    send(peers.get(chooseSuccessor(self)), TAKE_OVER, 0);
                }
                transferSent.countDown();
            }
        }
    }

    private void handleReadyKey(SelectionKey key) {
        try {
            if (key.isAcceptable()) {
                registerForReading(((ServerSocketChannel) key.channel()).accept());
                return;
            }
            SocketChannel channel = (SocketChannel) key.channel();
            ByteBuffer message = (ByteBuffer) key.attachment();
            int read = readFromPeer(channel, message);
            while (read > 0) {
                if (!message.hasRemaining()) {
                    handleMessage(message.get(0), message.get(1), message.getInt(2), channel);
                    message.clear();
                }
                read = readFromPeer(channel, message);
            }
            if (read < 0) {
                channel.close();
                boolean leaderExited = channel.equals(peers.get(leader));
                peers.values().remove(channel);
                if (leaderExited && self == chooseSuccessor(leader)) {
                    beginStep(Step.PRE_VOTE);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int readFromPeer(SocketChannel channel, ByteBuffer message) {
        try {
            return channel.read(message);
        } catch (IOException e) {
            return -1; // a killed process may reset its connections
        }
    }

    private int chooseSuccessor(int old) {
        return old == ports.length - 1 ? old - 1 : ports.length - 1;
    }

    private void handleMessage(byte kind, int from, int number, SocketChannel channel) throws IOException {
        switch (kind) {
            case HELLO -> {
                peers.put(from, channel);
                if (leader == self) {
                    send(channel, LEADER, 0);
                }
            }
            case LEADER -> setAndReportLeader(from);
            case TAKE_OVER -> beginStep(Step.VOTE);
            case PING -> send(channel, REPLY, number);
            case WRITE_AND_REPLY -> {
                writeBlock();
                send(channel, REPLY, number);
            }
            default -> {
                if (number == request && ++answers == (ports.length - 1) / 2 + 1) {
                    beginStep(step == Step.PRE_VOTE ? Step.VOTE : step == Step.VOTE ? Step.CONFIRM : Step.IDLE);
                }
            }
        }
    }

    private void beginStep(Step now) throws IOException {
        Step before = step;
        step = now;
        answers = 1;
        request++;
        switch (now) {
            case PRE_VOTE, CONFIRM -> broadcast(PING, request);
            case VOTE -> {
                if (before == Step.PRE_VOTE) {
                    writeBlock(); // this node stores its own vote before it asks its peers for theirs
                }
                broadcast(WRITE_AND_REPLY, request);
                if (before != Step.PRE_VOTE) {
                    writeBlock();
                }
            }
            case IDLE -> becomeLeader();
        }
    }

    private void becomeLeader() throws IOException {
        broadcast(LEADER, 0);
        setAndReportLeader(self);
    }

    private void setAndReportLeader(int id) {
        leader = id;
        System.out.println("{\"event\":\"leader\",\"leader\":" + id + ",\"nanos\":" + System.nanoTime() + "}");
    }

    private void broadcast(byte kind, int number) throws IOException {
        for (SocketChannel peer : peers.values()) {
            send(peer, kind, number);
        }
    }

    private void send(SocketChannel peer, byte kind, int number) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(MESSAGE_BYTES);
        message.put(0, kind).put(1, (byte) self).putInt(2, number);
        try {
            // One write is enough, because the message is short and the peer has read the previous message.
            peer.write(message);
        } catch (IOException e) {
            return; // the peer has exited; the selector reports that too
        }
    }

    /** Writes one block and forces it to disk, which simulates the cost of storing a vote. */
    private void writeBlock() throws IOException {
        disk.write(ByteBuffer.allocateDirect(BLOCK_BYTES), 0);
        disk.force(false);
    }
}
