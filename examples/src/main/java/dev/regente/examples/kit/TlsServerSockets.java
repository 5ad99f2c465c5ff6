package dev.regente.examples.kit;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Creates the factory for a server's TLS sockets from a file with the server's certificate and private key. */
public final class TlsServerSockets {
    private TlsServerSockets() {}

    /**
     * Creates the factory for a server's TLS sockets.
     *
     * @param file the PKCS#12 file with the server's certificate and private key
     * @throws IllegalArgumentException if the certificate or the key cannot be used; the message says why
     */
    public static SSLSocketFactory createServerSocketFactory(Path file, String password) {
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
