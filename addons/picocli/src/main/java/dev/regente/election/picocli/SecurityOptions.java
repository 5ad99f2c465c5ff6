package dev.regente.election.picocli;

import dev.regente.election.ElectionBuilder;
import dev.regente.election.Security;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/**
 * The options for authentication between nodes: {@code --key}, {@code --tls-cert}, {@code --tls-key}, {@code
 * --tls-password}, {@code --tls-ca} and {@code --insecure}, as a mixin for commands that run a node.
 */
public final class SecurityOptions {
    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = {
                "The file with the key that all nodes share, created by `regente key`. Nodes without it are refused.",
                "The key authenticates messages, but does not encrypt them."
            })
    private Path key;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = {
                "This node's certificate, in PEM; turns on mutual TLS 1.3 between nodes. It must name the node as",
                "URI:regente://CLUSTER/ID. With --tls-password, give a PKCS #12 file that also holds the private key."
            })
    private Path tlsCert;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key of --tls-cert, in PEM.")
    private Path tlsKey;

    @Option(
            names = "--tls-password",
            paramLabel = "FILE",
            description = "The file with the password of --tls-cert, if that is PKCS #12.")
    private Path tlsPassword;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "The CA certificates that issued the certificates of the nodes, in PEM.")
    private Path tlsCa;

    @Option(names = "--insecure", description = "Allow unencrypted connections to and from other machines.")
    private boolean insecure;

    /**
     * Creates the security settings that the options select.
     *
     * @throws IllegalArgumentException if a required option is missing or the options contradict each other
     */
    public Security security() {
        return Security.ofOptions(key, tlsCert, tlsKey, tlsPassword, tlsCa);
    }

    /** Returns whether unencrypted traffic may leave this machine. */
    public boolean insecure() {
        return insecure;
    }

    /**
     * Applies the options to the builder.
     *
     * @throws IllegalArgumentException if a required option is missing or the options contradict each other
     */
    public void describe(ElectionBuilder builder) {
        builder.security(security());
        if (insecure) {
            builder.insecure();
        }
    }
}
