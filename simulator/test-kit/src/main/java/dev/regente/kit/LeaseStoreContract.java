package dev.regente.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.regente.election.Election;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.lease.LeaseStore.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The tests that every {@link LeaseStore} must pass. Extend this class, and run it against the real store. Each test
 * uses a cluster with a random name, and does not delete the records that it creates.
 *
 * <p>These tests do not cover failures of the store's own servers. You must ensure separately that an acknowledged
 * write survives such failures, and that a stale replica never answers a read.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
public abstract class LeaseStoreContract {
    private static final String ELECTION = "duty";
    private static final Duration LEASE = Duration.ofSeconds(1);
    private static final int CONTENDERS = 6;

    private final String cluster = "contract-" + UUID.randomUUID().toString().substring(0, 8);

    /** Constructor for subclasses. */
    protected LeaseStoreContract() {}

    /**
     * Returns a new client of the store, as another process would create it. All returned instances must see the same
     * records.
     */
    protected abstract LeaseStore store() throws Exception;

    /**
     * Deletes the record of an election, as an operator would. Override this method if the store allows a record to be
     * deleted while its leader is still running.
     *
     * @return true if the record was deleted, or false if this store never deletes records
     */
    protected boolean delete(String clusterName, String election) throws Exception {
        return false;
    }

    private Session openSession() throws Exception {
        return store().open(cluster);
    }

    private static LeaseRecord createNextRecord(LeaseRecord before, int holder, Duration lease) {
        return new LeaseRecord(before.token() + 1, holder, LeaseRecord.newIdentity(lease), before.version() + 1);
    }

    private static LeaseRecord acquireLease(Session session, String election, Duration lease) throws IOException {
        LeaseRecord before = session.read(election);
        LeaseRecord held = createNextRecord(before, 1, lease);
        assertEquals(held, session.compareAndSet(election, before, held));
        return held;
    }

    private Candidate createCandidate(int number) throws Exception {
        String secret = store().settings().keepsKey() ? "5e".repeat(32) : "";
        return new Candidate(number, LeaseRecord.newIdentity(LEASE), null, 0, "safety leased, \"quoted\"", secret);
    }

    private static Candidate withNextHeartbeat(Candidate candidate) {
        return new Candidate(
                candidate.number(),
                candidate.identity(),
                "127.0.0.1:7101",
                candidate.heartbeats() + 1,
                candidate.settings(),
                candidate.secret());
    }

    @Test
    void newRecordHasNoHolderAndIsTheSameForAll() throws Exception {
        List<LeaseRecord> seen = runConcurrently(contender -> {
            Session session = openSession();
            return () -> session.read(ELECTION);
        });
        assertEquals(0, seen.get(0).holder());
        assertEquals(Collections.nCopies(CONTENDERS, openSession().read(ELECTION)), seen);
    }

    /** Checks that another client sees a write immediately, and that the store keeps very large numbers exactly. */
    @Test
    void writeIsSeenAtOnceByAllWithEveryBit() throws Exception {
        Session writer = openSession();
        Session reader = openSession();
        LeaseRecord present = reader.read(ELECTION);
        long large = (1L << 62) - 1;
        for (LeaseRecord next : List.of(
                new LeaseRecord(large, 64, LeaseRecord.newIdentity(LEASE) | 1L << 62, large),
                new LeaseRecord(large, 0, 0, large + 1))) {
            assertEquals(next, writer.compareAndSet(ELECTION, present, next));
            assertEquals(next, reader.read(ELECTION));
            present = next;
        }
    }

    @Test
    void writeThatExpectsAnyOtherValueChangesNothing() throws Exception {
        Session session = openSession();
        LeaseRecord held = acquireLease(session, ELECTION, LEASE);
        for (LeaseRecord other : List.of(
                new LeaseRecord(held.token() + 1, 1, held.identity(), held.version()),
                new LeaseRecord(held.token(), 1, LeaseRecord.newIdentity(LEASE), held.version()),
                new LeaseRecord(held.token(), 1, held.identity(), held.version() + 1),
                LeaseRecord.FIRST)) {
            assertEquals(held, session.compareAndSet(ELECTION, other, createNextRecord(other, 2, LEASE)));
        }
        assertEquals(held, openSession().read(ELECTION));
    }

    @Test
    void formerHolderCannotRenew() throws Exception {
        Session former = openSession();
        LeaseRecord old = acquireLease(former, ELECTION, LEASE);
        LeaseRecord present = acquireLease(openSession(), ELECTION, LEASE);
        LeaseRecord renewal = new LeaseRecord(old.token(), old.holder(), old.identity(), old.version() + 1);
        assertEquals(present, former.compareAndSet(ELECTION, old, renewal));
    }

    @Test
    void oneOfManyWritersWins() throws Exception {
        for (int round = 0; round < 5; round++) {
            List<Boolean> won = runConcurrently(contender -> {
                Session session = openSession();
                LeaseRecord before = session.read(ELECTION);
                LeaseRecord held = createNextRecord(before, contender, LEASE);
                return () -> session.compareAndSet(ELECTION, before, held).equals(held);
            });
            assertEquals(
                    1,
                    Collections.frequency(won, true),
                    "exactly one of the concurrent compareAndSet calls must succeed");
            assertEquals(won.indexOf(true) + 1, openSession().read(ELECTION).holder());
        }
    }

