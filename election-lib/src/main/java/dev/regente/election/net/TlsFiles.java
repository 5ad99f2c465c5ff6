package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files that a node needs for TLS: its certificate, its private key, and the certificates of the authorities that
 * it trusts to issue its peers' certificates. The certificate and the key are either two PEM files, or one PKCS #12
 * file. The password of a PKCS #12 file is the first line of a separate file.
 *
 * @param certificate the certificate of this node and the intermediate certificates up to its authority, or a PKCS #12
 *     file
 * @param key the private key in PEM; null with PKCS #12
 * @param password the file with the password of the PKCS #12 file; null with PEM
 * @param authority the certificates of the authorities, in PEM
 */
public record TlsFiles(Path certificate, Path key, Path password, Path authority) implements CredentialSource {

    @Override
    public boolean encrypts() {
        return true;
    }

    @Override
    public List<Path> files() {
        return Stream.of(certificate, key, password, authority)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public TlsIdentity load(String cluster, NodeId self) throws CredentialException {
        List<X509Certificate> authorities = OwnCertificate.readAuthorities(authority);
        return TlsIdentity.of(cluster, self, OwnCertificate.read(certificate, key, password), authorities);
    }
}
