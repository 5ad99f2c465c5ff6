package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Creates TLS sockets from the PEM files of a pod or a kubeconfig, and follows their changes. Thread-safe. */
final class Tls {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
    private static final char[] NO_PASSWORD = new char[0];

    /** Reads PEM text; null if none is configured. */
    @FunctionalInterface
    interface Source {
        byte @Nullable [] read() throws IOException;
    }

    private final Source authorities;
    private final Source certificate;
    private final Source key;

    // guarded by this
    private byte[][] contents;
    private SSLSocketFactory sockets;

    private volatile String problem = "";

    /**
     * Reads the files for the first time.
     *
     * @param authorities without them, those of the JDK verify the server
     * @param certificate that of the client
     */
    Tls(Source authorities, Source certificate, Source key) throws IOException {
        this.authorities = authorities;
        this.certificate = certificate;
        this.key = key;
        load();
    }

    /** Returns the factory for the present files. While they cannot be used, as in the middle of a rotation, returns the last one. */
    synchronized SSLSocketFactory sockets() {
        try {
            load();
            problem = "";
        } catch (IOException | IllegalArgumentException e) {
            problem = "; the earlier certificates are still in use, because " + e.getMessage();
        }
        return sockets;
    }

    /** Returns a clause for the message of a failed connection if the present files cannot be used; else nothing. */
    String problem() {
        return problem;
    }

    /** Keeps the factory while nothing has changed, because the JDK reuses a connection only with the same one. */
    private void load() throws IOException {
        byte[][] now = {authorities.read(), certificate.read(), key.read()};
        if (!Arrays.deepEquals(now, contents)) {
            sockets = create(now[0], now[1], now[2]);
            contents = now;
        }
    }

    private static SSLSocketFactory create(
            byte @Nullable [] authorities, byte @Nullable [] certificate, byte @Nullable [] key) throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            KeyStore trusted = null;
            if (authorities != null) {
                trusted = emptyStore();
                for (Certificate each : certificates(authorities)) {
                    trusted.setCertificateEntry("authority" + trusted.size(), each);
                }
            }
            trust.init(trusted);
            KeyStore own = emptyStore();
            if (certificate != null) {
                Certificate[] chain = certificates(certificate);
                own.setKeyEntry("client", privateKey(key, chain[0].getPublicKey()), NO_PASSWORD, chain);
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, NO_PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("a certificate or its key cannot be used: " + e.getMessage(), e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static Certificate[] certificates(byte[] pem) throws CertificateException {
        Certificate[] all = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem))
                .toArray(new Certificate[0]);
        if (all.length == 0) {
            throw new CertificateException("it is empty");
        }
        return all;
    }

    /** The JDK reads only PKCS #8, and kubeadm, kind and k3s write the forms of RSA and EC, which lack its envelope. */
    private static PrivateKey privateKey(byte @Nullable [] pem, PublicKey publicKey)
            throws GeneralSecurityException, IOException {
        Matcher block = KEY.matcher(pem == null ? "" : new String(pem, ISO_8859_1));
        if (!block.find()) {
            throw new IOException("the client certificate needs a client-key in PEM, without a password");
        }
        byte[] der = Base64.getMimeDecoder().decode(block.group(2));
        if (!block.group(1).isEmpty()) {
            byte[] version = {0x02, 0x01, 0x00};
            der = element(0x30, version, algorithmOf(publicKey), element(0x04, der));
        }
        return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    /** Returns the first element in the DER sequence of a public key, which names the algorithm and the curve. */
    private static byte[] algorithmOf(PublicKey key) {
        byte[] der = key.getEncoded();
        int start = 2 + (der[1] < 0 ? der[1] & 0x7F : 0);
        return Arrays.copyOfRange(der, start, start + 2 + der[start + 1]);
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xFF) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7F) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
