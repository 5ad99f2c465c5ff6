package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Gives random, changed, truncated, repeated and replayed messages to handshakes: only the documented exceptions may be
 * thrown, and no peer without the key may be accepted. 6,000 inputs in a usual build, 400,000 with {@code
 * -Dregente.long=true}.
 */
class HandshakeFuzzTest {
    private static final int INPUTS =
            Boolean.parseBoolean(System.getProperty("regente.long", "false")) ? 100_000 : 1_500;
    private static final SharedKeys KEYS = KeyHandshakeTest.keys("a", "b");

    /** Handles a payload. Returns the answer, an empty array if there is none, or null if the payload was rejected. */
    private static byte[] feed(KeyHandshake handshake, byte[] payload) {
        try {
            byte[] answer = handshake.handleMessage(payload);
            return answer == null ? new byte[0] : answer;
        } catch (MalformedMessage | HandshakeRefusedException e) {
            assertThat(e.getMessage()).isNotEmpty();
            assertThat(handshake.isDone()).isFalse();
            return null;
        }
    }

    private static byte[] change(byte[] real, Random random) {
        byte[] changed = real.clone();
        switch (random.nextInt(4)) {
            case 0 -> changed = Arrays.copyOf(real, random.nextInt(real.length));
            case 1 -> changed = Arrays.copyOf(real, real.length + 1 + random.nextInt(4));
            case 2 -> changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            default -> changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return changed;
    }

    @Test
    @Sweep
    void randomMessagesNeverCompleteHandshake() {
        Random random = new Random(Seeds.first());
        for (int i = 0; i < INPUTS; i++) {
            KeyHandshake handshake =
                    random.nextBoolean() ? KeyHandshakeTest.acceptor(KEYS) : KeyHandshakeTest.dialler(KEYS);
            if (random.nextBoolean()) {
                handshake.createOpenMessage();
            }
            for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
                byte[] noise = new byte[random.nextInt(120)];
                random.nextBytes(noise);
                if (noise.length > 0) {
                    noise[0] = (byte) (5 + random.nextInt(3));
                }
                feed(handshake, noise);
            }
            assertThat(handshake.isDone()).as("input %d", i).isFalse();
        }
    }

    @Test
    @Sweep
    void diallerDetectsChangedOpening() {
        Random random = new Random(Seeds.first() + 1L);
        for (int i = 0; i < INPUTS; i++) {
            KeyHandshake dialler = KeyHandshakeTest.dialler(KEYS);
            KeyHandshake acceptor = KeyHandshakeTest.acceptor(KEYS);
            byte[] open = dialler.createOpenMessage();
            byte[] changed = change(open, random);
            byte[] accept = feed(acceptor, changed);
            byte[] proof = accept == null ? null : feed(dialler, accept);
            if (proof != null && !Arrays.equals(open, changed)) {
                fail("input " + i);
            }
        }
    }

    @Test
    @Sweep
    void diallerDetectsChangedAnswer() {
        Random random = new Random(Seeds.first() + 2L);
        for (int i = 0; i < INPUTS; i++) {
            KeyHandshake dialler = KeyHandshakeTest.dialler(KEYS);
            byte[] accept = feed(KeyHandshakeTest.acceptor(KEYS), dialler.createOpenMessage());
            byte[] changed = change(accept, random);
            if (feed(dialler, changed) != null && !Arrays.equals(accept, changed)) {
                fail("input " + i);
            }
        }
    }

    @Test
    @Sweep
    void acceptorDetectsChangedProof() {
        Random random = new Random(Seeds.first() + 3L);
        byte[] before = new byte[33];
        for (int i = 0; i < INPUTS; i++) {
            KeyHandshake dialler = KeyHandshakeTest.dialler(KEYS);
            KeyHandshake acceptor = KeyHandshakeTest.acceptor(KEYS);
            byte[] proof = feed(dialler, feed(acceptor, dialler.createOpenMessage()));
            byte[] changed = random.nextInt(8) == 0 ? before : change(proof, random);
            if (feed(acceptor, changed) != null && !Arrays.equals(proof, changed)) {
                fail("input " + i);
            }
            before = proof;
        }
    }
}
