package dev.regente.examples.kit;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Loads a server's TLS certificate and private key. */
public final class Tls {
    private Tls() {}

    /**
     * Returns the socket factory of a server.
     *
     * @param file its certificate and key, in PKCS#12
     * @throws IllegalArgumentException if they cannot be used; the message says why
     */
    public static SSLSocketFactory serverSockets(Path file, String password) {
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the certificate in " + file + " cannot be used: " + e.getMessage(), e);
        }
    }
}
