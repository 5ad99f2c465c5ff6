package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Gives random, damaged and forged frames to the reader: only the documented exceptions may be thrown, no damaged frame
 * may be accepted, and the reader must keep its memory limit. 45,000 inputs in a usual build, 1.2 million with {@code
 * -Dregente.long=true}.
 */
class FrameFuzzTest {
    private static final int INPUTS =
            Boolean.parseBoolean(System.getProperty("regente.long", "false")) ? 400_000 : 15_000;
    private static final int MAX_FRAME = 4096;
    private static final int MAX_BUFFERED = Math.max(8 * 1024, FrameFormat.PREFIX + MAX_FRAME);
    private static final ElectionCodec CODEC = new ElectionCodec();

    /** A frame that one node sends to another: its channel and payload. */
    record Real(int channel, List<Byte> payload) {}

    static List<Real> conversation() {
        List<Real> all = new ArrayList<>();
        Hello hello = new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                NodeId.of(2),
                NodeId.of(1),
                7,
                8,
                Map.of("lease", "500ms"),
                "VOTER 0",
                List.of("election"));
        all.add(real(FrameFormat.CONTROL, ControlFrames.encodeHello(hello)));
        all.add(real(FrameFormat.CONTROL, ControlFrames.encodeRefusal("no")));
        all.add(real(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE)));
        all.add(real(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER)));
        for (Body body : ElectionCodecTest.samples().keySet()) {
            all.add(real(1, CODEC.encode(ElectionCodecTest.message(body))));
        }
        return all;
    }

    private static Real real(int channel, byte[] payload) {
        List<Byte> boxed = new ArrayList<>();
        for (byte each : payload) {
            boxed.add(each);
        }
        return new Real(channel, boxed);
    }

    static byte[] bytes(List<Byte> boxed) {
        byte[] bytes = new byte[boxed.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = boxed.get(i);
        }
        return bytes;
    }

    static byte[] stream(List<Real> frames) throws IOException {
        FrameFormat.Queue queue = new FrameFormat.Queue(1 << 20);
        frames.forEach(frame -> queue.add(frame.channel(), bytes(frame.payload())));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(queue.drainTo(Channels.newChannel(out))).isTrue();
        return out.toByteArray();
    }

    /** The frames that are accepted before the stream ends or the connection would be closed. */
    static List<Real> readFrames(byte[] stream) {
        List<Real> frames = new ArrayList<>();
        FrameFormat.Reader reader = new FrameFormat.Reader(MAX_FRAME);
        try (ReadableByteChannel in = Channels.newChannel(new ByteArrayInputStream(stream))) {
            while (reader.readFrom(in) >= 0) {
                for (byte[] payload = reader.nextPayload(); payload != null; payload = reader.nextPayload()) {
                    frames.add(real(reader.channel(), payload));
                }
                if (reader.capacity() > MAX_BUFFERED) {
                    fail("the reader holds " + reader.capacity() + " bytes");
                }
            }
        } catch (MalformedMessage e) {
            return frames;
        } catch (IOException e) {
            throw new IllegalStateException("a channel in memory", e);
        }
        return frames;
    }

    /** The message that a kernel would receive, or null if it is dropped. */
    static ElectionMessage decode(byte[] payload) {
        try {
            return CODEC.decode(payload);
        } catch (MalformedMessage e) {
            return null;
        }
    }

    static void decodeControl(byte[] payload) {
        try {
            ByteReader in = new ByteReader(payload);
            if (in.readByte() == ControlFrames.HELLO) {
                Hello.decode(in);
            } else {
                in.readText(ControlFrames.MAX_REASON);
            }
        } catch (MalformedMessage e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }

    /** All frames before the damage are accepted, and none after it. */
    @Test
    @Sweep
    void damagedFramesAreNotAccepted() throws Exception {
        Random random = new Random(Seeds.first());
        List<Real> all = conversation();
        for (int i = 0; i < INPUTS; i++) {
            List<Real> frames = new ArrayList<>();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                frames.add(all.get(random.nextInt(all.size())));
            }
            byte[] stream = stream(frames);
            byte[] damaged = damage(stream, random);
            List<Real> accepted = readFrames(damaged);
            if (accepted.size() > frames.size()
                    || !frames.subList(0, accepted.size()).equals(accepted)) {
                fail("input " + i + ": " + accepted + " of " + frames);
            }
            if (damaged.length == stream.length) {
                assertThat(accepted.size()).as("input %d", i).isLessThan(frames.size());
            }
        }
    }

    /** Flips up to three bits that are close together, or truncates the stream. */
    private static byte[] damage(byte[] stream, Random random) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(stream, random.nextInt(stream.length));
        }
        byte[] damaged = stream.clone();
        int first = random.nextInt(stream.length * 8);
        for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
            int bit = Math.min(stream.length * 8 - 1, first + flips * 3);
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
        }
        return Arrays.equals(damaged, stream) ? Arrays.copyOf(stream, stream.length - 1) : damaged;
    }

    /** A forged payload with a correct checksum reaches the codec, which accepts only messages of known kinds. */
    @Test
    @Sweep
    void forgedPayloadsAreDecodedOrDropped() throws Exception {
        Random random = new Random(Seeds.first() + 1L);
        List<Real> all = conversation();
        int dropped = 0;
        for (int i = 0; i < INPUTS; i++) {
            Real frame = all.get(random.nextInt(all.size()));
            byte[] payload = bytes(frame.payload());
            switch (random.nextInt(3)) {
                case 0 -> payload = Arrays.copyOf(payload, random.nextInt(payload.length + 4));
                case 1 -> payload[random.nextInt(payload.length)] = (byte) random.nextInt();
                default -> payload[random.nextInt(payload.length)] ^= (byte) (1 << random.nextInt(8));
            }
            List<Real> accepted = readFrames(stream(List.of(real(frame.channel(), payload))));
            assertThat(accepted).as("input %d", i).hasSize(1);
            if (frame.channel() == FrameFormat.CONTROL) {
                decodeControl(payload);
            } else {
                ElectionMessage message = decode(payload);
                dropped += message == null ? 1 : 0;
                if (message != null && !Arrays.equals(CODEC.encode(message), payload)) {
                    fail("input " + i + ": two texts for one message, " + message);
                }
            }
        }
        assertThat(dropped).isPositive();
    }

    @Test
    @Sweep
    void randomBytesAreNotAcceptedAsFrames() {
        Random random = new Random(Seeds.first() + 2L);
        for (int i = 0; i < INPUTS; i++) {
            byte[] noise = new byte[random.nextInt(200)];
            random.nextBytes(noise);
            if (noise.length >= FrameFormat.PREFIX && random.nextBoolean()) {
                // a valid length, so that the checksum must reject the frame
                noise[0] = 0;
                noise[1] = 0;
                noise[2] = 0;
                noise[3] = (byte) (1 + random.nextInt(100));
            }
            assertThat(readFrames(noise)).as("input %d", i).isEmpty();
            decodeControl(noise.length == 0 ? new byte[1] : noise);
            decode(noise);
        }
    }

    @Test
    void invalidLengthIsRejectedBeforeBuffering() {
        byte[] huge = new byte[FrameFormat.PREFIX];
        huge[0] = 0x7f;
        assertThat(readFrames(huge)).isEmpty();
        byte[] tls = {0x16, 3, 1, 2, 0, 1, 0, 1, 0xf};
        assertThat(readFrames(tls)).isEmpty();
    }
}
