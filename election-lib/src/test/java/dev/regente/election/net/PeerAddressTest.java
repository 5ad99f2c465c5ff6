package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PeerAddressTest {
    private final PeerAddress address = new PeerAddress(new Address("peer.test", 7101));
    private long now;

    private static InetSocketAddress machine(int number) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number}), 7101);
    }

    private PeerAddress.Lookup next() {
        now += PeerAddress.LOOKUP_INTERVAL_NANOS;
        return address.startLookup(now);
    }

    @Test
    void addressThatWorkedOutlastsAnOldAnswerOfTheCacheAndAnOutage() throws Exception {
        address.finishLookup(next(), List.of(machine(2).getAddress()));
        address.recordSuccess(machine(2));
        address.finishLookup(next(), List.of(machine(1).getAddress()));
        assertThat(address.listTargets()).containsExactly(machine(1));
        assertThat(address.finishLookup(next(), List.of())).isTrue();
        assertThat(address.listTargets()).containsExactly(machine(1), machine(2));
    }

    @Test
    void lateAnswerDoesNotReplaceANewerOne() throws Exception {
        PeerAddress.Lookup slow = next();
        assertThat(address.finishLookup(next(), List.of(machine(2).getAddress())))
                .isTrue();
        assertThat(address.finishLookup(slow, List.of(machine(1).getAddress()))).isFalse();
        assertThat(address.listTargets()).containsExactly(machine(2));
    }

    @Test
    void lookupsAreLimitedInRateAndNumber() {
        assertThat(next().host()).isEqualTo("peer.test");
        assertThat(address.startLookup(now + 1)).isNull();
        for (int running = 1; running < PeerAddress.MOST_RUNNING; running++) {
            assertThat(next()).isNotNull();
        }
        assertThat(next()).isNull();
    }

    @Test
    void spellingsDifferForLongerThanAJvmRemembersThem() {
        assertThat(LongStream.range(0, 60).mapToObj(round -> PeerAddress.varyLetterCase("Sales-1.internal", round)))
                .doesNotHaveDuplicates()
                .doesNotContain("Sales-1.internal")
                .allMatch("sales-1.internal"::equalsIgnoreCase);
        assertThat(PeerAddress.varyLetterCase("n1", 7)).isEqualTo("N1");
        assertThat(PeerAddress.varyLetterCase("1-2", 7)).isEqualTo("1-2");
    }

    @Test
    void ordinarySpellingAlternatesWithOthers() {
        assertThat(LongStream.range(0, 4).mapToObj(i -> next().host()))
                .containsExactly("peer.test", "pEer.test", "peer.test", "PEer.test");
    }

    @Test
    void sameAnswerIsNoNewsAndALiteralNeedsNoLookup() throws Exception {
        assertThat(address.finishLookup(next(), List.of(machine(2).getAddress())))
                .isTrue();
        assertThat(address.finishLookup(next(), List.of(machine(2).getAddress())))
                .isFalse();
        assertThat(new PeerAddress(new Address("127.0.0.2", 7101)).startLookup(now))
                .isNull();
    }
}
