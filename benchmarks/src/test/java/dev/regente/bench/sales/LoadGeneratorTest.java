package dev.regente.bench.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadGeneratorTest {
    @TempDir
    Path dir;

    /** A client that counts its operations, and fails at operation {@code failAt} if that is not 0. */
    private record Counting(AtomicInteger done, AtomicInteger closed, int failAt) implements LoadGenerator.Client {
        @Override
        public void runOperation() throws IOException {
            if (done.incrementAndGet() == failAt) {
                throw new IOException("refused");
            }
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    @Test
    void allClientsRunAndAreClosed() throws Exception {
        AtomicInteger done = new AtomicInteger();
        AtomicInteger closed = new AtomicInteger();
        LoadGenerator.Result result = LoadGenerator.runAndMeasure(3, number -> new Counting(done, closed, 0), 0, 0.2);
        assertThat(closed).hasValue(3);
        assertThat(result.perSecond() * 0.2).isBetween(1.0, (double) done.get());
        assertThat(result.times().quantile(0.99))
                .isGreaterThanOrEqualTo(result.times().quantile(0.5));
    }

    @Test
    void clientFailureEndsRun() {
        AtomicInteger closed = new AtomicInteger();
        assertThatThrownBy(() ->
                        LoadGenerator.runAndMeasure(2, number -> new Counting(new AtomicInteger(), closed, 2), 0, 0.2))
                .isInstanceOf(IOException.class)
                .hasMessage("refused");
        assertThat(closed).hasValue(2);
    }

    @Test
    void fsyncRateIsMeasuredAndTestFileDeleted() throws Exception {
        assertThat(FsyncBaseline.measureRecordsPerSecond(dir, 4, 0.05)).isPositive();
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void batchIsJsonObjectWithRequestedNumberOfSales() {
        String body = SalesLoadClients.buildBatchJson("r-7", 7, 3);
        assertThat(body).startsWith("{\"id\":\"r-7\",\"sales\":[").endsWith("}]}");
        assertThat(body.split("\"amount\"")).hasSize(4);
    }
}
