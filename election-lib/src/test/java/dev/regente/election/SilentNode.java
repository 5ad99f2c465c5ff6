package dev.regente.election;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.net.Address;
import dev.regente.election.net.ByteReader;
import dev.regente.election.net.ControlFrames;
import dev.regente.election.net.FrameFormat;
import dev.regente.election.net.Hello;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Stands in for a node whose messages are still on their way: it completes handshakes, and answers only probes. */
final class SilentNode implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ServerSocketChannel server = ServerSocketChannel.open();
    private final long diskIdentity;

    SilentNode(Address address, long diskIdentity) throws IOException {
        this.diskIdentity = diskIdentity;
        server.bind(new InetSocketAddress(address.host(), address.port()));
        // Each task ends with an exception when its socket is closed.
        var _ = threads.submit(() -> {
            while (true) {
                SocketChannel socket = server.accept();
                var _ = threads.submit(() -> serve(socket));
            }
        });
    }

    private Void serve(SocketChannel socket) throws IOException, MalformedMessage {
        FrameFormat.Reader in = new FrameFormat.Reader(1 << 21);
        try (socket) {
            while (in.readFrom(socket) >= 0) {
                for (byte[] payload = in.nextPayload(); payload != null; payload = in.nextPayload()) {
                    if (in.channel() == FrameFormat.CONTROL) {
                        answer(new ByteReader(payload), socket);
                    }
                }
            }
        }
        return null;
    }

    private void answer(ByteReader frame, SocketChannel socket) throws IOException, MalformedMessage {
        switch (frame.readByte()) {
            case ControlFrames.HELLO -> send(ControlFrames.encodeHello(mirror(Hello.decode(frame))), socket);
            case ControlFrames.PROBE -> send(ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER), socket);
            default -> socket.close();
        }
    }

    private Hello mirror(Hello theirs) {
        return new Hello(
                theirs.version(),
                theirs.cluster(),
                theirs.to(),
                theirs.from(),
                diskIdentity,
                1,
                theirs.facts(),
                theirs.profile(),
                theirs.channels());
    }

    private static void send(byte[] payload, SocketChannel socket) throws IOException {
        FrameFormat.Queue out = new FrameFormat.Queue(1 << 20);
        out.add(FrameFormat.CONTROL, payload);
        out.drainTo(socket);
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        threads.close();
        server.close();
    }
}
