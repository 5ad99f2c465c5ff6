package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The secret keys with which a cluster's nodes authenticate each other, the preferred one first. There is more than one
 * key only during a key rotation. Immutable.
 */
public final class SharedKeys implements Credentials {
    /** The minimum length of a key in bytes. */
    static final int MIN_BYTES = 32;

    /** The maximum length of a key in bytes. */
    public static final int MAX_BYTES = 256;

    /** The maximum number of keys. */
    static final int MAX_KEYS = 8;

    /** The maximum length of a key's name. */
    static final int MAX_ID_CHARS = 32;

    /** A key and its name. The name is not secret: the two sides of a connection exchange it to agree on a key. */
    static final class Key {
        private final String id;
        private final byte[] secret;

        Key(String id, byte[] secret) {
            this.id = id;
            this.secret = secret.clone();
        }

        String id() {
            return id;
        }

        byte[] secret() {
            return secret;
        }

        boolean isSameAs(Key other) {
            return other != null && id.equals(other.id) && MessageDigest.isEqual(secret, other.secret);
        }

        @Override
        public String toString() {
            return "key " + id;
        }
    }

    private final List<Key> keys;

    SharedKeys(List<Key> keys) {
        this.keys = List.copyOf(keys);
    }

    /** Creates a source for a single key that is held in memory and not in a file. */
    static CredentialSource createInMemorySource(String id, byte[] secret) {
        SharedKeys keys = new SharedKeys(List.of(new Key(id, secret)));
        return new CredentialSource() {
            @Override
            public boolean encrypts() {
                return false;
            }

            @Override
            public List<Path> files() {
                return List.of();
            }

            @Override
            public Credentials load(String cluster, NodeId self) {
                return keys;
            }
        };
    }

    /** Returns the names of the keys, the preferred key first. */
    public List<String> keyNames() {
        return keys.stream().map(Key::id).toList();
    }

    /** Returns the key of this name, or null. */
    Key find(String id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst().orElse(null);
    }

    /** Returns whether these keys still contain the key that the handshake used. */
    boolean containsKeyOf(KeyHandshake handshake) {
        Key used = handshake.key();
        return used == null || used.isSameAs(find(used.id()));
    }

    @Override
    public String toString() {
        return "keys " + keyNames();
    }

    static boolean isValidKeyName(String text) {
        return text.matches("[A-Za-z0-9._-]{1," + MAX_ID_CHARS + "}");
    }

    /**
     * Returns whether the bytes have enough distinct values to be random. This rejects keys such as all zeros or a
     * repeated word.
     */
    static boolean looksRandom(byte[] secret) {
        return IntStream.range(0, secret.length).map(i -> secret[i]).distinct().count() >= 12;
    }

    /** Returns the key that a lease store keeps for its candidates, in hexadecimal digits. */
    public static CredentialSource ofLeaseStore(String secret) {
        return createInMemorySource("register", HexFormat.of().parseHex(secret));
    }
}
