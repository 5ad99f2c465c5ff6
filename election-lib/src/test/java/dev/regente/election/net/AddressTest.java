package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:7101, 127.0.0.1, 7101, true",
        "node-1.example:80, node-1.example, 80, false",
        "localhost:0, localhost, 0, false",
        "[::1]:7101, ::1, 7101, true",
    })
    void addressIsParsed(String text, String host, int port, boolean literal) {
        Address address = Address.parse(text);
        assertThat(address).isEqualTo(new Address(host, port));
        assertThat(address.isLiteral()).isEqualTo(literal);
        assertThat(address).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "host", ":80", "host:", "host:x", "host:65536", "host:-1", "::1:80", "a b:80", "[]:80"})
    void malformedAddressIsRejectedWithExample(String text) {
        assertThatThrownBy(() -> Address.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "' is not an address like 127.0.0.1:7101");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "::1:7101|put an IPv6 address in brackets, as in [::1]:7101",
                "fe80::1|put an IPv6 address in brackets",
                "a:7101;2=b:7102|separate several with commas",
                "127.0.0.1:7101; 2=127.0.0.1:7102|separate several with commas",
                "http://10.0.0.1:7101|leave out the scheme, such as http://",
                "tcp://node-1:80|leave out the scheme, such as http://",
            })
    void commonMistakeIsRejectedWithRemedy(String text, String remedy) {
        assertThatThrownBy(() -> Address.parse(text)).hasMessageContaining(remedy);
    }

    @Test
    void backOffDoublesUpToLimitAndResetsOnConnection() {
        java.util.SplittableRandom random = new java.util.SplittableRandom(1);
        Peer peer = new Peer(NodeId.of(1), List.of(new Address("localhost", 1)));
        long milli = 1_000_000;
        for (long full : new long[] {20, 40, 80, 160, 250, 250}) {
            assertThat(peer.advanceBackOff(random) / milli).isBetween(full - full / 4, full);
        }
        peer.onConnected(null);
        assertThat(peer.advanceBackOff(random) / milli).isBetween(15L, 20L);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.9, true, true",
        "::1, true, true",
        "LocalHost, false, true",
        "192.0.2.1, true, false",
        "127.example.org, false, false"
    })
    void literalsAndLoopbackAreRecognisedWithoutALookup(String host, boolean isLiteral, boolean isLoopback) {
        assertThat(new Address(host, 65_535).isLiteral()).isEqualTo(isLiteral);
        assertThat(new Address(host, 0).isLoopback()).isEqualTo(isLoopback);
    }

    @Test
    void nodeAdvertisesItsOwnAddressWithThePortThatItGot() {
        assertThat(AdvertisedAddressFinder.find(new Address("127.0.0.9", 0), 7101))
                .hasToString("127.0.0.9:7101");
    }

    @Test
    void hostHasAtMost255Characters() {
        assertThat(new Address("a".repeat(255), 1).host()).hasSize(255);
        assertThatThrownBy(() -> new Address("a".repeat(256), 1)).hasMessageContaining("not 256");
    }
}
