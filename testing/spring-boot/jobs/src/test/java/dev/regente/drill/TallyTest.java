package dev.regente.drill;

import static java.time.Duration.ofSeconds;
import static java.time.Instant.ofEpochSecond;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.drill.BillingDatabase.Invoice;
import java.util.List;
import org.junit.jupiter.api.Test;

class TallyTest {
    @Test
    void findsGapsAndDoublesFromTheFirstRunToTheLast() {
        List<Invoice> invoices = List.of(
                invoice(0, 1),
                invoice(0, 2),
                invoice(12, 21),
                invoice(12, 17),
                invoice(12, 22),
                invoice(18, 19),
                invoice(30, 32),
                invoice(42, 43));

        Tally tally = Tally.of(invoices, ofEpochSecond(6), ofEpochSecond(36), ofSeconds(6));

        assertThat(tally.runs()).isEqualTo(6);
        assertThat(tally.lost()).containsExactly(ofEpochSecond(6), ofEpochSecond(24), ofEpochSecond(36));
        assertThat(tally.doubled()).containsExactly(ofEpochSecond(12), ofEpochSecond(12));
        assertThat(tally.medianDelay()).isEqualTo(ofSeconds(2));
        assertThat(tally.highestDelay()).isEqualTo(ofSeconds(5));
    }

    private static Invoice invoice(long due, long committed) {
        return new Invoice(ofEpochSecond(due), ofEpochSecond(committed), "instance-1");
    }
}
