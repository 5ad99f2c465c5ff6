package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A node's certificate, ready for mutual TLS 1.3; older TLS versions are refused. Immutable. */
public final class TlsIdentity implements Credentials {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final String cluster;
    private final CertificateExpiry expiry;
    private final SSLContext context;
    private final X509TrustManager trust;

    private TlsIdentity(String cluster, CertificateExpiry expiry, SSLContext context, X509TrustManager trust) {
        this.cluster = cluster;
        this.expiry = expiry;
        this.context = context;
        this.trust = trust;
    }

    /** Creates the identity of a node, after checking its certificate in the same way as its peers will. */
    static TlsIdentity of(String cluster, NodeId self, OwnCertificate certificate, List<X509Certificate> authorities)
            throws CredentialException {
        X509Certificate own = certificate.chain().get(0);
        Set<NodeId> nodes = CertificateNodeName.findNodesIn(own, cluster);
        if (!nodes.contains(self)) {
            throw new CredentialException("the certificate in " + certificate.name() + " is "
                    + (nodes.isEmpty()
                            ? "of no node of the cluster '" + cluster + "'"
                            : "of "
                                    + String.join(
                                            ", ",
                                            nodes.stream().map(NodeId::toString).toList()))
                    + ", and this is " + self + ": it needs the subject alternative name URI:"
                    + CertificateNodeName.formatUri(cluster, self));
        }
        try {
            TrustManager[] trust = OwnCertificate.createTrustManagers(authorities);
            // The cast is safe: the algorithm PKIX has only trust managers for X.509.
            TlsIdentity identity = new TlsIdentity(
                    cluster,
                    CertificateExpiry.of(certificate, authorities),
                    certificate.createContext(trust),
                    (X509TrustManager) trust[0]);
            HandshakeInMemory.performHandshake(identity.createEngine(true), identity.createEngine(false));
            return identity;
        } catch (SSLException e) {
            throw new CredentialException(
                    "the certificate in " + certificate.name() + " would be refused by the other nodes: "
                            + TlsFailureMessages.describe(e),
                    e);
        } catch (IOException | GeneralSecurityException e) {
            throw new CredentialException(
                    "the certificate in " + certificate.name() + " cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<CertificateExpiry> expiry() {
        return Optional.of(expiry);
    }

    /**
     * Creates the TLS engine for this node's side of a new connection, and begins its handshake. Sessions are never
     * resumed, so each connection checks the certificates.
     *
     * @param dials whether this node opened the connection, and so is the TLS client
     */
    SSLEngine createEngine(boolean dials) throws SSLException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(dials);
        engine.setEnabledProtocols(PROTOCOLS);
        if (!dials) {
            engine.setNeedClientAuth(true);
        }
        engine.beginHandshake();
        return engine;
    }

    /**
     * Returns the nodes that the other side's certificate names, after the handshake.
     *
     * @throws HandshakeRefusedException if it names no node of this cluster
     */
    Set<NodeId> extractPeerNodes(SSLEngine engine) throws HandshakeRefusedException {
        try {
            Set<NodeId> nodes = CertificateNodeName.findNodesIn(getPeerChain(engine)[0], cluster);
            if (nodes.isEmpty()) {
                throw new HandshakeRefusedException("its certificate names no node of the cluster '" + cluster
                        + "': it needs a subject alternative name like URI:"
                        + CertificateNodeName.formatUri(cluster, NodeId.of(1)));
            }
            return nodes;
        } catch (SSLPeerUnverifiedException e) {
            throw new HandshakeRefusedException("the other side has shown no certificate in the TLS handshake");
        }
    }

    /** Returns whether this node still trusts the peer's certificate on an open connection. */
    boolean stillTrustsPeer(SSLEngine engine) {
        try {
            trust.checkClientTrusted(getPeerChain(engine), "UNKNOWN");
            return true;
        } catch (CertificateException | SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private static X509Certificate[] getPeerChain(SSLEngine engine) throws SSLPeerUnverifiedException {
        return Arrays.stream(engine.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
    }

    @Override
    public String toString() {
        return "a certificate that is valid until " + expiry.end();
    }
}
