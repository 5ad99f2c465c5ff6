package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.kernel.NodeId;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which addresses a node may use. No socket is opened and no file is read. */
class MeshConfigTest {
    private static final Path FILE = Path.of("unread");
    private static final Map<String, CredentialSource> CREDENTIALS =
            Map.of("key", new SharedKeyFile(FILE), "certificates", new TlsFiles(FILE, FILE, FILE, null));

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, plaintext,",
        "127.0.0.1, key,",
        "127.0.0.1, certificates,",
        "192.0.2.1, plaintext, the traffic is not encrypted",
        "192.0.2.1, key, but does not encrypt it",
        "192.0.2.1, certificates,",
        "192.0.2.1, insecure,"
    })
    void trafficToOtherMachinesNeedsCertificatesOrConsent(String host, String protection, String refusal)
            throws Exception {
        MeshConfig config = new MeshConfig(
                "orders",
                NodeId.of(1),
                new Address("127.0.0.1", 7101),
                Map.of(),
                1,
                1,
                Map.of(),
                "",
                List.of(),
                protection.equals("insecure"),
                Optional.ofNullable(CREDENTIALS.get(protection)),
                MeshConfig.Times.DEFAULT);
        InetAddress resolved = InetAddress.getByName(host);

        Throwable thrown = catchThrowable(() -> config.checkAddress(NodeId.of(2), new Address(host, 7102), resolved));

        assertThat(config.permitsTrafficWith(resolved)).isEqualTo(refusal == null);
        if (refusal == null) {
            assertThat(thrown).isNull();
        } else {
            assertThat(thrown).isInstanceOf(MeshException.class).hasMessageContainingAll(host, refusal);
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 2000, 1000", "1500, 6000, 1500"})
    void limitsGrowWithASlowRoundTrip(long tripMillis, long greetingMillis, long answerMillis) {
        assertThat(MeshConfig.Times.forRoundTrip(tripMillis * 1_000_000))
                .isEqualTo(new MeshConfig.Times(greetingMillis * 1_000_000, answerMillis * 1_000_000, 1_000_000_000));
    }

    private static MeshConfig config(String bind, String peer) {
        return new MeshConfig(
                "orders",
                NodeId.of(1),
                new Address(bind, 0),
                Map.of(NodeId.of(2), new Address(peer, 7102)),
                1,
                1,
                Map.of(),
                "",
                List.of(),
                false,
                Optional.empty(),
                MeshConfig.Times.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 127.0.0.1, node 1 is at 192.0.2.1", "127.0.0.1, 192.0.2.1, node 2 is at 192.0.2.1"})
    void checkCoversTheOwnAddressAndThoseOfThePeers(String bind, String peer, String reason) {
        assertThat(catchThrowable(() -> Mesh.checkMemberList(config(bind, peer))))
                .isInstanceOf(MeshException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void numberOfChannelsIsLimited() {
        MeshConfig config = config("127.0.0.1", "127.0.0.1");

        assertThat(config.withChannels(Collections.nCopies(Hello.MAX_CHANNELS, "chat"))
                        .channels())
                .hasSize(Hello.MAX_CHANNELS);
        assertThat(catchThrowable(() -> config.withChannels(Collections.nCopies(Hello.MAX_CHANNELS + 1, "chat"))))
                .hasMessageContaining("the limit is");
    }
}
