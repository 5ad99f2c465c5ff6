package dev.regente.election.lease;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.RevokeReason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One node on a lease store in memory that is slow, busy with its list of candidates, or taken over. */
@Timeout(300)
class SlowStoreIT {
    /** So long that no lease ends by itself during a test. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private final Store store = new Store();
    private final BlockingQueue<Lead> leads = new LinkedBlockingQueue<>();
    private final BlockingQueue<RevokeReason> ends = new LinkedBlockingQueue<>();

    private Election start(Duration lease) throws Exception {
        return Election.builder("shop")
                .register(store)
                .heartbeat(Duration.ofMillis(10))
                .timeout(Duration.ofMillis(20))
                .lease(lease)
                .onElected(leads::add)
                .onRevoked((lead, reason) -> ends.add(reason))
                .build()
                .start();
    }

    @Test
    void answersAfterTheTimeoutElectAndRenewWithoutFurtherReads() throws Exception {
        store.answerMillis = 100;
        try (Election election = start(LONG)) {
            await(() -> store.record.version() > 4);
            assertThat(election.lead().orElseThrow().token()).isEqualTo(1);
            assertThat(store.reads).hasValue(1);
        }
    }

    @Test
    void storeThatIsTooSlowIsExplainedWithItsTimeAndTheSetting() throws Exception {
        store.answerMillis = 400;
        try (Election election = start(Duration.ofMillis(300))) {
            String expected = ".*the last request to the store took \\d{3,} ms, more than a quarter of the lease"
                    + " \\(300 ms\\): if that is usual, raise the lease to \\d+ s.*";
            await(() -> election.explain().toString().matches(expected));
            assertThat(leads).isEmpty();
        }
    }

    @Test
    void renewalsGoOnWhileTheUpkeepRetries() throws Exception {
        try (Election election = start(Duration.ofSeconds(2))) {
            await(election::isLeader);
            store.conflicts = true;
            await(() -> store.retries.get() > 0);
            long version = store.record.version();
            await(() -> store.record.version() > version + 2);
        }
    }

    @Test
    void refusalEndsTheLeadershipBeforeItsLease() throws Exception {
        try (Election election = start(LONG)) {
            leads.take();
            store.refuses = true;
            assertThat(ends.take()).isEqualTo(RevokeReason.SUPERSEDED);
            assertThat(election.explain().toString()).contains("another elector");
        }
    }

    private static final class Store implements LeaseStore, LeaseStore.Session {
        final AtomicInteger reads = new AtomicInteger();
        final AtomicInteger retries = new AtomicInteger();
        volatile LeaseRecord record = LeaseRecord.FIRST;
        volatile long answerMillis;
        volatile boolean conflicts;
        volatile boolean refuses;
        private List<Candidate> listed = List.of();
        private Operations renewals = () -> {};

        @Override
        public Session open(String cluster) {
            return this;
        }

        @Override
        public Settings settings() {
            return new Settings("store", false, false, null, Duration.ofMillis(50));
        }

        @Override
        public Duration renewalInterval(Duration lease) {
            return Duration.ofMillis(50);
        }

        @Override
        public void yieldTo(Operations work) {
            renewals = work;
        }

        @Override
        public LeaseRecord read(String election) throws IOException {
            reads.incrementAndGet();
            return compareAndSet(election, record, record);
        }

        @Override
        public LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) throws IOException {
            if (refuses) {
                throw new RefusedException("another elector holds it");
            }
            pause(answerMillis);
            record = record.equals(expected) ? next : record;
            return record;
        }

        @Override
        public List<Candidate> candidates() {
            return listed;
        }

        @Override
        public boolean join(Candidate candidate) {
            listed = List.of(candidate);
            return true;
        }

        @Override
        public boolean renew(Candidate candidate) throws IOException {
            while (conflicts) {
                retries.incrementAndGet();
                pause(10);
                renewals.run();
            }
            return join(candidate);
        }

        @Override
        public void leave(Candidate candidate) {
            listed = List.of();
        }

        private static void pause(long millis) throws IOException {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }
}
