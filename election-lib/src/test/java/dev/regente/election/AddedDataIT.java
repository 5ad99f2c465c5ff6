package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice for nodes that have stored nothing, and now get directories. */
class AddedDataIT {
    private static final long OLD_TOKENS = 1000;

    private final List<Election> running = new ArrayList<>();

    @AfterEach
    void stopAll() {
        running.forEach(Election::close);
        running.clear();
    }

    private void startAll(String peers, BiFunction<ElectionBuilder, Integer, ElectionBuilder> storage)
            throws Exception {
        for (int id = 1; id <= 3; id++) {
            ElectionBuilder builder = Election.builder("application").node(id).peers(peers);
            Election node = storage.apply(builder, id).build();
            running.add(node);
            node.start();
        }
    }

    /** Raises the term until a leader writes to the guard with a token above {@code floor}. */
    private void writeAbove(long floor, FileGuard guard) throws Exception {
        await(() -> {
            running.stream()
                    .filter(node -> node.isLeader() && node.leadership().term() <= floor)
                    .forEach(leader -> leader.control().request(new ElectionRequest.TermFloor(floor)));
            return running.stream()
                    .flatMap(node -> node.lead().stream())
                    .anyMatch(lead -> lead.token() > floor && guard.call(lead.token(), () -> true));
        });
    }

    @Test
    void newDirectoriesAndARaisedTermContinueTheTokens(@TempDir Path directory) throws Exception {
        String peers = LoopbackPorts.peers(3);
        FileGuard guard = FileGuard.open(directory.resolve("guard"));
        startAll(peers, (builder, _) -> builder.volatileData());
        writeAbove(OLD_TOKENS, guard);

        stopAll();
        startAll(peers, (builder, id) -> builder.data(directory.resolve("n" + id)));
        long first = running.getFirst().awaitLeader(Duration.ofMinutes(5)).term();
        assertThatThrownBy(() -> guard.call(first, () -> true)).isInstanceOf(StaleTokenException.class);

        writeAbove(guard.highest(), guard);
    }
}
