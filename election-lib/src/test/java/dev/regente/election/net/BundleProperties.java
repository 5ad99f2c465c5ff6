package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class BundleProperties {
    private static final int ELECTIONS = 5;

    /** Records each call as text. */
    private static final class Log implements BundleReader.Listener {
        final List<String> all = new ArrayList<>();

        @Override
        public void onElectionOpened(int number, String name, String profile) {
            all.add(number + " opened " + name + " " + profile);
        }

        @Override
        public void onElectionClosed(int number) {
            all.add(number + " closed");
        }

        @Override
        public void onRoundBegin(RoundKind kind, long stampNanos) {}

        @Override
        public void onRoundEnd() {}

        @Override
        public void onMessage(int number, ElectionMessage message) {
            all.add(number + " " + message.identity() + " " + message.boot() + " " + message);
        }
    }

    private static Body body(Random random, long stamp) {
        Release release = random.nextInt(4) == 0 ? new Release(NodeId.of(1 + random.nextInt(9)), 7) : null;
        return switch (random.nextInt(6)) {
            case 0, 1 -> new Heartbeat(1 + random.nextInt(2), stamp, true, release);
            case 2, 3 -> new HeartbeatAck(1, 1 + random.nextInt(2), stamp, random.nextInt(8) > 0);
            case 4 -> new Vote(random.nextLong(1L << 62), release);
            default ->
                new Resigned(
                        random.nextInt(5),
                        random.nextBoolean() ? null : new Successor(NodeId.of(2), 1, random.nextInt(5)));
        };
    }

    /** For any messages, rounds and reconnections, the messages of each election arrive in order. */
    @Property(tries = 300)
    void messagesOfEachElectionArriveInOrder(@ForAll long seed, @ForAll @IntRange(min = 1, max = 60) int turns)
            throws MalformedMessage {
        Random random = new Random(seed);
        BundleWriter writer = null;
        BundleReader reader = null;
        Log expected = new Log();
        Log actual = new Log();
        boolean[] open = new boolean[ELECTIONS];
        for (int turn = 0; turn < turns; turn++) {
            if (writer == null || random.nextInt(20) == 0) {
                writer = new BundleWriter();
                reader = new BundleReader();
                Arrays.fill(open, false);
            }
            long stamp = random.nextLong();
            RoundKind kind = random.nextBoolean() ? RoundKind.HEARTBEATS : RoundKind.ACKNOWLEDGEMENTS;
            if (random.nextInt(4) > 0) {
                writer.beginRound(kind, stamp);
            }
            for (int number = 0; number < ELECTIONS; number++) {
                if (!open[number]) {
                    open[number] = true;
                    writer.writeElectionOpened(number, "e" + number, "VOTER " + turn);
                    expected.onElectionOpened(number, "e" + number, "VOTER " + turn);
                } else if (random.nextInt(15) == 0) {
                    open[number] = false;
                    writer.writeElectionClosed(number);
                    expected.onElectionClosed(number);
                    continue;
                }
                for (int words = random.nextInt(3); words > 0; words--) {
                    // usually the stamp of the round, as when no election changes
                    long own = random.nextInt(5) == 0 ? random.nextLong() : stamp;
                    ElectionMessage message = new ElectionMessage(42, 1, body(random, own));
                    writer.add(number, message);
                    expected.onMessage(number, message);
                }
            }
            if (random.nextInt(3) > 0) {
                writer.endRound();
            }
            for (byte[] bundle : writer.takeBundles()) {
                reader.read(bundle, actual);
            }
            assertThat(writer.takeBundles()).isEmpty();
        }
        assertThat(byElection(actual.all)).isEqualTo(byElection(expected.all));
    }

    private static Map<String, List<String>> byElection(List<String> all) {
        Map<String, List<String>> sorted = new TreeMap<>();
        all.forEach(line -> sorted.computeIfAbsent(line.substring(0, 1), any -> new ArrayList<>())
                .add(line));
        return sorted;
    }

    /** A round that repeats the last one is small for any number of elections. */
    @Property(tries = 20)
    void repeatedRoundIsSmallForAnyNumberOfElections(@ForAll @IntRange(min = 1, max = 3000) int elections) {
        BundleWriter writer = new BundleWriter();
        for (int i = 0; i < elections; i++) {
            writer.writeElectionOpened(i, "e" + i, "");
        }
        writer.takeBundles();
        for (int round = 1; round <= 3; round++) {
            writer.beginRound(RoundKind.HEARTBEATS, round);
            for (int i = 0; i < elections; i++) {
                writer.add(i, new ElectionMessage(42, 1, new Heartbeat(9, round, true, null)));
            }
            List<byte[]> bundles = writer.takeBundles();
            if (round > 1) {
                assertThat(bundles).hasSize(1);
                assertThat(bundles.get(0).length).isLessThan(16);
            }
        }
    }

    /** Any bytes are decoded or rejected, with no other exception. */
    @Property(tries = 2000)
    void anyBytesAreDecodedOrRejected(@ForAll @Size(max = 200) byte[] bytes) {
        decodeOrReject(bytes);
    }

    /** Real bundles that were truncated, or in which a bit was flipped. */
    @Property(tries = 1000)
    void damagedBundlesAreDecodedOrRejected(@ForAll long seed, @ForAll boolean cut) {
        Random random = new Random(seed);
        BundleWriter writer = new BundleWriter();
        writer.writeElectionOpened(1, "duty-1", "VOTER 3");
        writer.add(1, new ElectionMessage(1, 1, body(random, 5)));
        for (int stamp = 9; stamp <= 10; stamp++) {
            writer.beginRound(RoundKind.HEARTBEATS, stamp);
            writer.add(1, new ElectionMessage(1, 1, new Heartbeat(3, stamp, true, null)));
        }
        writer.writeElectionClosed(1);
        byte[] bytes = writer.takeBundles().get(0);
        if (cut) {
            bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
        } else {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        decodeOrReject(bytes);
    }

    private static void decodeOrReject(byte[] bytes) {
        Log log = new Log();
        try {
            new BundleReader().read(bytes, log);
        } catch (MalformedMessage e) {
            assertThat(log.all).as("a refused bundle tells nobody of anything").isEmpty();
        }
    }
}
