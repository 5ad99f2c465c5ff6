package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The address, credentials and proxy with which this process connects to a Kubernetes API server.
 *
 * @param server the server's URL, without a slash at the end
 * @param namespace the namespace of the pod, or of the kubeconfig's context
 */
record ApiServerAccess(String server, String namespace, ReloadingTlsContext tls, Proxy proxy, Tokens tokens) {
    private static final int MAX_FILE_BYTES = 4 << 20;

    /** A source of bearer tokens. Thread-safe. */
    @FunctionalInterface
    interface Tokens {
        /**
         * Returns the current token, or an empty string if there is none.
         *
         * @param wasRefused whether the API server has refused the previous token
         */
        String get(boolean wasRefused) throws IOException;

        /**
         * Returns a source that reads the token file for each request, because the kubelet replaces the file before the
         * token expires.
         */
        static Tokens inFile(Path file) {
            return wasRefused -> new String(readFile(file), UTF_8).strip();
        }
    }

    /** Creates the access settings from the service account files that the kubelet mounts into a pod. */
    static ApiServerAccess ofPod(String host, String port, Path serviceAccount) {
        try {
            Tokens tokens = Tokens.inFile(serviceAccount.resolve("token"));
            tokens.get(false);
            return new ApiServerAccess(
                    "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port,
                    new String(readFile(serviceAccount.resolve("namespace")), UTF_8).strip(),
                    new ReloadingTlsContext(() -> readFile(serviceAccount.resolve("ca.crt")), () -> null, () -> null),
                    Proxy.NO_PROXY,
                    tokens);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the service account of this pod cannot be used: " + e.getMessage()
                            + ". Is automountServiceAccountToken false?",
                    e);
        }
    }

    /** Reads a small file. If that fails, the exception names the file. */
    static byte[] readFile(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read (" + e + ")", e);
        }
        if (bytes.length > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than the limit of " + MAX_FILE_BYTES + " bytes");
        }
        return bytes;
    }
}
