package dev.regente.election.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceLogTest {
    private static final String HEAD = "{\"format\":\"regente-trace\",\"version\":1}";

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void chooseFile() {
        file = directory.resolve("traces/node.jsonl");
    }

    @Test
    void closeWritesAllLines() throws IOException {
        try (TraceLog trace = TraceLog.open(file, TraceLog.LEAST_BYTES, 1)) {
            trace.accept(HEAD);
            trace.accept("{\"event\":0}");
        }
        assertThat(Files.readAllLines(file)).containsExactly(HEAD, "{\"event\":0}");
    }

    @Test
    void everyDroppedLineIsCountedEvenWhenTheTraceIsClosedAtOnce() throws IOException {
        int lines = 30_000;
        String event = "{\"what\":\"" + "x".repeat(1_000) + "\"}"; // slower to write than to accept
        try (TraceLog trace = TraceLog.open(file, 1_000_000_000, 0)) {
            for (int i = 0; i < lines; i++) {
                trace.accept(event);
            }
        }
        int written = 0;
        int lost = 0;
        for (String line : Files.readAllLines(file)) {
            if (line.equals(event)) {
                written++;
            } else {
                lost += Integer.parseInt(line.replaceAll("\\D", ""));
            }
        }
        assertThat(written + lost).isEqualTo(lines);
    }

    @Test
    void eachFileStartsWithHeader() throws IOException {
        String padding = "x".repeat(1_000);
        try (TraceLog trace = TraceLog.open(file, TraceLog.LEAST_BYTES, 2)) {
            trace.accept(HEAD);
            for (int i = 0; i < 400; i++) {
                trace.accept("{\"event\":" + i + ",\"what\":\"" + padding + "\"}");
            }
        }
        try (Stream<Path> files = Files.list(file.getParent())) {
            assertThat(files.map(each -> each.getFileName().toString()))
                    .containsExactlyInAnyOrder("node.jsonl", "node.jsonl.1", "node.jsonl.2");
        }
        for (String name : List.of("node.jsonl", "node.jsonl.1", "node.jsonl.2")) {
            Path each = file.resolveSibling(name);
            assertThat(Files.size(each)).isLessThanOrEqualTo(TraceLog.LEAST_BYTES);
            assertThat(Files.readAllLines(each).get(0)).isEqualTo(HEAD);
        }
    }

    @Test
    void traceAfterCrashStartsNewLine() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, HEAD + "\n{\"event\":0}\n{\"event\":1,\"wh");
        try (TraceLog trace = TraceLog.open(file, TraceLog.LEAST_BYTES, 1)) {
            trace.accept(HEAD);
        }
        assertThat(Files.readAllLines(file)).containsExactly(HEAD, "{\"event\":0}", "{\"event\":1,\"wh", HEAD);
    }

    /** A reader accepts a partial line only at the end of a trace; elsewhere it rejects the file as damaged. */
    @Test
    void traceStartsAgainWithHeaderAfterFailedWrite() throws IOException {
        RollingFile rolling = RollingFile.open(file, "a trace", 1, 10_000, 1);
        rolling.setHeader(HEAD);
        rolling.write(HEAD, true);
        rolling.write("{\"event\":0}", true);
        // as a write that failed in the middle leaves it
        rolling.close();
        Files.writeString(file, "{\"event\":1,\"wh", StandardOpenOption.APPEND);
        rolling.write("{\"event\":2}", true);
        rolling.close();
        assertThat(Files.readAllLines(file))
                .containsExactly(HEAD, "{\"event\":0}", "{\"event\":1,\"wh", HEAD, "{\"event\":2}");
    }

    @Test
    void invalidSizesAreRejected() {
        assertThatThrownBy(() -> TraceLog.open(file, 10, 1)).hasMessageContaining("too small");
        assertThatThrownBy(() -> TraceLog.open(file, TraceLog.LEAST_BYTES, -1)).hasMessageContaining("0 to 1000");
    }

    @Test
    void queueThatOverflowedWhileAWriteFailedIsFreeAgain() throws Exception {
        BlockingQueue<String> written = new LinkedBlockingQueue<>();
        CountDownLatch mayFail = new CountDownLatch(1);
        RollingFile disk = mock(RollingFile.class);
        doAnswer(call -> {
                    written.add(call.getArgument(0));
                    if ("hangs".equals(call.getArgument(0))) {
                        mayFail.await();
                        throw new IllegalStateException("thrown by a test");
                    }
                    return null;
                })
                .when(disk)
                .write(any(), anyBoolean());
        try (TraceLog trace = TraceLog.start(disk)) {
            trace.accept("hangs");
            assertThat(written.poll(5, TimeUnit.MINUTES)).isEqualTo("hangs");
            Collections.nCopies(8_200, "waits").forEach(trace);
            mayFail.countDown();
            for (int i = 0; i < 8_192; i++) {
                assertThat(written.poll(5, TimeUnit.MINUTES)).isEqualTo("waits");
            }
            trace.accept("later");
            assertThat(written.poll(5, TimeUnit.MINUTES)).isEqualTo("{\"lost\":9}");
            assertThat(written.poll(5, TimeUnit.MINUTES)).isEqualTo("later");
        }
    }
}
