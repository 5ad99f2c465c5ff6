package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.CredentialException;
import dev.regente.election.net.CredentialSource;
import dev.regente.election.net.Credentials;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.net.MeshException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends admin requests over TCP.
 *
 * @param sender the node with whose credentials the client authenticates
 * @param insecure whether other machines may be asked without credentials
 */
public record AdminTransport(
        String cluster, NodeId sender, Optional<CredentialSource> credentials, boolean insecure, Duration roundTrip)
        implements MemberClient.Transport {

    @Override
    public String sendRequest(NodeId node, String address, String question) throws MeshException, InterruptedException {
        MeshConfig config = new MeshConfig(
                cluster,
                AdminRequest.ASKER,
                Address.parse("127.0.0.1:0"),
                Map.of(node, Address.parse(address)),
                1,
                1,
                Map.of(),
                "",
                List.of(),
                insecure || credentials.isPresent(),
                credentials.map(source -> new NodeCredentials(source, sender)),
                MeshConfig.Times.forRoundTrip(roundTrip.toNanos()));
        return AdminRequest.send(config, question);
    }

    /** Loads the credentials of a node for an admin client that authenticates as that node. */
    private record NodeCredentials(CredentialSource source, NodeId node) implements CredentialSource {
        @Override
        public boolean encrypts() {
            return source.encrypts();
        }

        @Override
        public List<Path> files() {
            return source.files();
        }

        @Override
        public Credentials load(String itsCluster, NodeId asker) throws CredentialException {
            return source.load(itsCluster, node);
        }
    }
}
