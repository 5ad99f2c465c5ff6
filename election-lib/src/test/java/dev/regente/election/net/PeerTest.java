package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerTest {
    private static final Address LISTED = new Address("127.0.0.1", 7101);
    private static final Address CONFIGURED = new Address("peer.test", 7102);

    private final Peer peer = new Peer(NodeId.of(1), List.of(LISTED, CONFIGURED));
    private long now;

    /** Lets the configured name resolve to these hosts of the loopback network. */
    private void resolveTo(int... hosts) throws UnknownHostException {
        List<InetAddress> found = new ArrayList<>();
        for (int host : hosts) {
            found.add(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}));
        }
        now += PeerAddress.LOOKUP_INTERVAL_NANOS;
        PeerAddress.Lookup lookup = peer.addresses.get(1).startLookup(now);
        assertThat(peer.isResolving()).isTrue();
        peer.addresses.get(1).finishLookup(lookup, found);
        assertThat(peer.isResolving()).isFalse();
    }

    private List<Integer> dial(int times) {
        List<Integer> hosts = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            hosts.add((int) peer.chooseNextTarget().getAddress().getAddress()[3]);
        }
        return hosts;
    }

    @Test
    void targetsAreTriedInTurnEvenIfTheirOrderChanges() throws Exception {
        resolveTo(2, 3);
        assertThat(dial(2)).containsExactly(1, 2);

        resolveTo(3, 2);

        assertThat(dial(4)).containsExactly(3, 1, 3, 2);
    }

    @Test
    void targetThatWorkedIsTriedFirstAndThenAllOthers() throws Exception {
        resolveTo(2, 3);
        dial(2);

        peer.onConnected(peer.attempt);

        assertThat(dial(3)).containsExactly(2, 1, 3);
    }

    @Test
    void targetThatWorkedIsKeptOnlyWhileLookupsFail() throws Exception {
        resolveTo(2);
        dial(2);
        peer.onConnected(peer.attempt);

        resolveTo(3);
        assertThat(dial(3)).containsExactly(1, 3, 1);
        resolveTo();
        assertThat(dial(2)).containsExactly(3, 2);
    }

    @Test
    void targetBelongsToTheAddressThatItWasResolvedFrom() throws Exception {
        resolveTo(2);

        assertThat(peer.listTargets()).map(peer::findAddressOf).containsExactly(LISTED, CONFIGURED);
        assertThat(Arrays.asList(LISTED, CONFIGURED, null))
                .map(peer::hasPrimaryAddress)
                .containsExactly(true, false, false);
    }
}
