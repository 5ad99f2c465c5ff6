package dev.regente.election.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.regente.election.lease.runtime.CandidateRegistration;
import dev.regente.election.lease.runtime.StoreThread;
import dev.regente.election.loop.EventLoop;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.tcp.Address;
import dev.regente.election.wire.ElectionCodec;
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

/** The queue of requests to a lease store that hangs, and then fails. */
@Tag("slow")
class StoreThreadTest {
    private static final int CAPACITY = 100_000;
    private static final ElectionCodec CODEC = new ElectionCodec();

    private final BlockingQueue<byte[]> answers = new LinkedBlockingQueue<>();
    private final Semaphore hanging = new Semaphore(0);
    private final Semaphore mayFail = new Semaphore(0);
    private EventLoop loop;
    private StoreThread thread;
    private long requests;

    @Test
    void queueThatOverflowedWithFailingRequestsIsFreeAgain() throws Exception {
        LeaseStore.Session session = mock(LeaseStore.Session.class, CALLS_REAL_METHODS);
        when(session.join(any())).thenReturn(true);
        when(session.renew(any())).thenThrow(new IOException("the store is down"));
        when(session.read(any())).thenAnswer(call -> read(call.getArgument(0)));
        long identity = LeaseRecord.newIdentity(Duration.ofHours(1));
        thread = new StoreThread("store", CandidateRegistration.join(cluster -> session, "shop", identity, "", false));
        loop = new EventLoop("loop", Throwable::printStackTrace);
        loop.start();
        thread.start(loop, () -> Address.parse("127.0.0.1:1"), candidates -> {});
        try {
            overflow(0);
            overflow(CAPACITY / 2); // elections whose request failed, whose request was dropped, and new ones
        } finally {
            thread.abandon();
            mayFail.release();
            loop.stop();
        }
    }

    private LeaseRecord read(String election) throws IOException, InterruptedException {
        if (election.equals("works")) {
            return LeaseRecord.FIRST;
        }
        if (election.equals("hangs")) {
            hanging.release();
            mayFail.acquire();
        }
        throw new IOException("the store is down");
    }

    private void overflow(int first) throws Exception {
        send(List.of("hangs"));
        assertThat(hanging.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
        send(IntStream.rangeClosed(first, first + CAPACITY)
                .mapToObj(String::valueOf)
                .toList());
        mayFail.release();
        for (long request = requests - CAPACITY - 1; request < requests; request++) {
            expectAnswer(request, null);
        }
        send(List.of("works"));
        expectAnswer(requests, RegisterRow.FIRST);
    }

    private void send(List<String> elections) {
        CompletableFuture.runAsync(() -> elections.forEach(this::sendRead), loop::execute)
                .join();
    }

    private void sendRead(String election) {
        ChangeRow read = new ChangeRow(++requests, RegisterRow.FIRST, null);
        thread.send(election, CODEC.encode(new ElectionMessage(0, 0, read)), answers::add);
    }

    private void expectAnswer(long request, RegisterRow row) throws Exception {
        assertThat(CODEC.decode(answers.poll(5, TimeUnit.MINUTES)).body()).isEqualTo(new RowAnswer(request, row));
    }
}
