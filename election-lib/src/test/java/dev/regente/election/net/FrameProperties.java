package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;

class FrameProperties {

    /** Returns any number of bytes at a time, as a network does. */
    private static ReadableByteChannel inPieces(byte[] stream, Random random) {
        ReadableByteChannel whole = Channels.newChannel(new ByteArrayInputStream(stream));
        return new ReadableByteChannel() {
            @Override
            public int read(ByteBuffer target) throws IOException {
                int limit = target.limit();
                target.limit(Math.min(limit, target.position() + 1 + random.nextInt(3000)));
                int count = whole.read(target);
                target.limit(limit);
                return count;
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private static byte[] payload(int size, Random random) {
        byte[] payload = new byte[size];
        random.nextBytes(payload);
        return payload;
    }

    @Property(tries = 200)
    void framesAreCompleteAndInOrderForAnyChunks(
            @ForAll @Size(max = 30) List<@IntRange(max = 20_000) Integer> sizes, @ForAll long seed) throws Exception {
        Random random = new Random(seed);
        FrameFormat.Queue queue = new FrameFormat.Queue(1 << 20);
        List<String> expected = new ArrayList<>();
        for (int size : sizes) {
            byte[] payload = payload(size, random);
            assertThat(queue.add(size % 250 + 1, payload)).isTrue();
            expected.add(size % 250 + 1 + " " + Arrays.hashCode(payload));
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(queue.drainTo(Channels.newChannel(out))).isTrue();
        ReadableByteChannel stream = inPieces(out.toByteArray(), random);
        FrameFormat.Reader reader = new FrameFormat.Reader(20_001);
        List<String> read = new ArrayList<>();
        while (reader.readFrom(stream) >= 0) {
            for (byte[] payload = reader.nextPayload(); payload != null; payload = reader.nextPayload()) {
                read.add(reader.channel() + " " + Arrays.hashCode(payload));
            }
        }
        assertThat(read).isEqualTo(expected);
        Statistics.label("a frame needs several reads")
                .collect(sizes.stream().anyMatch(size -> size > 3000))
                .coverage(tries -> tries.check(true).percentage(share -> share >= 45));
    }

    @Property(tries = 500)
    void randomBytesAreRejectedWithReason(@ForAll @Size(max = 200) byte[] noise) throws IOException {
        FrameFormat.Reader reader = new FrameFormat.Reader(1000);
        ReadableByteChannel stream = Channels.newChannel(new ByteArrayInputStream(noise));
        int frames = 0;
        try {
            while (reader.readFrom(stream) >= 0) {
                while (reader.nextPayload() != null) {
                    frames++;
                }
            }
        } catch (MalformedMessage e) {
            boolean likeTls = noise.length > 1 && (noise[0] == 21 || noise[0] == 22) && noise[1] == 3;
            assertThat(e.getMessage()).startsWith(likeTls ? "TLS data" : "a frame ");
        }
        assertThat(frames).isZero();
    }
}
