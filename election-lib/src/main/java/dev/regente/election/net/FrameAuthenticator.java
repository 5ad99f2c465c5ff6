package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates the frames of one direction of a connection: each frame carries an HMAC tag over its sequence number,
 * its channel and its payload, computed with a key that only the two sides know. So changed, missing, repeated and
 * inserted frames are detected. Encrypts nothing. Not thread-safe.
 */
public final class FrameAuthenticator {
    /** The length of a tag in bytes. */
    static final int TAG_BYTES = 16;

    private static final String ALGORITHM = "HmacSHA256";

    private final Mac mac;
    private final byte[] head = new byte[9];
    private long number;

    /**
     * Creates an authenticator that starts at sequence number 0. {@code key} must be used for only one direction of one
     * connection.
     */
    public FrameAuthenticator(byte[] key) {
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the standard algorithm " + ALGORITHM, e);
        }
    }

    /** Returns a copy of the payload with the tag appended, and advances the sequence number. */
    public byte[] sign(int channel, byte[] payload) {
        byte[] signed = Arrays.copyOf(payload, payload.length + TAG_BYTES);
        System.arraycopy(computeNextTag(channel, payload, payload.length), 0, signed, payload.length, TAG_BYTES);
        return signed;
    }

    /**
     * Checks the tag of the next frame and returns the payload without it.
     *
     * @throws MalformedMessage if the other side did not send this as its next frame
     */
    public byte[] verify(int channel, byte[] signed) throws MalformedMessage {
        int length = signed.length - TAG_BYTES;
        if (length < 0) {
            throw new MalformedMessage("a frame without an authentication tag");
        }
        byte[] tag = computeNextTag(channel, signed, length);
        if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(signed, length, signed.length))) {
            throw new MalformedMessage("a frame whose authentication tag does not match the key of this connection");
        }
        return Arrays.copyOf(signed, length);
    }

    private byte[] computeNextTag(int channel, byte[] payload, int length) {
        ByteBuffer.wrap(head).putLong(number++).put((byte) channel);
        mac.update(head);
        mac.update(payload, 0, length);
        return Arrays.copyOf(mac.doFinal(), TAG_BYTES);
    }
}
