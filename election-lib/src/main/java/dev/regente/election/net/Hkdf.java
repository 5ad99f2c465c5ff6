package dev.regente.election.net;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * HKDF, the key derivation function of RFC 5869, with HMAC-SHA256. It derives several keys of 32 bytes (one HMAC block)
 * from one secret. Longer outputs are not supported.
 */
final class Hkdf {
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] pseudoRandomKey;
    private final byte[] context;

    /**
     * Runs the extract step of the RFC.
     *
     * @param context the bytes that {@link #expand} appends to the purpose to form the RFC's {@code info} input
     */
    Hkdf(byte[] salt, byte[] inputKey, byte[] context) {
        this.pseudoRandomKey = computeHmac(salt, inputKey);
        this.context = context.clone();
    }

    /**
     * Derives the 32-byte key for the given purpose. This is the expand step of the RFC, whose {@code info} input is
     * the purpose followed by the context.
     */
    byte[] expand(String purpose) {
        return computeHmac(pseudoRandomKey, purpose.getBytes(StandardCharsets.UTF_8), context, new byte[] {1});
    }

    static byte[] computeHmac(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the standard algorithm " + ALGORITHM, e);
        }
    }
}
