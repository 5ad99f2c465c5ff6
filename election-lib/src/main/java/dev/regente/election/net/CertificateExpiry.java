package dev.regente.election.net;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The earliest expiry in a certificate chain, which may be that of the certificate itself, of an intermediate
 * certificate, or of the authority.
 *
 * @param end when that certificate expires
 * @param what a description of the expiring certificate, for messages
 */
public record CertificateExpiry(Instant end, String what) {
    private static final Duration WARNING_TIME = Duration.ofDays(14);
    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(X509Certificate::getNotAfter);

    /**
     * Finds the earliest expiry on the path from a certificate to its authority. Certificates in {@code own} and {@code
     * authorities} that are not on this path are ignored. If an issuer has several certificates because it was renewed,
     * only the one that expires last counts.
     */
    public static CertificateExpiry of(OwnCertificate own, List<X509Certificate> authorities) {
        List<X509Certificate> candidates = new ArrayList<>(own.chain());
        X509Certificate leaf = candidates.remove(0);
        candidates.addAll(authorities);
        X509Certificate first = leaf;
        X509Certificate current = leaf;
        while (!authorities.contains(current)) {
            X509Certificate issued = current;
            List<X509Certificate> issuers =
                    candidates.stream().filter(each -> hasIssued(each, issued)).toList();
            if (issuers.isEmpty()) {
                break;
            }
            candidates.removeAll(issuers);
            current = issuers.stream().max(BY_END).orElseThrow();
            first = BY_END.compare(current, first) < 0 ? current : first;
        }
        String what = "the certificate in " + own.name();
        return new CertificateExpiry(
                first.getNotAfter().toInstant(),
                first.equals(leaf)
                        ? what
                        : "the certificate of " + first.getSubjectX500Principal() + ", on which " + what + " depends,");
    }

    private static boolean hasIssued(X509Certificate issuer, X509Certificate issued) {
        if (!issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
            return false;
        }
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // The issuer is a different authority that has the same name.
            return false;
        }
    }

    /**
     * Returns a warning if the certificate expires within 14 days or has expired. The text changes once a day, when the
     * last hour begins, and on expiry. A caller can therefore limit repetition by logging it only when it changes.
     */
    public Optional<String> formatWarningIfDue(Instant now) {
        Duration left = Duration.between(now, end);
        if (left.compareTo(WARNING_TIME) >= 0) {
            return Optional.empty();
        }
        if (left.isNegative()) {
            return Optional.of(what + " has expired, on " + end
                    + ": open connections stay, but new ones can be refused; renew it");
        }
        String within = left.toHours() == 0 ? "an hour" : left.toDays() == 0 ? "a day" : (left.toDays() + 1) + " days";
        return Optional.of(what + " expires within " + within + ", on " + end
                + ": renew it, or new connections can be refused from then on");
    }
}
