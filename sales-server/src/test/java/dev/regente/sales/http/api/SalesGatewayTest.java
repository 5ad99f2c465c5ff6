package dev.regente.sales.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.http.HttpFixture;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.log.SalesLogException;
import dev.regente.sales.table.ShopCurrency;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalesGatewayTest {
    private static final Value.Bytes SEED = CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash"));

    @TempDir
    Path dir;

    /** A login while the node stops is not an internal error, which would fill the log with stack traces. */
    @Test
    void stoppingNodeReportsOutcomeAsUnknown() {
        try (HttpFixture server = new HttpFixture(dir)) {
            RouteContext services = new RouteContext(
                    server.store,
                    server.log,
                    server.clock,
                    ZoneOffset.UTC,
                    ShopCurrency.DEFAULT,
                    Duration.ofHours(1),
                    HttpFixture.OPEN,
                    HttpFixture.BCRYPT_COST,
                    server.recentEvents,
                    Optional.empty());
            SalesGateway api = new SalesGateway(services, null, Runnable::run, Runnable::run, work -> {
                throw new RejectedExecutionException();
            });
            CompletableFuture<Void> gate = server.log.hold();
            var answer = api.submit(SEED).toCompletableFuture();
            gate.complete(null);
            Throwable failure = catchThrowable(answer::join).getCause();
            assertThat(failure).isInstanceOf(SalesLogException.class).hasMessage("the node is shutting down");
            assertThat(((SalesLogException) failure).isCertainlyNotDone()).isFalse();
        }
    }
}
