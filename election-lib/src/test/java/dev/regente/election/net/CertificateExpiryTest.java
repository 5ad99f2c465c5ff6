package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateExpiryTest {
    private static OwnCertificate certificate(Authority issuer, int days, X509Certificate... more)
            throws GeneralSecurityException {
        KeyPair keys = Authority.newKeys();
        List<X509Certificate> chain = new ArrayList<>(List.of(more));
        chain.add(0, issuer.issue("regente://toys/1", keys, Duration.ofDays(days)));
        return new OwnCertificate("n1.pem", keys.getPrivate(), chain);
    }

    private static long daysLeft(CertificateExpiry expiry) {
        return Duration.between(Instant.now(), expiry.end()).plusHours(12).toDays();
    }

    @ParameterizedTest
    @CsvSource({
        "3, 10, 20, the certificate in n1.pem",
        "10, 3, 20, the certificate of CN=middle",
        "10, 20, 3, the certificate of CN=root"
    })
    void firstEndOfTheChainCounts(int own, int middleDays, int rootDays, String what) throws Exception {
        Authority root = new Authority("root");
        Authority middle = new Authority("middle", root, Duration.ofDays(middleDays));
        CertificateExpiry expiry = CertificateExpiry.of(
                certificate(middle, own, middle.certificate()), List.of(root.certify(root, Duration.ofDays(rootDays))));
        assertThat(daysLeft(expiry)).isEqualTo(3);
        assertThat(expiry.what()).startsWith(what);
    }

    @Test
    void otherAuthoritiesAndRenewedOnesDoNotCount() throws Exception {
        Authority root = new Authority("root");
        Authority namesake = new Authority("root");
        X509Certificate old = root.certify(root, Duration.ofDays(1));
        List<X509Certificate> authorities = List.of(
                namesake.certify(namesake, Duration.ofDays(25)),
                root.certify(new Authority("other"), Duration.ofDays(-1)),
                old,
                root.certify(root, Duration.ofDays(15)));
        assertThat(daysLeft(CertificateExpiry.of(certificate(root, 20, old), authorities)))
                .isEqualTo(15);
    }

    @ParameterizedTest
    @CsvSource({
        "P14D, ",
        "P13DT23H, expires within 14 days",
        "PT25H, expires within 2 days",
        "PT23H, expires within a day",
        "PT59M, expires within an hour",
        "-PT1S, has expired"
    })
    void warningBeginsTwoWeeksBeforeTheEnd(Duration left, String words) {
        Instant end = Instant.parse("2030-01-01T00:00:00Z");
        String warning = new CertificateExpiry(end, "it")
                .formatWarningIfDue(end.minus(left))
                .orElse(null);
        if (words == null) {
            assertThat(warning).isNull();
        } else {
            assertThat(warning).startsWith("it " + words + ", on " + end);
        }
    }
}
