package dev.regente.election.runtime;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.election.platform.Store;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A graceful shutdown gives up on a write that hangs, which takes five seconds. */
class HangingWriteIT {
    @Test
    void nodeEndsButItsStoresStayOpenUntilTheWriteReturns() throws Exception {
        CompletableFuture<Void> writing = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        ToyNode node = new ToyNode(1, ToyNode.freeAddresses(1));
        node.stores = Map.of("last", new Store() {
            @Override
            public List<Value> takeRestored() {
                return List.of();
            }

            @Override
            public void append(List<Value> records) {
                writing.complete(null);
                released.join();
            }

            @Override
            public void close() {}
        });
        try (node;
                CapturedLog log = new CapturedLog(NodeShutdown.class, "LOG")) {
            node.start().ask(Toy.persist("last", Value.of(1)));
            await(writing::isDone);
            node.stop();
            assertThat(node.ownerCalls).containsExactly("ended");
            await(() -> log.has("The data directory stays locked"));
        } finally {
            released.complete(null);
        }
        await(() -> node.ownerCalls.contains("closeStores"));
    }
}
