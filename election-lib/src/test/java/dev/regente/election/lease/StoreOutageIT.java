package dev.regente.election.lease;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.ElectionStartException;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Safety;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Two connected candidates, whose requests for the row of their database fail for a while. */
class StoreOutageIT {
    @TempDir
    Path directory;

    @Test
    void leaderThatWasRaisingItsTokenDuringAFailedTransferLeadsAgainAlone() throws Exception {
        AtomicBoolean isDownForFirst = new AtomicBoolean();
        AtomicBoolean isDownForSecond = new AtomicBoolean();
        try (Election first = start(isDownForFirst)) {
            awaitState(first, Election::isLeader);
            try (Election second = start(isDownForSecond)) {
                awaitExplanation(second, "heardMillisAgo");
                isDownForFirst.set(true);
                isDownForSecond.set(true);

                first.control().request(new ElectionRequest.TermFloor(12));
                awaitState(first, node -> node.handOff().join().done());
                awaitState(second, node -> node.leadership().leader().isEmpty());
                second.control().isolate(true);
                awaitExplanation(second, "isolated");
                isDownForFirst.set(false);
                awaitState(first, Election::isLeader);
                isDownForSecond.set(false);
                awaitState(
                        second,
                        node -> node.isLeader() || node.explain().toString().matches(".*[tT]erm=14\\b.*"));

                assertThat(second.isLeader()).as("both nodes lead").isFalse();
                assertThat(first.lead().orElseThrow().token()).isEqualTo(14);
            }
        }
    }

    private Election start(AtomicBoolean isDown) throws ElectionStartException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("leases.db"));
        return Election.builder("outage")
                .register(failWhile(isDown, LeaseStore.class, JdbcRegister.of(database)))
                .bind("127.0.0.1:0")
                .safety(Safety.LEASED)
                .lease(Duration.ofHours(1))
                .timeout(Duration.ofSeconds(1))
                .withoutWarmUp()
                .build()
                .start();
    }

    /** Wraps a store or one of its sessions. */
    private static <T> T failWhile(AtomicBoolean isDown, Class<T> type, T real) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (isDown.get() && Set.of("read", "compareAndSet").contains(method.getName())) {
                        throw new IOException("the database is down");
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return method.getName().equals("open")
                                ? failWhile(isDown, LeaseStore.Session.class, (LeaseStore.Session) result)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
