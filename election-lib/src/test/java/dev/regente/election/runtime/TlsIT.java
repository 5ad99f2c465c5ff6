package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.Authority;
import dev.regente.election.net.CredentialException;
import dev.regente.election.net.CredentialSource;
import dev.regente.election.net.Credentials;
import dev.regente.election.net.MeshException;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.net.TlsFiles;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes with certificates over real sockets. */
class TlsIT {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private Map<NodeId, Address> addresses;
    private Authority authority;

    @BeforeEach
    void prepare() throws Exception {
        addresses = ToyNode.freeAddresses(3);
        authority = new Authority("ca");
    }

    private CredentialSource credentialsOf(int id) throws Exception {
        return authority.write(directory, "n" + id, "regente://toys/" + id, DAY);
    }

    private ToyNode node(int id, CredentialSource credentials) {
        ToyNode node = new ToyNode(id, addresses);
        node.credentials = credentials;
        return node;
    }

    private static void assertRefused(ToyNode node, int peer, String reason) throws Exception {
        await(
                () -> node.node
                        .describeLinks()
                        .getOrDefault(NodeId.of(peer), "")
                        .contains(reason),
                () -> "n" + node.self + " says " + node.node.describeLinks());
        assertThat(node.seen).doesNotContain("up n" + peer);
    }

