package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.regente.election.kernel.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TlsFilesTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final String NAME = "regente://toys/1";

    @TempDir
    Path directory;

    private Authority authority;
    private TlsFiles valid;

    @BeforeEach
    void issue() throws Exception {
        authority = new Authority("ca");
        valid = authority.write(directory, "n1", NAME, DAY);
    }

    private Path key() {
        return valid.key();
    }

    @Test
    void pemFilesAreRead() throws Exception {
        assertThat(valid.encrypts()).isTrue();
        assertThat(valid.files()).containsExactly(valid.certificate(), key(), valid.authority());
        assertThat(valid.load("toys", N1).toString()).startsWith("a certificate that is valid until 20");
    }

    /** {@code openssl ecparam -genkey}, kubeadm and cert-manager write such keys. */
    @Test
    void keysWithoutTheEnvelopeOfPkcs8AreRead() throws Exception {
        for (String algorithm : List.of("EC", "RSA")) {
            KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            byte[] pem = Authority.pem(
                            algorithm + " PRIVATE KEY",
                            withoutEnvelope(keys.getPrivate().getEncoded()))
                    .getBytes(StandardCharsets.US_ASCII);
            assertThat(Pem.parsePrivateKey(pem, keys.getPublic(), "old.key")).isEqualTo(keys.getPrivate());
        }
        byte[] damaged = Authority.pem("EC PRIVATE KEY", new byte[40]).getBytes(StandardCharsets.US_ASCII);
        assertThatThrownBy(
                        () -> Pem.parsePrivateKey(damaged, Authority.newKeys().getPublic(), "old.key"))
                .hasMessage("old.key holds no private key for the certificate's algorithm, EC");
    }

    /** PKCS #8 is a sequence of a version, the algorithm, and a string of bytes with the key. */
    private static byte[] withoutEnvelope(byte[] der) {
        int algorithm = afterHeader(der, 0) + 3;
        int key = afterHeader(der, algorithm) + der[algorithm + 1];
        return Arrays.copyOfRange(der, afterHeader(der, key), der.length);
    }

    private static int afterHeader(byte[] der, int element) {
        return element + 2 + (der[element + 1] < 0 ? der[element + 1] & 0x7F : 0);
    }

    @Test
    void certificatesAreReadFromDerAndFromAmongOtherBlocks() throws Exception {
        byte[] der = authority.certificate().getEncoded();
        String mixed = "a comment\n" + Authority.pem("PRIVATE KEY", new byte[40]) + Authority.pem("CERTIFICATE", der);
        for (byte[] file : List.of(der, mixed.getBytes(StandardCharsets.US_ASCII))) {
            assertThat(Pem.parseCertificates(file, "ca")).containsExactly(authority.certificate());
        }
        assertThatThrownBy(() -> Pem.parseCertificates(new byte[0], "ca"))
                .hasMessageContaining("ca holds no certificate");
    }

    @Test
    void pkcs12IsReadWithPassword() throws Exception {
        KeyPair keys = Authority.newKeys();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate[] chain = {authority.issue(NAME, keys, DAY), authority.certificate()};
        store.setKeyEntry("node", keys.getPrivate(), "open sesame".toCharArray(), chain);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, "open sesame".toCharArray());
        Path file = directory.resolve("n1.p12");
        Authority.writeSecret(file, out.toByteArray());
        Path password = directory.resolve("password");
        Authority.writeSecret(password, "open sesame\nthe second line\n".getBytes(StandardCharsets.UTF_8));
        TlsFiles files = new TlsFiles(file, null, password, valid.authority());
        assertThat(files.load("toys", N1)).isNotNull();
        Authority.writeSecret(password, "wrong".getBytes(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> files.load("toys", N1))
                .hasMessageContaining("the password is not the first line of")
                .hasMessageContaining(password.toString());
        assertThatThrownBy(() -> new TlsFiles(key(), null, password, valid.authority()).load("toys", N1))
                .hasMessageContaining("is it PKCS #12?");
    }

    @Test
    void keyReadableByOthersIsRejected() throws Exception {
        assumeThat(FileSystems.getDefault().supportedFileAttributeViews()).contains("posix");
        Files.setPosixFilePermissions(key(), PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> valid.load("toys", N1))
                .hasMessageContaining("the private key")
                .hasMessageContaining("is open to other users");
    }

    @Test
    void keyOfOtherCertificateIsRejected() throws Exception {
        TlsFiles other = authority.write(directory, "n2", "regente://toys/2", DAY);
        assertThatThrownBy(
                        () -> new TlsFiles(valid.certificate(), other.key(), null, valid.authority()).load("toys", N1))
                .isInstanceOf(CredentialException.class)
                .hasMessageContaining("the private key does not belong to the certificate");
    }

    @Test
    void filesWithWrongContentAreReportedByName() throws Exception {
        assertThatThrownBy(() -> new TlsFiles(key(), key(), null, valid.authority()).load("toys", N1))
                .hasMessageContaining("holds no certificate");
        assertThatThrownBy(() -> new TlsFiles(valid.certificate(), key(), null, key()).load("toys", N1))
                .hasMessageContaining(key() + " holds no certificate");
        Path old = directory.resolve("old.key");
        Authority.writeSecret(
                old, Authority.pem("ENCRYPTED PRIVATE KEY", new byte[40]).getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> new TlsFiles(valid.certificate(), old, null, valid.authority()).load("toys", N1))
                .hasMessageContaining("openssl pkcs8 -topk8 -nocrypt -in " + old);
        Path noise = directory.resolve("noise");
        Authority.writeSecret(noise, new byte[100]);
        assertThatThrownBy(() -> new TlsFiles(noise, key(), null, valid.authority()).load("toys", N1))
                .hasMessageContaining("is not PEM");
        assertThatThrownBy(() -> new TlsFiles(valid.certificate(), noise, null, valid.authority()).load("toys", N1))
                .hasMessageContaining("holds no private key");
        assertThatThrownBy(
                        () -> new TlsFiles(directory.resolve("none"), key(), null, valid.authority()).load("toys", N1))
                .hasMessageContaining("does not exist");
    }

    @Test
    void certificateThatIsNotValidYetIsRejectedWithDate() {
        assertThatThrownBy(() -> authority
                        .write(directory, "later", NAME, Duration.ofDays(100))
                        .load("toys", N1))
                .hasMessageContaining("is valid only from ");
    }

    @Test
    void clusterNameIsEscapedInUri() throws Exception {
        assertThat(CertificateNodeName.formatUri("orders", N1)).isEqualTo("regente://orders/1");
        assertThat(CertificateNodeName.formatUri("a b/ç", NodeId.of(12))).isEqualTo("regente://a%20b%2F%C3%A7/12");
        KeyPair keys = Authority.newKeys();
        assertThat(CertificateNodeName.findNodesIn(
                        authority.issue(CertificateNodeName.formatUri("a b/ç", N1), keys, DAY), "a b/ç"))
                .containsExactly(N1);
        for (String other : new String[] {
            "regente://toys/0", "regente://toys/01", "regente://toys/1/2", "regente://toy/1", "http://toys/1"
        }) {
            assertThat(CertificateNodeName.findNodesIn(authority.issue(other, keys, DAY), "toys"))
                    .as(other)
                    .isEmpty();
        }
    }
}
