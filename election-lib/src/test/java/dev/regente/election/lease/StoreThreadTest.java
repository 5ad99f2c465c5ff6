package dev.regente.election.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.regente.election.net.Address;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.runtime.CandidateRegistration;
import dev.regente.election.runtime.StoreThread;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queue of requests to a lease store that hangs, and then answers or fails. */
@Tag("slow")
class StoreThreadTest {
    private static final int CAPACITY = 100_000;
    private static final ElectionCodec CODEC = new ElectionCodec();

    private final BlockingQueue<byte[]> answers = new LinkedBlockingQueue<>();
    private final Semaphore hanging = new Semaphore(0);
    private final Semaphore mayAnswer = new Semaphore(0);
    /** Taken on the store's thread, because an idle store soon forgets that it was slow. */
    private final CompletableFuture<String> problemAtProbe = new CompletableFuture<>();

    private boolean renews;
    private List<Candidate> listed = List.of();
    private EventLoop loop;
    private StoreThread thread;
    private long requests;

    private void start(Duration lease) throws Exception {
        LeaseStore.Session session = mock(LeaseStore.Session.class, CALLS_REAL_METHODS);
        when(session.join(any())).thenReturn(true);
        when(session.renew(any())).thenAnswer(call -> renew(call.getArgument(0)));
        when(session.candidates()).thenAnswer(call -> listed);
        when(session.read(any())).thenAnswer(call -> read(call.getArgument(0)));
        when(session.compareAndSet(any(), any(), any())).thenAnswer(call -> call.getArgument(2));
        long identity = LeaseRecord.newIdentity(lease);
        thread = new StoreThread("store", CandidateRegistration.join(cluster -> session, "shop", identity, "", false));
        loop = new EventLoop("loop", Throwable::printStackTrace);
        loop.start();
        thread.start(loop, () -> Address.parse("127.0.0.1:1"), candidates -> {});
    }

    @Test
    void writeOvertakesReadsWhoseWaitStillShowsASlowStore() throws Exception {
        start(Duration.ofMillis(400));
        try {
            send(List.of("slow"));
            assertThat(hanging.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
            send(List.of("slow too", "works"));
            mayAnswer.release();
            assertThat(hanging.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
            ChangeRow write = new ChangeRow(++requests, LeaseRow.FIRST, LeaseRow.FIRST);
            CompletableFuture.runAsync(
                            () -> thread.send("renewed", CODEC.encode(new ElectionMessage(0, 0, write)), answers::add),
                            loop::execute)
                    .join();
            send(List.of("probe"));
            expectAnswer(1, LeaseRow.FIRST);
            assertThat(answers.poll(150, TimeUnit.MILLISECONDS)).isNull();
            mayAnswer.release();
            for (long request : new long[] {2, 4, 3}) {
                expectAnswer(request, LeaseRow.FIRST);
            }
            assertThat(problemAtProbe.get(5, TimeUnit.MINUTES)).contains("more than a quarter of the lease");
        } finally {
            thread.abandon();
            mayAnswer.release(2);
            loop.stop();
        }
    }

    @Test
    void queueThatOverflowedWithFailingRequestsIsFreeAgain() throws Exception {
        start(Duration.ofHours(1));
        try {
            overflow(0);
            overflow(CAPACITY / 2); // elections whose request failed, whose request was dropped, and new ones
        } finally {
            thread.abandon();
            mayAnswer.release();
            loop.stop();
        }
    }

    @Test
    void pauseOfThisProcessDoesNotCountAsTheSilenceOfTheStore() throws Exception {
        long before = System.nanoTime();
        renews = true;
        start(Duration.ofMillis(400));
        try {
            send(List.of("slow"));
            assertThat(hanging.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
            assertThat(answers.poll(1_100, TimeUnit.MILLISECONDS)).isNull();
            assertThat(thread.isUnavailable()).isTrue();
            assertThat(thread.describeProblem()).contains("has not answered");

            // The pause covers the whole test, so that the speed of the machine plays no part.
            CompletableFuture.runAsync(
                            () -> loop.pauses().observe(before, before + TimeUnit.DAYS.toNanos(1)), loop::execute)
                    .join();

            assertThat(thread.isUnavailable()).isFalse();
            assertThat(thread.describeProblem()).isNull();
            send(List.of("probe"));
            mayAnswer.release();
            assertThat(problemAtProbe.get(5, TimeUnit.MINUTES)).isNull();
        } finally {
            thread.abandon();
            mayAnswer.release();
            loop.stop();
        }
    }

    private boolean renew(Candidate candidate) throws IOException {
        if (!renews) {
            throw new IOException("the store is down");
        }
        listed = List.of(candidate);
        return true;
    }

    private LeaseRecord read(String election) throws IOException, InterruptedException {
        if (election.equals("probe")) {
            problemAtProbe.complete(thread.describeProblem());
            return LeaseRecord.FIRST;
        }
        if (election.equals("hangs") || election.startsWith("slow")) {
            hanging.release();
            mayAnswer.acquire();
        }
        if (election.equals("works") || election.startsWith("slow")) {
            return LeaseRecord.FIRST;
        }
        throw new IOException("the store is down");
    }

    private void overflow(int first) throws Exception {
        send(List.of("hangs"));
        assertThat(hanging.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
        send(IntStream.rangeClosed(first, first + CAPACITY)
                .mapToObj(String::valueOf)
                .toList());
        mayAnswer.release();
        for (long request = requests - CAPACITY - 1; request < requests; request++) {
            expectAnswer(request, null);
        }
        send(List.of("works"));
        expectAnswer(requests, LeaseRow.FIRST);
    }

    private void send(List<String> elections) {
        CompletableFuture.runAsync(() -> elections.forEach(this::sendRead), loop::execute)
                .join();
    }

    private void sendRead(String election) {
        ChangeRow read = new ChangeRow(++requests, LeaseRow.FIRST, null);
        thread.send(election, CODEC.encode(new ElectionMessage(0, 0, read)), answers::add);
    }

    private void expectAnswer(long request, LeaseRow row) throws Exception {
        assertThat(CODEC.decode(answers.poll(5, TimeUnit.MINUTES)).body()).isEqualTo(new RowAnswer(request, row));
    }
}
