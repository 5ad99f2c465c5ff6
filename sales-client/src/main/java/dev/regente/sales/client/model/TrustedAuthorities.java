package dev.regente.sales.client.model;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificate authorities that a client accepts for HTTPS servers. Immutable.
 *
 * @param context the TLS context that trusts these authorities
 */
public record TrustedAuthorities(SSLContext context) {
    private static final int MAX_BYTES = 256 * 1024;

    /** Returns the authorities in the JVM's default trust store. */
    public static TrustedAuthorities ofDefaultTrustStore() {
        try {
            return new TrustedAuthorities(SSLContext.getDefault());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }

    /**
     * Returns an instance that trusts only the authorities whose certificates are in the given PEM file.
     *
     * @throws IllegalArgumentException if the file cannot be read or has no certificate
     */
    public static TrustedAuthorities ofFile(Path file) {
        try {
            Collection<? extends Certificate> all = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(readCertificateFile(file)));
            if (all.isEmpty()) {
                throw new IllegalArgumentException(file + " holds no certificate in PEM format");
            }
            KeyStore roots = KeyStore.getInstance("PKCS12");
            roots.load(null, null);
            int number = 0;
            for (Certificate each : all) {
                roots.setCertificateEntry("authority" + number++, each);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(roots);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return new TrustedAuthorities(context);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(file + " does not exist", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(file + " holds no certificate in PEM format", e);
        }
    }

    /** Creates a client that accepts these authorities and follows no redirects. The timeout includes the TLS handshake. */
    HttpClient createHttpClient(Duration connectTimeout) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout)
                .sslContext(context)
                .build();
    }

    private static byte[] readCertificateFile(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the certificate file is larger than the limit of " + MAX_BYTES + " bytes");
            }
            return bytes;
        }
    }

    /**
     * Returns the reason if {@code failure} is a known TLS handshake failure, and empty otherwise. After a failed
     * handshake, the request has not been sent.
     */
    static Optional<SalesException.Kind> classifyTlsFailure(IOException failure) {
        boolean tls = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            tls |= cause instanceof SSLException;
            String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                return Optional.of(SalesException.Kind.OUT_OF_DATE);
            }
            boolean ofName = message.startsWith("no subject alternative") || message.startsWith("no name matching");
            if (cause instanceof CertificateException && ofName) {
                return Optional.of(SalesException.Kind.OTHER_NAME);
            }
            if (cause instanceof SSLException && message.contains("unrecognized ssl message")) {
                return Optional.of(SalesException.Kind.NOT_TLS);
            }
            if (tls && message.contains("unable to find valid certification path")) {
                return Optional.of(SalesException.Kind.NOT_TRUSTED);
            }
        }
        return Optional.empty();
    }
}
