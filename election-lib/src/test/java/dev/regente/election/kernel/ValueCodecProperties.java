package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/** Tests that encoded values are decoded again, and that other bytes are rejected without harm. */
class ValueCodecProperties {

    @Property
    void encodedValueIsDecodedAgain(@ForAll("values") Value value) {
        assertThat(ValueCodec.decode(ValueCodec.encode(value))).isEqualTo(value);
    }

    @Property
    void anyBytesAreDecodedOrRejected(@ForAll("bytes") byte[] bytes) {
        boolean decoded = false;
        try {
            // a value decoded from any bytes can be encoded and decoded again
            Value value = ValueCodec.decode(bytes);
            decoded = true;
            assertThat(ValueCodec.decode(ValueCodec.encode(value))).isEqualTo(value);
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageMatching("(?s).+");
        }
        Statistics.label("decoded")
                .collect(decoded)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 20));
    }

    @Property
    void truncatedValueIsRejected(@ForAll("values") Value value) {
        byte[] whole = ValueCodec.encode(value);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ValueCodec.decode(Arrays.copyOf(whole, whole.length - 1)));
    }

    @Example
    void wrongSizeIsRejectedBeforeAllocation() {
        byte[] text = {2, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF, 0x07, 'a'};
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ValueCodec.decode(text))
                .withMessageContaining("only 1 bytes are left");
    }

    /** Noise almost never gets past the first byte, so most of these are encoded values with one other byte. */
    @Provide
    Arbitrary<byte[]> bytes() {
        Arbitrary<byte[]> damaged = Combinators.combine(
                        values(), Arbitraries.integers().between(0, 200), Arbitraries.bytes())
                .as((value, place, other) -> {
                    byte[] bytes = ValueCodec.encode(value);
                    bytes[bytes.length - 1 - place % bytes.length] = other;
                    return bytes;
                });
        return Arbitraries.oneOf(List.of(damaged, damaged, Arbitraries.bytes().array(byte[].class)));
    }

    @Provide
    Arbitrary<Value> values() {
        Arbitrary<Value> leaves = Arbitraries.oneOf(
                Arbitraries.longs().map(Value::of),
                Arbitraries.strings().ofMaxLength(20).map(Value::of),
                Arbitraries.bytes().array(byte[].class).ofMaxSize(20).map(Value::of));
        return Arbitraries.recursive(
                () -> leaves,
                inner -> Arbitraries.oneOf(
                        inner.list().ofMaxSize(3).map(Value.Seq::new),
                        inner.list().ofMaxSize(3).map(items -> {
                            Value.Rec rec = Value.rec("r");
                            for (int i = 0; i < items.size(); i++) {
                                rec = rec.with("f" + i, items.get(i));
                            }
                            return rec;
                        })),
                0,
                3);
    }
}
