package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The other end of a connection, on which a test sends and awaits single frames. */
final class ScriptedPeer implements AutoCloseable {
    static final String CLOSED = "closed";

    final SocketChannel channel;

    /** The node's last greeting. */
    Hello hello;

    /** The number of the channel on which the node's last message came. */
    int number;

    private final FrameFormat.Reader in = new FrameFormat.Reader(2 * FrameFormat.MAX_FRAME);

    ScriptedPeer(SocketChannel channel) {
        this.channel = channel;
    }

    ScriptedPeer send(int number, byte[] payload) throws IOException {
        FrameFormat.Queue out = new FrameFormat.Queue(2 * FrameFormat.MAX_FRAME);
        assertThat(out.add(number, payload) && out.drainTo(channel)).isTrue();
        return this;
    }

    ScriptedPeer sendControl(int kind) throws IOException {
        return send(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(kind));
    }

    /** Waits for the next frame and describes it, or returns {@link #CLOSED}. */
    String next() throws MalformedMessage {
        byte[] payload = in.nextPayload();
        try {
            while (payload == null && in.readFrom(channel) >= 0) {
                payload = in.nextPayload();
            }
        } catch (IOException reset) {
            assertThat(channel.isOpen()).as("the wait was interrupted").isTrue();
        }
        if (payload == null) {
            return CLOSED;
        }
        if (in.channel() != FrameFormat.CONTROL) {
            number = in.channel();
            return payload.length > 100 ? payload.length + " bytes" : new String(payload, StandardCharsets.UTF_8);
        }
        ByteReader reader = new ByteReader(payload);
        return switch (reader.readByte()) {
            case ControlFrames.HELLO -> {
                hello = Hello.decode(reader);
                yield "greeting";
            }
            case ControlFrames.QUESTION ->
                reader.readText(ControlFrames.MAX_REASON) + " asks: " + reader.readText(ControlFrames.MAX_ANSWER);
            case ControlFrames.PROBE -> "probe";
            case ControlFrames.PROBE_ANSWER -> "probe answer";
            case ControlFrames.REFUSED -> "refused: " + reader.readText(ControlFrames.MAX_REASON);
            case ControlFrames.ANSWER -> "answer: " + reader.readText(ControlFrames.MAX_ANSWER);
            default -> "unknown";
        };
    }

    /** Waits until the node has handled all earlier frames, and returns what it has sent until then. */
    List<String> catchUp() throws IOException, MalformedMessage {
        sendControl(ControlFrames.PROBE);
        List<String> frames = new ArrayList<>();
        for (String frame = next(); !frame.equals("probe answer"); frame = next()) {
            assertThat(frame).as("after %s", frames).isNotEqualTo(CLOSED);
            frames.add(frame);
        }
        return frames;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
