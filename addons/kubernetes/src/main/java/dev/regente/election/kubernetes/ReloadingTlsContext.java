package dev.regente.election.kubernetes;

import dev.regente.election.tls.ServerTls;
import java.io.IOException;
import java.util.Arrays;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Provides a TLS socket factory for the certificates and the key in the PEM files of a pod or a kubeconfig, and picks
 * up changes to these files. Thread-safe.
 */
final class ReloadingTlsContext {
    /** A source of PEM text, which returns null if no file is configured. */
    @FunctionalInterface
    interface PemSource {
        byte @Nullable [] read() throws IOException;
    }

    private final PemSource authorities;
    private final PemSource certificate;
    private final PemSource key;

    // guarded by this
    private byte[][] contents;
    private SSLSocketFactory sockets;

    private volatile String problem = "";

    /**
     * Reads the files for the first time.
     *
     * @param authorities the trusted CA certificates; if there are none, the JDK's trust store is used
     * @param certificate the client certificate
     */
    ReloadingTlsContext(PemSource authorities, PemSource certificate, PemSource key) throws IOException {
        this.authorities = authorities;
        this.certificate = certificate;
        this.key = key;
        loadPemFiles();
    }

    /**
     * Reloads the files and returns a socket factory for them. If the files are unusable, for example in the middle of
     * a certificate rotation, returns the previous factory.
     */
    synchronized SSLSocketFactory reloadAndGetSocketFactory() {
        try {
            loadPemFiles();
            problem = "";
        } catch (IOException | IllegalArgumentException e) {
            problem = "; the earlier certificates are still in use, because " + e.getMessage();
        }
        return sockets;
    }

    /** Returns a text to append to a connection error if the current files are unusable, or else an empty string. */
    String describeReloadProblem() {
        return problem;
    }

    /**
     * Reloads the files. The factory is kept if they are unchanged, because the JDK reuses connections only with the
     * same factory.
     */
    private void loadPemFiles() throws IOException {
        byte[][] now = {authorities.read(), certificate.read(), key.read()};
        if (!Arrays.deepEquals(now, contents)) {
            sockets = createSocketFactory(now[0], now[1], now[2]);
            contents = now;
        }
    }

    private static SSLSocketFactory createSocketFactory(
            byte @Nullable [] authorities, byte @Nullable [] certificate, byte @Nullable [] key) throws IOException {
        if (certificate != null && key == null) {
            throw new IOException("the client certificate needs a client-key in PEM, without a password");
        }
        try {
            return ServerTls.forClient(authorities, certificate, key).getSocketFactory();
        } catch (IllegalArgumentException e) {
            throw new IOException("a certificate or its key cannot be used: " + e.getMessage(), e);
        }
    }
}
