package dev.regente.kit;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultProxyIT {
    private static final int SILENCE_MILLIS = 200;
    private static final int TIMEOUT_MILLIS = 300_000;
    private static final int MAX_ECHOES_BEFORE_END = 100;

    private EchoServer echo;
    private FaultProxy proxy;
    private Socket client;

    @BeforeEach
    void connect() throws Exception {
        echo = new EchoServer();
        proxy = FaultProxy.to(echo.address(), 42);
        client = connectToProxy();
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        proxy.close();
        echo.close();
    }

    private Socket connectToProxy() throws IOException {
        Socket socket = new Socket(proxy.address().getAddress(), proxy.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private void send(String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private String receive(int bytes) throws IOException {
        return new String(client.getInputStream().readNBytes(bytes), StandardCharsets.UTF_8);
    }

    private void assertNothingReceived() throws IOException {
        client.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        client.setSoTimeout(TIMEOUT_MILLIS);
    }

    private void assertConnectionEnded() {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < MAX_ECHOES_BEFORE_END; i++) {
                        send("x");
                        if (client.getInputStream().read() < 0) {
                            throw new IOException("ended");
                        }
                    }
                })
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void allBytesPassAndAreCountedWithoutFaults() throws Exception {
        byte[] data = new byte[3_000_000];
        new Random(1).nextBytes(data);
        Thread writer = new Thread(() -> {
            try {
                client.getOutputStream().write(data);
                client.shutdownOutput();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        writer.start();
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(data);
        writer.join(TIMEOUT_MILLIS);
        assertThat(proxy.toTarget().passed()).isEqualTo(data.length);
        assertThat(proxy.toCaller().passed()).isEqualTo(data.length);
        assertThat(proxy.accepted()).isOne();
    }

    @Test
    void cutDelaysOneDirectionWithoutLoss() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.toCaller().cut();
        send("two");
        await(() -> proxy.toTarget().passed() >= 6);
        assertNothingReceived();
        assertThat(proxy.toTarget().passed()).isEqualTo(6);
        proxy.toCaller().heal();
        assertThat(receive(3)).isEqualTo("two");
        proxy.toTarget().cut();
        send("three");
        assertNothingReceived();
        assertThat(proxy.toTarget().passed()).isEqualTo(6);
        proxy.heal();
        assertThat(receive(5)).isEqualTo("three");
    }

    @Test
    void cutDelaysEndOfStream() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.cut();
        client.shutdownOutput();
        assertNothingReceived();
        proxy.heal();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void connectionOpenedDuringCutWorksAfterHeal() throws Exception {
        proxy.cut();
        client.close();
        client = connectToProxy();
        send("hello");
        assertNothingReceived();
        proxy.heal();
        assertThat(receive(5)).isEqualTo("hello");
    }

    @Test
    void bytesAreDelayedInBothDirections() throws Exception {
        proxy.toTarget().delay(Duration.ofMillis(100), Duration.ofMillis(150));
        proxy.toCaller().delay(Duration.ofMillis(100));
        long start = System.nanoTime();
        for (int i = 0; i < 50; i++) {
            send("0123456789");
        }
        assertThat(receive(500)).isEqualTo("0123456789".repeat(50));
        long millis = (System.nanoTime() - start) / 1_000_000;
        // chunks are delayed concurrently, not one after the other
        assertThat(millis).isBetween(200L, 5_000L);
    }

    @Test
    void throttleLimitsThroughput() throws Exception {
        proxy.toCaller().throttle(10_000);
        long start = System.nanoTime();
        send("x".repeat(4_000));
        receive(4_000);
        assertThat((System.nanoTime() - start) / 1_000_000).isBetween(300L, 8_000L);
    }

    @Test
    void blackHoleResetsConnectionOnlyAfterHeal() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.toTarget().blackHole();
        send("lost");
        await(proxy.toTarget()::hasLostBytes);
        assertNothingReceived();
        assertThat(proxy.connections()).isOne();
        proxy.heal();
        assertConnectionEnded();
    }

    /** A stream with lost bytes must not end normally: the receiver would take a partial stream for a complete one. */
    @Test
    void streamWithLostBytesEndsWithReset() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.toTarget().blackHole();
        send("lost");
        await(proxy.toTarget()::hasLostBytes);
        client.shutdownOutput();
        assertNothingReceived();
        proxy.heal();
        assertThatThrownBy(() -> client.getInputStream().read())
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void endOfStreamArrivesAfterBlackHoleIfNoBytesWereLost() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.toTarget().blackHole();
        client.shutdownOutput();
        assertNothingReceived();
        proxy.heal();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void resetAfterByteLimitHappensOnce() throws Exception {
        proxy.toTarget().resetAfter(5);
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        assertConnectionEnded();
        assertThat(proxy.toTarget().passed()).isEqualTo(5);
        client = connectToProxy();
        send("more than five");
        assertThat(receive(14)).isEqualTo("more than five");
    }

    @Test
    void proxyResetsAndRefusesConnectionsUntilHealed() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.refuse(true);
        proxy.reset();
        assertConnectionEnded();
        client = connectToProxy();
        assertConnectionEnded();
        proxy.heal();
        client = connectToProxy();
        send("two");
        assertThat(receive(3)).isEqualTo("two");
    }

    @Test
    void connectionIsResetIfTargetIsDown() throws Exception {
        echo.close();
        client.close();
        client = connectToProxy();
        assertConnectionEnded();
    }

    @Test
    void closeEndsCutConnections() throws Exception {
        send("one");
        assertThat(receive(3)).isEqualTo("one");
        proxy.cut();
        proxy.close();
        assertConnectionEnded();
        assertThatThrownBy(this::connectToProxy).isInstanceOf(IOException.class);
        assertThat(proxy.connections()).isZero();
    }

    @Test
    void invalidArgumentsAreRejected() {
        Direction direction = proxy.toCaller();
        assertThatThrownBy(() -> direction.throttle(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> direction.resetAfter(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> direction.delay(Duration.ofMillis(2), Duration.ofMillis(1)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> FaultyNetwork.of(1, 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void connectionsThatWereResetDoNotCountTowardsTheLimit() throws Exception {
        for (int i = 0; i < 300; i++) {
            send("x");
            assertThat(receive(1)).isEqualTo("x");
            proxy.reset();
            client.close();
            client = connectToProxy();
        }
    }
}
