package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.ReleasedLibraries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the upgrade step for nodes of 0.14 that store nothing, as the starter's did without {@code regente.data}. */
class AddedDataIT {
    private static final long OLD_TOKENS = 1000;

    private final List<AutoCloseable> running = new ArrayList<>();

    /** A node for another class loader. Returns its token while it leads, after it has asked for a large one; else 0. */
    public static final class VolatileNode implements LongSupplier, AutoCloseable {
        private final Election election;

        public VolatileNode(int id, String peers) throws ElectionStartException {
            election = Election.builder("application")
                    .node(id)
                    .peers(peers)
                    .volatileData()
                    .build()
                    .start();
        }

        @Override
        public long getAsLong() {
            long token = election.lead().map(Lead::token).orElse(0L);
            if (token > 0 && token <= OLD_TOKENS) {
                election.control().request(new ElectionRequest.TermFloor(OLD_TOKENS));
            }
            return token;
        }

        @Override
        public void close() {
            election.close();
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable node : running) {
            node.close();
        }
        running.clear();
    }

    @Test
    void newDirectoriesAndARaisedTermContinueTheTokens(@TempDir Path directory) throws Exception {
        String peers = LoopbackPorts.peers(3);
        FileGuard guard = FileGuard.open(directory.resolve("guard"));
        Class<?> released = ReleasedLibraries.OF_CHECKOUT.load("0.14.0", VolatileNode.class);
        for (int id = 1; id <= 3; id++) {
            running.add((AutoCloseable)
                    released.getConstructor(int.class, String.class).newInstance(id, peers));
        }
        await(() -> running.stream()
                .mapToLong(node -> ((LongSupplier) node).getAsLong())
                .anyMatch(token -> token > OLD_TOKENS && guard.call(token, () -> true)));
        long highest = guard.highest();

        stopAll();
        List<Election> nodes = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            Election node = Election.builder("application")
                    .node(id)
                    .peers(peers)
                    .data(directory.resolve("n" + id))
                    .build();
            running.add(node);
            nodes.add(node.start());
        }
        long first = nodes.get(0).awaitLeader(Duration.ofMinutes(5)).term();
        assertThatThrownBy(() -> guard.call(first, () -> true)).isInstanceOf(StaleTokenException.class);

        await(() -> {
            nodes.stream()
                    .filter(node -> node.isLeader() && node.leadership().term() <= highest)
                    .forEach(leader -> leader.control().request(new ElectionRequest.TermFloor(highest)));
            return nodes.stream()
                    .flatMap(node -> node.lead().stream())
                    .anyMatch(lead -> lead.token() > highest && guard.call(lead.token(), () -> true));
        });
    }
}
