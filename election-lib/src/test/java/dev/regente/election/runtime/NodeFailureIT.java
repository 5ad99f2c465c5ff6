package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Failures;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure at any place of a node ends it in order: its owner hears it, closes the stores, and may start another node. */
class NodeFailureIT {

    /** Where a node runs the code of a kernel, of its owner, or of a store. */
    enum Place {
        KERNEL,
        LISTENER_OF_KERNEL,
        TASK,
        QUERY,
        TIMER,
        REQUEST,
        DISK
    }

    private static void provoke(Place place, ToyNode node, Failures kind) {
        switch (place) {
            case KERNEL -> node.ask(new Toy.Do((toy, host) -> kind.now()));
            case LISTENER_OF_KERNEL -> {
                node.onLoop = notice -> kind.now();
                node.ask(Toy.persist("last", Value.of(1)));
            }
            case TASK -> node.node.runOnLoop(kind::now);
            case QUERY ->
                assertThat(node.node.readOnLoop(() -> {
                            kind.now();
                            return 1;
                        }))
                        .isEmpty();
            case TIMER ->
                node.node.runOnLoop(
                        () -> node.node.timers().createTimer(kind::now).start(1));
            case REQUEST ->
                node.host.request(() -> {
                    kind.now();
                    return null;
                });
            case DISK -> node.ask(Toy.persist("last", Value.of(1)));
        }
    }

    static Stream<Arguments> cases() {
        return Stream.of(Place.values())
                .flatMap(place -> Stream.of(Failures.values()).map(kind -> Arguments.of(place, kind)))
                // a store that throws an exception has failed like a disk, which its kernel handles
                .filter(each -> each.get()[0] != Place.DISK || each.get()[1] != Failures.DEFECT);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void failureEndsNodeInOrder(Place place, Failures kind) throws Exception {
        check(place, kind, 0);
    }

    /** As with a full heap, which the handling of the first failure finds still full. */
    @ParameterizedTest
    @MethodSource("cases")
    void failureOfHandlingIsHandled(Place place, Failures kind) throws Exception {
        check(place, kind, 3);
    }

    private static void check(Place place, Failures kind, int failuresOfHandling) throws Exception {
        ToyNode node = new ToyNode(1, ToyNode.freeAddresses(1));
        node.stores = Map.of("last", new Store() {
            @Override
            public List<Value> takeRestored() {
                return List.of();
            }

            @Override
            public void append(List<Value> records) {
                if (place == Place.DISK) {
                    kind.now();
                }
            }

            @Override
            public void close() {}
        });
        for (String method : List.of("suspend", "stopped", "closeStores", "failed")) {
            List<Integer> left = new ArrayList<>();
            for (int i = 0; i < failuresOfHandling; i++) {
                left.add(i);
            }
            node.onOwnerCall.put(method, () -> kind.whileAny(left));
        }
        try (node) {
            node.start();
            node.awaitEvent("started with {last=[]}");
            provoke(place, node, kind);
            await(() -> node.ownerCalls.contains("failed"), () -> "the node's owner heard " + node.ownerCalls);
            assertThat(node.ownerCalls).startsWith("suspend").containsSubsequence("stopped", "closeStores", "failed");
            assertThat(node.stopReason.get()).contains("thrown by a test");
            assertThat(node.node.isRunning()).isFalse();
        }
    }
}
