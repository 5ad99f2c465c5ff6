package dev.regente.election.net;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.protocol.ElectionMessage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes of a peer are accepted or found malformed. Each input is a stream, and also the payload behind a right checksum. */
class WireFuzz {
    private static final BundleReader.Listener IGNORING = (BundleReader.Listener) Proxy.newProxyInstance(
            WireFuzz.class.getClassLoader(),
            new Class<?>[] {BundleReader.Listener.class},
            (self, method, values) -> null);

    static Stream<byte[]> seeds() throws IOException {
        List<FrameFuzzTest.Real> frames = FrameFuzzTest.conversation();
        BundleWriter bundles = new BundleWriter();
        bundles.writeElectionOpened(0, "orders", "leased");
        for (ElectionMessage.Body body : ElectionCodecTest.samples().keySet()) {
            bundles.add(0, ElectionCodecTest.message(body));
        }
        return Stream.of(
                        Stream.of(FrameFuzzTest.stream(frames)),
                        frames.stream().map(frame -> FrameFuzzTest.bytes(frame.payload())),
                        bundles.takeBundles().stream())
                .flatMap(each -> each);
    }

    @MethodSource("seeds")
    @FuzzTest
    @Timeout(60)
    void frames(byte[] bytes) {
        FrameFuzzTest.readFrames(bytes);
        FrameFuzzTest.decode(bytes);
        FrameFuzzTest.decodeControl(bytes);
        try {
            new BundleReader().read(bytes, IGNORING);
        } catch (MalformedMessage expected) {
            // the connection would be closed
        }
    }
}