    /** Checks that elections with different names, and clusters with different names, do not share records. */
    @Test
    void electionsAndClustersAreApart() throws Exception {
        Session session = openSession();
        List<String> names = List.of("a", "a.b", "a-b", "a/b ç 'x'", "z".repeat(64));
        List<LeaseRecord> held = new ArrayList<>();
        for (String name : names) {
            assertEquals(0, session.read(name).holder(), name);
            held.add(acquireLease(session, name, LEASE));
        }
        assertTrue(session.join(createCandidate(1)));
        for (int i = 0; i < names.size(); i++) {
            assertEquals(held.get(i), session.read(names.get(i)));
        }
        Session other = store().open(cluster + ".a");
        assertEquals(0, other.read("b").holder());
        assertEquals(List.of(), other.candidates());
    }

    @Test
    void deletedRecordComesBackWithItsTokenItsLeaseAndAnUnknownHolder() throws Exception {
        Session holder = openSession();
        Session earlier = openSession();
        earlier.read(ELECTION);
        LeaseRecord held = acquireLease(holder, ELECTION, Duration.ofMinutes(7));
        assumeTrue(delete(cluster, ELECTION), "skipped, because this lease store never deletes records");
        LeaseRecord unknown = earlier.read(ELECTION);
        assertEquals(0, unknown.holder());
        assertTrue(
                unknown.token() >= held.token(),
                "after a lease record is deleted, read() must return at least its old token, but returned " + unknown);
        assertTrue(
                unknown.lease().compareTo(held.lease()) >= 0,
                "after a lease record is deleted, read() must return at least its old lease duration, but returned "
                        + unknown);

        delete(cluster, ELECTION);
        LeaseRecord renewal = new LeaseRecord(held.token(), held.holder(), held.identity(), held.version() + 1);
        LeaseRecord again = holder.compareAndSet(ELECTION, held, renewal);
        assertEquals(0, again.holder(), "a late write by the former holder must not restore its deleted lease");
        assertNotEquals(
                unknown,
                again,
                "each deletion must produce a different record, so that waiting nodes restart their timers");
    }

    @Test
    void candidatesJoinRenewAndLeave() throws Exception {
        Session session = openSession();
        Candidate ten = createCandidate(10);
        Candidate two = createCandidate(2);
        assertTrue(session.join(ten));
        assertTrue(openSession().join(two));
        assertTrue(session.join(ten), "repeating a join must succeed, because its reply may have been lost");
        assertFalse(session.join(createCandidate(2)));
        assertFalse(
                session.renew(withNextHeartbeat(createCandidate(2))),
                "renew() must fail if another process has joined with the same candidate number");
        assertEquals(List.of(two, ten), session.candidates());

        session.batch(() -> {
            assertTrue(session.renew(withNextHeartbeat(ten)));
            assertEquals(List.of(two, withNextHeartbeat(ten)), session.candidates());
        });
        openSession().leave(ten);
        openSession().leave(createCandidate(2));
        assertEquals(
                List.of(two, withNextHeartbeat(ten)),
                session.candidates(),
                "leave must not remove an entry that differs from the given one");
        openSession().leave(withNextHeartbeat(ten));
        assertFalse(session.renew(withNextHeartbeat(withNextHeartbeat(ten))));
        assertEquals(List.of(two), session.candidates());
    }

    /**
     * Checks concurrent joins: when all clients ask for the same candidate number, exactly one client gets it, and no
     * successful join is lost.
     */
    @Test
    void oneOfManyCandidatesGetsANumberAndNoneIsLost() throws Exception {
        List<Boolean> joined = runConcurrently(contender -> {
            Session session = openSession();
            return () -> session.join(createCandidate(contender + 1)) && session.join(createCandidate(1));
        });
        assertEquals(
                1,
                Collections.frequency(joined, true),
                "exactly one of the concurrent join() calls for candidate number 1 must succeed");
        assertEquals(CONTENDERS + 1, openSession().candidates().size());
    }

    @Test
    void nextLeaderHasAHigherToken() throws Exception {
        BlockingQueue<Long> ofFirst = new LinkedBlockingQueue<>();
        BlockingQueue<Long> ofSecond = new LinkedBlockingQueue<>();
        try (Election second = createElection(ofSecond)) {
            long token;
            try (Election first = createElection(ofFirst)) {
                first.start();
                token = ofFirst.take();
                second.start();
            }
            assertTrue(ofSecond.take() > token);
        }
    }

    private Election createElection(BlockingQueue<Long> tokens) throws Exception {
        return Election.builder(cluster)
                .register(store())
                .bind("127.0.0.1:0")
                .onElected(lead -> tokens.add(lead.token()))
                .build();
    }

    /** Prepares the operation of one competing client. Clients are numbered from 1. */
    private interface Contender<T> {
        Callable<T> prepare(int number) throws Exception;
    }

    /** Runs the operations of all competing clients concurrently, and returns their results. */
    private static <T> List<T> runConcurrently(Contender<T> contender) throws Exception {
        CyclicBarrier start = new CyclicBarrier(CONTENDERS);
        List<Callable<T>> operations = new ArrayList<>();
        for (int number = 1; number <= CONTENDERS; number++) {
            Callable<T> operation = contender.prepare(number);
            operations.add(() -> {
                start.await();
                return operation.call();
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(CONTENDERS);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> each : threads.invokeAll(operations)) {
                results.add(each.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }
}
