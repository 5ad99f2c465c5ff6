package dev.regente.sales.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.statistics.Statistics;

class CentsProperties {

    /** Arbitrary text is never an amount, so most of these are made of the characters of one. */
    @Provide
    Arbitrary<String> texts() {
        Arbitrary<String> nearAmounts =
                Arbitraries.strings().withChars("0123456789.,-").ofMinLength(1).ofMaxLength(12);
        return Arbitraries.oneOf(List.of(nearAmounts, nearAmounts, Arbitraries.strings()));
    }

    @Property
    void formattedAmountParsesToSameValue(@ForAll @LongRange(min = 1, max = Cents.MAX) long cents) {
        String text = Cents.format(cents);
        assertThat(Cents.parse(text).value()).isEqualTo(cents);
        assertThat(Cents.parse(text.replace('.', ',')).value()).isEqualTo(cents);
    }

    @Property
    void anyTextIsParsedOrRejectedAsInvalidInput(@ForAll("texts") String text) {
        boolean parsed = false;
        try {
            assertThat(Cents.parse(text).value()).isBetween(1L, Cents.MAX);
            parsed = true;
        } catch (InvalidInput e) {
            assertThat(e).hasMessageNotContaining("null");
        }
        Statistics.label("parsed")
                .collect(parsed)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 10));
    }
}
