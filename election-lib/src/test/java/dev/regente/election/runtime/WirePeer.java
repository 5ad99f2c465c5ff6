package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.ByteReader;
import dev.regente.election.net.ControlFrames;
import dev.regente.election.net.FrameFormat;
import dev.regente.election.net.Hello;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Node 2 as a plain socket, which offers the given channels to node 1 and reads its frames. */
final class WirePeer implements AutoCloseable {
    /** The greeting of node 1. */
    final Hello greeting;

    private final List<String> channels;
    private final SocketChannel socket;
    private final FrameFormat.Reader in = new FrameFormat.Reader(1 << 21);

    WirePeer(ToyNode node, String... channels) throws IOException, MalformedMessage {
        this.channels = List.of(channels);
        Address address = node.addresses.get(NodeId.of(1));
        socket = SocketChannel.open(new InetSocketAddress(address.host(), address.port()));
        Hello hello = new Hello(
                FrameFormat.PROTOCOL_VERSION,
                node.cluster,
                NodeId.of(2),
                NodeId.of(1),
                2,
                2,
                node.facts,
                "hello",
                this.channels);
        send(FrameFormat.CONTROL, ControlFrames.encodeHello(hello));
        ByteReader first = new ByteReader(receive(FrameFormat.CONTROL));
        assertThat(first.readByte()).isEqualTo(ControlFrames.HELLO);
        greeting = Hello.decode(first);
    }

    void send(String channel, byte[] payload) throws IOException {
        send(channels.indexOf(channel) + 1, payload);
    }

    private void send(int channel, byte[] payload) throws IOException {
        FrameFormat.Queue out = new FrameFormat.Queue(1 << 20);
        assertThat(out.add(channel, payload) && out.drainTo(socket)).isTrue();
    }

    /** Returns the next payload on this channel, and skips the frames of other channels. */
    byte[] receive(String channel) throws IOException, MalformedMessage {
        return receive(greeting.channels().indexOf(channel) + 1);
    }

    private byte[] receive(int channel) throws IOException, MalformedMessage {
        while (true) {
            byte[] payload = in.nextPayload();
            if (payload == null) {
                assertThat(in.readFrom(socket)).as("bytes of n1").isPositive();
            } else if (in.channel() == channel) {
                return payload;
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
