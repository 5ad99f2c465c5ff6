package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the event loop on its own thread. */
class EventLoopIT {

    /** An interrupted selector never blocks, and an interrupted thread closes the sockets that it reads. */
    @Test
    void interruptFlagIsClearedAfterEachTask() throws Exception {
        EventLoop loop = new EventLoop("test-loop", failure -> {});
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        loop.execute(() -> Thread.currentThread().interrupt());
        // in the same turn of the loop
        loop.execute(() -> interrupted.complete(Thread.currentThread().isInterrupted()));
        loop.start();
        try {
            assertThat(interrupted.get(5, TimeUnit.MINUTES)).isFalse();
        } finally {
            loop.stop();
            assertThat(loop.awaitStop(300_000)).isTrue();
        }
    }

    /** A follower that fired its timeout first would suspect a leader whose heartbeats wait in the socket. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void messagesThatArrivedDuringPauseAreReadBeforeTimers() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout((int) TimeUnit.MINUTES.toMillis(5));
            Process follower = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            Follower.class.getName(),
                            String.valueOf(server.getLocalPort()))
                    .start();
            try (Socket socket = server.accept();
                    BufferedReader lines = follower.inputReader(StandardCharsets.UTF_8)) {
                socket.setTcpNoDelay(true);
                for (int round = 0; round < 4; round++) {
                    signal("STOP", follower);
                    socket.getOutputStream().write(1);
                    long sentNanos = System.nanoTime();
                    Thread.sleep(Follower.TIMEOUT_MILLIS + 100);
                    signal("CONT", follower);
                    for (String line = lines.readLine(); !line.equals("read"); line = lines.readLine()) {
                        assertThat(Long.parseLong(line) - sentNanos)
                                .as("a timer that fired before the message was read was due before it was sent")
                                .isNegative();
                    }
                }
            } finally {
                follower.destroyForcibly().waitFor();
            }
        }
    }

    private static void signal(String name, Process process) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
        assertThat(kill.waitFor()).isZero();
    }

    /** Prints {@code read} for each message and restarts its timeout; if that fires, prints the earliest time at which it was due. */
    static final class Follower {
        static final long TIMEOUT_MILLIS = 300;
        private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        private static long dueNanos;

        private Follower() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            EventLoop loop =
                    new EventLoop("follower", failure -> Runtime.getRuntime().halt(1));
            LoopTimer timeout = loop.createTimer(() -> System.out.println(dueNanos));
            SocketChannel socket = SocketChannel.open(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0])));
            EventLoop.ChannelHandler onMessage = key -> {
                long beforeNanos = System.nanoTime();
                try {
                    if (socket.read(ByteBuffer.allocate(1)) < 0) {
                        Runtime.getRuntime().halt(0);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                loop.refreshTime();
                dueNanos = beforeNanos + TIMEOUT_NANOS;
                timeout.start(TIMEOUT_NANOS);
                System.out.println("read");
            };
            socket.configureBlocking(false).register(loop.selector(), SelectionKey.OP_READ, onMessage);
            loop.start();
            loop.awaitStop(600_000);
            Runtime.getRuntime().halt(1);
        }
    }
}
