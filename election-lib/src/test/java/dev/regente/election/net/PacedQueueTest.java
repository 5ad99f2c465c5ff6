package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue in front of a simulated link that has a rate, a round trip and buffers without end. Time is virtual. */
class PacedQueueTest {
    private static final long MILLI = 1_000_000;
    private static final int DATA = 2;
    private static final int PARTS = 5;
    private static final int CAPACITY = 8 * FrameFormat.MAX_FRAME;

    private final FrameFormat.Queue out = new FrameFormat.Queue(CAPACITY);
    private final FrameFormat.Reader in = new FrameFormat.Reader(FrameFormat.MAX_FRAME);
    private final MessageParts parts = new MessageParts();
    private final List<byte[]> received = new ArrayList<>();
    /** When the answers to the probes arrive. */
    private final ArrayDeque<Long> answers = new ArrayDeque<>();

    private long now;
    private final PacedQueue queue = new PacedQueue(out, CAPACITY, () -> now);

    private double megabits = 1000;
    private long tripNanos = MILLI / 5;
    private boolean answersProbes = true;
    /** When the link will have carried all that it was given. */
    private long freeAtNanos;

    private long carriedBytes;
    /** The longest time that a heartbeat would have waited behind other bytes. */
    private long longestWaitNanos;

    PacedQueueTest() {
        queue.enableSplitting(PARTS);
    }

    /** Moves the frames of the queue onto the link. */
    private void transmit() throws IOException, MalformedMessage {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        out.drainTo(Channels.newChannel(bytes));
        ReadableByteChannel stream = Channels.newChannel(new ByteArrayInputStream(bytes.toByteArray()));
        while (in.readFrom(stream) >= 0) {
            for (byte[] payload = in.nextPayload(); payload != null; payload = in.nextPayload()) {
                carry(in.channel(), payload);
            }
        }
        longestWaitNanos = Math.max(longestWaitNanos, freeAtNanos - now);
    }

    private void carry(int channel, byte[] payload) throws MalformedMessage {
        int bytes = FrameFormat.PREFIX + 1 + payload.length;
        carriedBytes += bytes;
        freeAtNanos = Math.max(freeAtNanos, now) + (long) (bytes * 8_000 / megabits);
        if (channel == PARTS) {
            parts.addPart(payload).ifPresent(received::add);
        } else if (channel == DATA) {
            received.add(payload);
        } else if (answersProbes) {
            answers.add(freeAtNanos + tripNanos);
        }
    }

    /** Keeps the queue filled with large messages for this time, and returns the share of the link's rate that they used. */
    private double flood(long millis) throws IOException, MalformedMessage {
        long start = now;
        long bytesBefore = carriedBytes;
        longestWaitNanos = 0;
        byte[] message = new byte[FrameFormat.MAX_FRAME - 1];
        while (now - start < millis * MILLI) {
            if (queue.isEmpty()) {
                queue.add(DATA, message);
            }
            awaitAnswer();
            received.clear();
        }
        return (carriedBytes - bytesBefore) * 8_000.0 / (now - start) / megabits;
    }

    private void awaitAnswer() throws IOException, MalformedMessage {
        transmit();
        now = Math.max(now, answers.remove());
        queue.onProbeAnswered();
    }

    @ParameterizedTest
    @CsvSource({"0.5, 1, 200", "2, 1, 100", "2, 200, 120", "20, 50, 100", "20, 300, 100", "200, 0.2, 10"})
    void floodFillsTheLinkAndHardlyDelaysHeartbeats(double rate, double tripMillis, long mostMillis) throws Exception {
        megabits = rate;
        tripNanos = (long) (tripMillis * MILLI);
        flood((long) (100 * tripMillis));
        assertThat(longestWaitNanos).isLessThan(mostMillis * MILLI);
        assertThat(flood(rate > 100 ? 100 : 3_000)).isGreaterThan(0.85);
        assertThat(longestWaitNanos).isLessThan(mostMillis * MILLI);
    }

    @Test
    void fastLinkThatBecomesNarrowDelaysHeartbeatsOnlyBriefly() throws Exception {
        flood(50);
        megabits = 2;
        flood(1_000);
        assertThat(longestWaitNanos).isLessThan(200 * MILLI);
        flood(1_000);
        assertThat(longestWaitNanos).isLessThan(80 * MILLI);
    }

    @Test
    void linkIsFilledAgainAfterItsRouteHasBecomeLonger() throws Exception {
        megabits = 10;
        flood(100);
        tripNanos = 100 * MILLI;
        flood(15_000);
        assertThat(flood(1_000)).isGreaterThan(0.85);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void messagesOfAnySizeArriveWholeAndInOrder(boolean peerJoinsParts) throws Exception {
        queue.enableSplitting(peerJoinsParts ? PARTS : 0);
        SplittableRandom random = new SplittableRandom(1);
        List<byte[]> sent = new ArrayList<>();
        for (int size : List.of(
                0,
                1,
                MessageParts.BYTES,
                MessageParts.BYTES + 1,
                3 * MessageParts.BYTES,
                FrameFormat.MAX_FRAME - 1,
                7)) {
            byte[] message = new byte[size];
            random.nextBytes(message);
            sent.add(message);
            assertThat(queue.add(DATA, message)).isTrue();
        }
        while (!queue.isEmpty()) {
            awaitAnswer();
        }
        transmit();
        assertThat(received).containsExactlyElementsOf(sent);
    }

    @Test
    void lostAnswersDoNotCloseTheWindowForGood() throws Exception {
        answersProbes = false;
        queue.add(DATA, new byte[100_000]);
        transmit();
        assertThat(carriedBytes).isLessThan(2 * SendWindow.MIN_BYTES);
        answersProbes = true;
        now += 11_000 * MILLI;
        queue.tick();
        while (!queue.isEmpty()) {
            awaitAnswer();
        }
        transmit();
        assertThat(received).hasSize(1);
    }

    @Test
    void fullQueueDropsMessagesAndTheEndOfTheConnectionReleasesTheRest() throws Exception {
        int accepted = 0;
        while (queue.add(DATA, new byte[1_000_000])) {
            accepted++;
        }
        assertThat(accepted).isEqualTo(8);
        queue.releaseAll();
        transmit();
        assertThat(received).hasSize(accepted);
    }

    @Test
    void messageWaitsWhileTheSendQueueIsFull() throws Exception {
        while (out.add(DATA, new byte[50_000])) {
            assertThat(out.pendingBytes()).isLessThanOrEqualTo(CAPACITY);
        }

        assertThat(queue.add(DATA, new byte[100_000])).isTrue();
        queue.releaseAll();
        assertThat(queue.isEmpty()).isFalse();

        transmit();
        queue.releaseAll();
        transmit();
        assertThat(received.get(received.size() - 1)).hasSize(100_000);
    }
}