    @Test
    void nodesWithCertificatesOfSameAuthorityExchangeMessages() throws Exception {
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, credentialsOf(2)).start();
                ToyNode n3 = node(3, credentialsOf(3)).start()) {
            n3.awaitEvent("up n1").awaitEvent("up n2");
            n1.awaitEvent("up n2").awaitEvent("up n3");
            n2.awaitEvent("up n1");
            n3.ask(Toy.send(1, "good morning"));
            String large = "y".repeat((1 << 20) - 1);
            for (int i = 0; i < 6; i++) {
                n1.ask(Toy.send(2, large));
                n2.ask(Toy.send(1, "and " + i));
            }
            n1.awaitEvent("received good morning from n3").awaitEvent("received and 5 from n2");
            await(
                    () -> n2.seen.stream()
                                    .filter(("received " + large + " from n1")::equals)
                                    .count()
                            == 6,
                    () -> "n2 saw too few");
            n3.node.stop(() -> n3.host.requestNow(Toy.send(1, "farewell")), 0);
            n1.awaitEvent("received farewell from n3").awaitEvent("down n3");
        }
    }

    @Test
    void startFailsWithCertificateOfOtherNode() throws Exception {
        assertThatThrownBy(() -> node(1, credentialsOf(2)).start())
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("is of n2, and this is n1")
                .hasMessageContaining("URI:regente://toys/1");
        assertThatThrownBy(() -> node(1, authority.write(directory, "x", "regente://others/1", DAY))
                        .start())
                .hasMessageContaining("is of no node of the cluster 'toys'");
    }

    @Test
    void startFailsWithExpiredCertificate() {
        assertThatThrownBy(() -> node(1, authority.write(directory, "x", "regente://toys/1", DAY.negated()))
                        .start())
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("has expired, on ");
    }

    /** Uses a certificate without the check that it belongs to this node, as a malicious program would. */
    private static CredentialSource unchecked(CredentialSource files, int owner) {
        return new CredentialSource() {
            @Override
            public boolean encrypts() {
                return files.encrypts();
            }

            @Override
            public List<Path> files() {
                return files.files();
            }

            @Override
            public Credentials load(String cluster, NodeId self) throws CredentialException {
                return files.load(cluster, NodeId.of(owner));
            }
        };
    }

    @Test
    void certificateThatExpiresWhileNodeRunsIsRejected() throws Exception {
        CredentialSource good = credentialsOf(1);
        ToyNode started = null;
        // a busy machine may need longer for the start than the certificate is valid
        for (int seconds = 1; started == null; seconds *= 2) {
            CredentialSource brief =
                    authority.write(directory, "brief", "regente://toys/2", Duration.ofSeconds(seconds));
            Instant end = Instant.now().plusSeconds(seconds);
            try {
                started = node(2, brief).start();
                Thread.sleep(Math.max(0, Duration.between(Instant.now(), end).toMillis()) + 500);
            } catch (MeshException e) {
                assertThat(e).hasMessageContaining("expired");
            }
        }
        try (ToyNode n2 = started;
                ToyNode n1 = node(1, good).start()) {
            assertRefused(n2, 1, "it ended TLS with ");
            assertThat(n1.seen).doesNotContain("up n2");
        }
    }

    @Test
    void nodeWithCertificateOfOtherNodeIsRejected() throws Exception {
        ToyNode liar = node(2, unchecked(credentialsOf(3), 3));
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                liar) {
            liar.start();
            assertRefused(liar, 1, "its key or certificate identifies it as [n3], but it claims to be n2");
            assertRefused(n1, 2, "its key or certificate identifies it as [n3], but it claims to be n2");
        }
    }

    @Test
    void certificateOfOtherNodeAtDialledAddressIsRejected() throws Exception {
        ToyNode impostor = node(1, unchecked(credentialsOf(2), 2));
        try (impostor;
                ToyNode n3 = node(3, credentialsOf(3)).start()) {
            impostor.start();
            assertRefused(n3, 1, "expected n1 at this address, but found the certificate of [n2]");
        }
    }

    @Test
    void certificateOfOtherAuthorityIsRejected() throws Exception {
        Authority others = new Authority("others");
        TlsFiles strange = others.write(directory, "s", "regente://toys/2", DAY);
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, strange).start()) {
            assertRefused(n2, 1, "its certificate comes from an authority that is not among those of this node");
            assertThat(n1.seen).doesNotContain("up n2");
        }
        // here the called side rejects the certificate
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, both(strange)).start()) {
            assertRefused(n2, 1, "it ended TLS with ");
            assertThat(n1.seen).doesNotContain("up n2");
        }
    }

    @Test
    void certificateOfReplacedAuthorityWithSameNameIsRejected() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("replaced"));
        TlsFiles renewed = new Authority("ca").write(elsewhere, "n2", "regente://toys/2", DAY);
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, renewed).start()) {
            assertRefused(n2, 1, "its certificate comes from an authority that is not among those of this node");
            assertThat(n1.seen).doesNotContain("up n2");
        }
    }

    /** The same certificate, with trust in both authorities. */
    private CredentialSource both(TlsFiles files) throws Exception {
        credentialsOf(1);
        Path all = directory.resolve("all.pem");
        Files.writeString(all, Files.readString(directory.resolve("ca.pem")) + Files.readString(files.authority()));
        return new TlsFiles(files.certificate(), files.key(), null, all);
    }

    @Test
    void plaintextAndTlsNodesRejectEachOtherWithReason() throws Exception {
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, null).start();
                ToyNode n3 = node(3, credentialsOf(3)).start()) {
            assertRefused(n2, 1, "n1 uses TLS, but the other side does not");
            assertRefused(n3, 2, "TLS");
            n3.awaitEvent("up n1");
            n1.awaitEvent("up n3");
        }
        Path key = directory.resolve("key");
        new SharedKeyFile(key).create();
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, new SharedKeyFile(key)).start()) {
            assertRefused(n2, 1, "n1 uses TLS, but the other side does not");
            assertThat(n1.stopReason.get()).isNull();
        }
    }

    @Test
    void certificatesAndAuthorityCanBeReplacedWithoutRestart() throws Exception {
        Authority next = new Authority("next");
        try (ToyNode n1 = node(1, credentialsOf(1)).start();
                ToyNode n2 = node(2, credentialsOf(2)).start()) {
            n1.awaitEvent("up n2");
            n2.awaitEvent("up n1");
            // first all nodes trust the new authority, then it issues the certificates, then the old one is removed
            Path trusted = directory.resolve("ca.pem");
            TlsFiles fresh1 = next.write(directory, "fresh1", "regente://toys/1", DAY);
            TlsFiles fresh2 = next.write(directory, "fresh2", "regente://toys/2", DAY);
            String both = Files.readString(trusted) + Files.readString(fresh1.authority());
            Files.writeString(trusted, both);
            move(fresh1, 1);
            move(fresh2, 2);
            Files.writeString(trusted, Files.readString(fresh1.authority()));
            n1.awaitEvent("down n2");
            // messages on a connection that is about to end are lost, and n2 may not know yet that it ended
            await(
                    () -> {
                        n2.ask(Toy.send(1, "renewed"));
                        return n1.seen.contains("received renewed from n2");
                    },
                    () -> "n1 saw " + n1.seen);
            assertThat(n1.seen.lastIndexOf("up n2")).isGreaterThan(n1.seen.lastIndexOf("down n2"));
        }
    }

    private void move(TlsFiles fresh, int id) throws Exception {
        Files.move(fresh.key(), directory.resolve("n" + id + ".key"), StandardCopyOption.REPLACE_EXISTING);
        Files.move(fresh.certificate(), directory.resolve("n" + id + ".pem"), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void silentTlsConnectionsDoNotBlockPeers() throws Exception {
        try (ToyNode n1 = node(1, credentialsOf(1)).start()) {
            Address address = addresses.get(NodeId.of(1));
            List<Socket> sockets = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                Socket socket = new Socket(address.host(), address.port());
                socket.setSoTimeout(300_000);
                // the first bytes of a TLS record, and then nothing
                socket.getOutputStream().write(new byte[] {0x16, 3, 1});
                sockets.add(socket);
            }
            try (ToyNode n2 = node(2, credentialsOf(2)).start()) {
                n2.awaitEvent("up n1");
            }
            InputStream first = sockets.get(0).getInputStream();
            assertThat(first.read()).isEqualTo(-1);
            for (Socket socket : sockets) {
                socket.close();
            }
            assertThat(n1.stopReason.get()).isNull();
        }
    }
}
