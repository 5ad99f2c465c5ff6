package dev.regente.election.net;

import java.util.Optional;

/**
 * The keys or the certificate with which a node authenticates itself, as loaded from a {@link CredentialSource}.
 * Immutable.
 */
public sealed interface Credentials permits SharedKeys, TlsIdentity {
    /** Returns the expiry of these credentials, or empty if they never expire. */
    default Optional<CertificateExpiry> expiry() {
        return Optional.empty();
    }
}
