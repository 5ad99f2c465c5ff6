package dev.regente.election.net;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertPathValidatorException.Reason;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Explains to a user why a TLS connection failed. */
public final class TlsFailureMessages {
    private static final Set<Reason> UNTRUSTED = Set.of(BasicReason.INVALID_SIGNATURE, PKIXReason.NO_TRUST_ANCHOR);

    private TlsFailureMessages() {}

    /**
     * Describes the failure in a few words, such as "its certificate has expired". In the text, "it" is the other side
     * of the connection, so the caller should name that side first.
     */
    public static String describe(SSLException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "its certificate has expired (" + cause.getMessage() + ")";
            }
            if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet (" + cause.getMessage() + ")";
            }
            // A signature is invalid if a trusted authority has the issuer's name, but another key.
            if (cause instanceof CertPathBuilderException
                    || (cause instanceof CertPathValidatorException invalid
                            && UNTRUSTED.contains(invalid.getReason()))) {
                return "its certificate comes from an authority that is not among those of this node";
            }
        }
        String message = String.valueOf(failure.getMessage());
        String lower = message.toLowerCase(Locale.ROOT);
        if (isNotTls(failure)) {
            return "it does not speak TLS";
        }
        if (lower.contains("received fatal alert:")) {
            return "it ended TLS with "
                    + message.substring(message.lastIndexOf(':') + 1).strip()
                    + ": its log says why it does not accept this node's certificate";
        }
        if (lower.contains("empty client certificate") || lower.contains("empty server certificate")) {
            return "it has shown no certificate from a certificate authority (CA) that this node trusts";
        }
        return message;
    }

    /** Returns whether the other side does not use TLS. */
    static boolean isNotTls(SSLException failure) {
        String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return message.contains("unrecognized ssl message")
                || message.contains("plaintext connection")
                || message.contains("not an ssl/tls record");
    }
}
