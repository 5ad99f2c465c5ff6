package dev.regente.election.lease;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionRequest;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Safety;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Two connected candidates, whose writes to the row in their database fail for a while. */
class StoreOutageIT {
    @TempDir
    Path directory;

    private final Outage ofFirst = new Outage();
    private final Outage ofSecond = new Outage();

    @Test
    void leaderThatWasRaisingItsTokenDuringAFailedTransferLeadsAgainAlone() throws Exception {
        try (Election first = configure(ofFirst).build().start()) {
            awaitState(first, Election::isLeader);
            try (Election second = configure(ofSecond).build().start()) {
                releaseUnwrittenTerm(
                        first,
                        second,
                        () -> awaitState(
                                first, node -> node.handOff().join().reason().equals("the-target-did-not-take-over")));

                ofFirst.isOn = false;
                awaitState(first, Election::isLeader);
                ofSecond.isOn = false;
                awaitState(second, node -> node.isLeader() || knowsTerm(node, 14));

                assertThat(second.isLeader()).as("both nodes lead").isFalse();
                assertThat(first.lead().orElseThrow().token()).isEqualTo(14);
            }
        }
    }

    @Test
    void reopenedElectionDoesNotLeadInATermThatItHasReleased() throws Exception {
        try (ElectionNode node = configure(ofFirst).buildNode().start();
                ElectionNode other = configure(ofSecond).buildNode().start()) {
            Election closed = node.election("shard").open();
            awaitState(closed, Election::isLeader);
            Election second = other.election("shard").open();
            releaseUnwrittenTerm(closed, second, closed::close);
            // A node's requests keep their order, so the release has failed once a later write has.
            node.election("later").open();
            ofFirst.awaitFailedWrite(1);
            node.find("later").orElseThrow().close();

            ofFirst.isOn = false;
            Election reopened = node.election("shard").open();
            awaitState(reopened, each -> each.isLeader() || knowsTerm(each, 1));
            // This makes the node campaign. If it must wait for the holder's lease, it reads the row once more.
            int reads = ofFirst.reads.get();
            reopened.control().request(new ElectionRequest.Eligible(false, "for a moment"));
            reopened.control().request(new ElectionRequest.Eligible(true, ""));
            awaitState(reopened, each -> each.isLeader() || ofFirst.reads.get() > reads);
            ofSecond.isOn = false;
            awaitState(second, Election::isLeader);

            assertThat(reopened.isLeader()).as("both nodes lead").isFalse();
        }
    }

    /** The leader tries to write term 13 and then gives up. The follower hears of that, and is then cut off. */
    private void releaseUnwrittenTerm(Election leader, Election follower, Runnable giveUp) {
        awaitExplanation(follower, "heardMillisAgo");
        ofFirst.isOn = true;
        ofSecond.isOn = true;
        leader.control().request(new ElectionRequest.TermFloor(12));
        ofFirst.awaitFailedWrite(13);
        giveUp.run();
        ofSecond.awaitFailedWrite(14);
        follower.control().isolate(true);
        awaitExplanation(follower, "isolated");
    }

    private static boolean knowsTerm(Election election, long term) {
        return election.explain().toString().matches(".*[tT]erm=" + term + "\\b.*");
    }

    private ElectionBuilder configure(Outage outage) {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("leases.db"));
        return Election.builder("outage")
                .register(outage.wrap(LeaseStore.class, JdbcRegister.of(database)))
                .bind("127.0.0.1:0")
                .safety(Safety.LEASED)
                .lease(Duration.ofHours(1))
                .timeout(Duration.ofSeconds(1))
                .withoutWarmUp();
    }

    /** Makes the writes of one node fail while it is on. */
    private static final class Outage {
        volatile boolean isOn;
        final AtomicInteger reads = new AtomicInteger();
        private final Queue<LeaseRecord> failed = new ConcurrentLinkedQueue<>();

        void awaitFailedWrite(long token) {
            await(() -> failed.stream().anyMatch(row -> row.token() == token && row.holder() != 0), () -> failed);
        }

        /** Wraps a store or one of its sessions. */
        <T> T wrap(Class<T> type, T real) {
            InvocationHandler handler = (proxy, method, arguments) -> {
                if (isOn && method.getName().equals("compareAndSet")) {
                    failed.add((LeaseRecord) arguments[2]);
                    throw new IOException("the database accepts no writes");
                }
                reads.addAndGet(method.getName().equals("read") ? 1 : 0);
                try {
                    Object result = method.invoke(real, arguments);
                    return method.getName().equals("open")
                            ? wrap(LeaseStore.Session.class, (LeaseStore.Session) result)
                            : result;
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            };
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }
    }
}
