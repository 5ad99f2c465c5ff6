package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Checks that sales servers keep working while their log output blocks, as it does on a pipe that nobody reads. */
class BlockedLogIT {
    @Test
    void serversElectAndSellWhileTheirLogIsBlocked() throws Exception {
        PrintStream standardError = System.err;
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        System.setErr(new PrintStream(standardError, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                // only the thread that starts a server may wait for the log
                if (!Thread.currentThread().getName().matches("server-\\d")) {
                    blocked.complete(null);
                    released.join();
                }
                super.println(line);
            }
        });
        try (RealCluster cluster = RealCluster.inThisProcess()) {
            SalesClient seller = cluster.client();
            seller.login(SellerPage.ANA, "demo");
            seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "1.00"));
            assertThat(blocked).isDone();
            released.complete(null);
        } finally {
            released.complete(null);
            System.setErr(standardError);
        }
    }
}
