package dev.regente.election.tls;

import dev.regente.election.net.CertificateExpiry;
import dev.regente.election.net.CredentialException;
import dev.regente.election.net.HandshakeInMemory;
import dev.regente.election.net.OwnCertificate;
import dev.regente.election.net.TlsFailureMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Holds a server's TLS certificate and private key. The server uses them to accept connections and to call the other
 * nodes, whose certificates come from the same certificate authority. Instances are immutable, so read the files again
 * when they change.
 */
public final class ServerTls {
    private static final int ANY_PORT = 443;

    private final SSLContext context;
    private final X509Certificate certificate;
    private final CertificateExpiry expiry;

    private ServerTls(SSLContext context, X509Certificate certificate, CertificateExpiry expiry) {
        this.context = context;
        this.certificate = certificate;
        this.expiry = expiry;
    }

    /**
     * The files from which the certificate and its key are read.
     *
     * @param certificate a PEM file with the certificate, followed by the intermediate certificates up to its
     *     authority; or, if {@code key} is null, a PKCS #12 file with the certificate and the key
     * @param key a PEM file with the private key, without a password, which only the file's owner may read; null with
     *     PKCS #12
     * @param password the file whose first line is the password of the PKCS #12 file; null with PEM
     * @param authority a PEM file with the certificates of the authorities that may issue the other nodes'
     *     certificates; null to use the authorities that the JDK trusts
     */
    public record Source(
            Path certificate,
            @Nullable Path key,
            @Nullable Path password,
            @Nullable Path authority) {
        /** Throws unless {@code certificate} and exactly one of {@code key} and {@code password} are given. */
        public Source {
            if (certificate == null || (key == null) == (password == null)) {
                throw new IllegalArgumentException("give either a PEM certificate and its key file,"
                        + " or a PKCS #12 file and its password file");
            }
        }

        /** Returns all files, so that the caller can detect changes. */
        public List<Path> files() {
            return Stream.of(certificate, key, password, authority)
                    .filter(Objects::nonNull)
                    .toList();
        }
    }

    /**
     * Reads the files and runs a TLS handshake in memory, so that problems are found at the start.
     *
     * @param host the name or address that clients use for the server; an IPv6 address without brackets
     * @throws IllegalArgumentException if a file is missing, damaged or readable by other users, or the certificate is
     *     not valid now, not for this host, or not from the authority; the message is one line that says what to do,
     *     without secrets
     */
    public static ServerTls read(Source source, String host) {
        String name = source.certificate().toString();
        try {
            OwnCertificate own = OwnCertificate.read(source.certificate(), source.key(), source.password());
            List<X509Certificate> authorities =
                    source.authority() == null ? List.of() : OwnCertificate.readAuthorities(source.authority());
            SSLContext context =
                    own.createContext(authorities.isEmpty() ? null : OwnCertificate.createTrustManagers(authorities));
            checkHandshake(context, host);
            return new ServerTls(context, own.chain().get(0), CertificateExpiry.of(own, authorities));
        } catch (CredentialException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (SSLException e) {
            throw new IllegalArgumentException(
                    "the certificate in " + name + " would be refused: " + describeFailure(e, host, source.authority()),
                    e);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("the certificate in " + name + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a context for outgoing calls that trusts only the authorities in the given file. Use it on a server that
     * has no certificate of its own, because a proxy in front of the server terminates TLS.
     *
     * @param authority the file with the certificates of the authorities, in PEM
     * @throws IllegalArgumentException if the file cannot be read; the message is one line that says what to do
     */
    public static SSLContext trusting(Path authority) {
        try {
            return OwnCertificate.createContext(
                    null, OwnCertificate.createTrustManagers(OwnCertificate.readAuthorities(authority)));
        } catch (CredentialException | IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns a context for calls to a server, from texts in PEM such as those of a kubeconfig.
     *
     * @param authorities the certificates of the authorities that may issue the server's certificate, or null to use
     *     the authorities that the JDK trusts
     * @param certificate the caller's certificate, whose private key is {@code key}; both are null if the caller has no
     *     certificate
     * @throws IllegalArgumentException if a text cannot be read; the message is one line, without secrets
     */
    public static SSLContext forClient(
            byte @Nullable [] authorities, byte @Nullable [] certificate, byte @Nullable [] key) {
        try {
            return OwnCertificate.createClientContext(authorities, certificate, key);
        } catch (CredentialException | IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void checkHandshake(SSLContext context, String host) throws SSLException {
        SSLEngine client = context.createSSLEngine(host, ANY_PORT);
        client.setUseClientMode(true);
        SSLParameters https = client.getSSLParameters();
        https.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(https);
        client.beginHandshake();
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        server.beginHandshake();
        HandshakeInMemory.performHandshake(client, server);
    }

    private static String describeFailure(SSLException failure, String host, Path authority) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof CertPathBuilderException) {
                return describeUntrusted(authority);
            }
            boolean isWrongName =
                    message.startsWith("No subject alternative") || message.startsWith("No name matching");
            if (cause instanceof CertificateException && isWrongName) {
                return "it is not valid for " + host + ": it needs the subject alternative name "
                        + (host.matches("[0-9.]+|.*:.*") ? "IP:" : "DNS:") + host;
            }
        }
        return TlsFailureMessages.describe(failure);
    }

    private static String describeUntrusted(Path authority) {
        return authority == null
                ? "Java does not trust the certificate authority (CA) that issued it: give the certificate file of"
                        + " that CA"
                : "its authority is not in " + authority;
    }

    /** Returns the context for both incoming and outgoing connections. */
    public SSLContext context() {
        return context;
    }

    /** Returns the earliest expiry in the certificate chain, including intermediate certificates and the authority. */
    public Instant validUntil() {
        return expiry.end();
    }

    /**
     * Returns a warning for the log if {@link #validUntil} is less than 14 days away or has passed. The warning names
     * the certificate that expires. Its text changes once a day, in the last hour, and on expiry, so log it whenever it
     * differs from the previous warning.
     */
    public Optional<String> expiryWarning(Instant now) {
        return expiry.formatWarningIfDue(now);
    }

    @Override
    public String toString() {
        return "a certificate of " + certificate.getSubjectX500Principal() + " that is valid until " + validUntil();
    }
}
