package dev.regente.election;

import dev.regente.election.net.CredentialException;
import dev.regente.election.net.SecretFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How nodes authenticate each other. All nodes must use the same kind. Key and certificate files are read again when
 * they change.
 */
public sealed interface Security {
    /** No authentication. */
    Security NONE = new None();

    /** The setting for no authentication. Use the constant {@link #NONE}. */
    record None() implements Security {}

    /**
     * All nodes share one secret key. Traffic is authenticated but not encrypted. The command {@code regente key FILE}
     * creates a key file.
     *
     * @param file the key file, which only its owner may read
     */
    record SharedKey(Path file) implements Security {}

    /**
     * Mutual TLS 1.3: each node has a certificate with the subject alternative name
     * {@code URI:regente://CLUSTER/NUMBER}. Everything is encrypted. {@code docs/library/security.md} says how
     * certificates are made.
     *
     * @param certificate the certificate of this node in PEM with any intermediate certificates; or, if there is no
     *     {@code key}, a PKCS #12 file with both
     * @param key its private key in PEM without a password, which only its owner may read; null with PKCS #12
     * @param password the file whose first line is the password of the PKCS #12 file; null with PEM
     * @param authority the certificates of the authorities that the other nodes' certificates may come from, in PEM
     */
    record Certificates(
            Path certificate, @Nullable Path key, @Nullable Path password, Path authority) implements Security {
        /** Throws unless exactly one of {@code key} and {@code password} is given. */
        public Certificates {
            if ((key == null) == (password == null)) {
                throw new IllegalArgumentException("give either a PEM certificate and its key file,"
                        + " or a PKCS #12 file and its password file");
            }
        }
    }

    /** Returns authentication by the {@linkplain SharedKey shared key} in the given file. */
    static Security key(Path file) {
        return new SharedKey(file);
    }

    /** Returns mutual TLS with {@linkplain Certificates certificates} and a key in PEM files. */
    static Security tls(Path certificate, Path key, Path authority) {
        return new Certificates(certificate, key, null, authority);
    }

    /** Returns mutual TLS with a {@linkplain Certificates certificate} and its key in one PKCS #12 file. */
    static Security tlsPkcs12(Path store, Path password, Path authority) {
        return new Certificates(store, null, password, authority);
    }

    /**
     * Returns the security setting for the command-line options {@code --key}, {@code --tls-cert}, {@code --tls-key},
     * {@code --tls-password} and {@code --tls-ca}; null stands for an option that was not given.
     *
     * @throws IllegalArgumentException with one line that says which option is missing or conflicts with another
     */
    static Security ofOptions(
            @Nullable Path key,
            @Nullable Path tlsCert,
            @Nullable Path tlsKey,
            @Nullable Path tlsPassword,
            @Nullable Path tlsCa) {
        boolean tls = tlsCert != null || tlsKey != null || tlsPassword != null || tlsCa != null;
        if (key != null && tls) {
            throw new IllegalArgumentException("give --key or certificates, not both: certificates need no key");
        }
        if (!tls) {
            return key == null ? NONE : key(key);
        }
        if (tlsCert == null || tlsCa == null || (tlsKey == null) == (tlsPassword == null)) {
            throw new IllegalArgumentException("certificates need --tls-cert, --tls-ca, and --tls-key for PEM or"
                    + " --tls-password for PKCS #12");
        }
        return new Certificates(tlsCert, tlsKey, tlsPassword, tlsCa);
    }

    /**
     * Reads a password: the first line of a file that other users cannot read.
     *
     * @param option the option that names the file, for messages
     * @throws IllegalArgumentException with one line that says why the file cannot be used
     */
    static String password(String option, Path file) {
        try {
            return SecretFile.readFirstLine(option, file);
        } catch (CredentialException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
