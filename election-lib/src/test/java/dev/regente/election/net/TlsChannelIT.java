package dev.regente.election.net;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both ends of a TLS connection over loopback, driven in turns by the test's thread. */
class TlsChannelIT {
    private static TlsIdentity identity;
    private static TlsIdentity stranger;

    private SocketChannel clientSocket;
    private SocketChannel serverSocket;
    private TlsChannel client;
    private TlsChannel server;

    @BeforeAll
    static void issueCertificates(@TempDir Path directory) throws Exception {
        identity = issue(directory, "ca");
        stranger = issue(directory, "other");
    }

    private static TlsIdentity issue(Path directory, String authority) throws Exception {
        CredentialSource files =
                new Authority(authority).write(directory, "n1", "regente://toys/1", Duration.ofDays(1));
        return (TlsIdentity) files.load("toys", NodeId.of(1));
    }

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocketChannel listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            clientSocket = SocketChannel.open(listener.getLocalAddress());
            serverSocket = listener.accept();
        }
        clientSocket.configureBlocking(false);
        serverSocket.configureBlocking(false);
        client = new TlsChannel(clientSocket, identity.createEngine(true));
        server = new TlsChannel(serverSocket, identity.createEngine(false));
    }

    @AfterEach
    void close() throws IOException {
        clientSocket.close();
        serverSocket.close();
    }

    private void shakeHands() {
        await(() -> List.of(client.continueHandshake(), server.continueHandshake()).stream()
                .allMatch(TlsChannel.Progress.DONE::equals));
    }

    /** Writes until the socket takes no more, and returns the number of bytes. */
    private int fillSocket() throws IOException {
        int total = 0;
        for (int count = 1; count > 0; total += count) {
            count = client.write(ByteBuffer.allocate(100_000));
            assertThat(count).isBetween(0, 32 * 1024);
        }
        return total;
    }

    /** Reads until the end of the stream or of the available bytes, and returns the last result. */
    private int drain(AtomicInteger total) throws IOException {
        int count;
        while ((count = server.read(ByteBuffer.allocate(20_000))) > 0) {
            total.addAndGet(count);
        }
        return count;
    }

    @Test
    void handshakeWaitsForTheOtherSide() throws IOException {
        assertThat(server.continueHandshake()).isEqualTo(TlsChannel.Progress.READS);
        assertThat(client.continueHandshake()).isEqualTo(TlsChannel.Progress.READS);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "100, 7", "16385, 1000", "100000, 50000"})
    void bytesArriveUnchangedWhateverTheSizeOfTheReads(int size, int piece) throws IOException {
        shakeHands();
        byte[] sent = new byte[size];
        new SplittableRandom(1).nextBytes(sent);
        ByteBuffer source = ByteBuffer.wrap(sent);
        ByteArrayOutputStream received = new ByteArrayOutputStream();

        while (received.size() < size) {
            int before = source.position();
            assertThat(client.write(source)).isEqualTo(source.position() - before);
            client.flush();
            ByteBuffer target = ByteBuffer.allocate(piece);
            assertThat(server.read(target)).isEqualTo(target.position());
            received.write(target.array(), 0, target.position());
        }

        assertThat(received.toByteArray()).isEqualTo(sent);
        assertThat(server.read(ByteBuffer.allocate(1))).isZero();
    }

    @Test
    void fullSocketLosesNothingAndTheEndComesLast() throws IOException {
        shakeHands();
        int written = fillSocket();
        assertThat(client.hasUnsent()).isTrue();
        AtomicInteger read = new AtomicInteger();

        await(() -> {
            assertThat(client.closeOutbound()).isNotEqualTo(client.hasUnsent());
            return drain(read) < 0;
        });

        assertThat(read).hasValue(written);
        assertThat(client.hasUnsent()).isFalse();
        assertThatThrownBy(() -> client.write(ByteBuffer.allocate(1))).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void requestForNewKeysIsAnsweredWhileReading() throws IOException {
        shakeHands();
        AtomicInteger read = new AtomicInteger();

        client.engine().beginHandshake();
        assertThat(client.write(ByteBuffer.allocate(5))).isEqualTo(5);
        await(() -> client.flush() && drain(read) == 0 && read.get() == 5);

        assertThat(server.engine().getHandshakeStatus()).hasToString("NOT_HANDSHAKING");
    }

    @Test
    void closedSocketEndsTheHandshake() throws IOException {
        assertThat(client.isOpen()).isTrue();
        client.close();
        assertThat(client.isOpen()).isFalse();
        serverSocket.configureBlocking(true);

        assertThatThrownBy(server::continueHandshake).isInstanceOf(EOFException.class);
    }

    @Test
    void alertTellsTheOtherSideOfARefusedCertificate() throws IOException {
        client = new TlsChannel(clientSocket, stranger.createEngine(true));
        assertThatThrownBy(this::shakeHands).hasCauseInstanceOf(SSLException.class);

        client.sendAlert();

        serverSocket.configureBlocking(true);
        assertThatThrownBy(server::continueHandshake).isInstanceOf(SSLException.class);
    }
}
