package dev.regente.election.security;

import java.util.Optional;

/** The content of a {@link CredentialSource}. Immutable. */
public sealed interface Credentials permits SharedKeys, TlsIdentity {
    /** Returns when other nodes may begin to refuse this one; empty if that never happens. */
    default Optional<CertificateExpiry> expiry() {
        return Optional.empty();
    }
}
