package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility;
import dev.regente.election.LeaderTask;
import dev.regente.election.Preemption;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.LeadershipEnd;
import dev.regente.support.LeadershipEnd.Outcome;
import dev.regente.support.LeadershipEnd.Work;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link LeadershipEnd} for {@code regente run} as node 1. Its program ends only when the test lets it. */
@DisabledOnOs(OS.WINDOWS)
class LeadershipEndIT {
    private static final String PROGRAM = """
            trap 'echo stops >> events; until [ -e may-end ]; do sleep 0.05; done; echo ends >> events; exit' TERM
            echo begins >> events
            while :; do sleep 0.05; done
            """;

    @TempDir
    Path directory;

    private final List<Election> others = new ArrayList<>();
    private final Thread removal = new Thread(new FutureTask<>(() -> {
        others.get(0).members().remove(1, line -> {});
        return null;
    }));
    private Process run;

    @AfterEach
    void stopAll() throws Exception {
        removal.interrupt();
        others.forEach(Election::close);
        run.destroyForcibly().waitFor();
    }

    static Stream<LeadershipEnd> program() {
        return LeadershipEnd.of(Work.PROGRAM);
    }

    @ParameterizedTest
    @MethodSource
    void program(LeadershipEnd end) throws Exception {
        Path events = Files.createFile(directory.resolve("events"));
        CompletableFuture<List<String>> seenBySuccessor = new CompletableFuture<>();
        startCluster(
                end == LeadershipEnd.LOST_LEASE ? 6 : 60, lead -> seenBySuccessor.complete(Files.readAllLines(events)));
        await(() -> Files.size(events) > 0, others.get(0)::explain);
        await(() -> others.stream()
                .allMatch(node -> !node.votingState().isImpaired()
                        && node.leadership().leader().isPresent()));
        switch (end) {
            case CLOSE -> run.destroy();
            case LOST_LEASE -> others.forEach(Election::close);
            default -> removal.start();
        }
        await(() -> Files.readString(events).contains("stops"));
        if (end.outcome() == Outcome.NOBODY_WAITS) {
            await(() -> Files.readString(directory.resolve("log")).contains("killed with SIGKILL"));
            return;
        }
        setOthersEligible(end.outcome() == Outcome.SUCCESSOR_WAITS);
        Path trace = directory.resolve("trace");
        long before = Files.readString(trace).lines().count();
        await(
                "several more heartbeats",
                () -> seenBySuccessor.isDone()
                        || Files.readString(trace).lines().count() > before + 40);
        Files.createFile(directory.resolve("may-end"));
        await(() -> seenBySuccessor.isDone()
                || (end.outcome() == Outcome.STARTS_AGAIN
                        && Files.readAllLines(events).size() > 3));
        if (end.outcome() == Outcome.SUCCESSOR_WAITS) {
            assertThat(seenBySuccessor.join()).endsWith("begins", "stops", "ends");
        } else {
            assertThat(Files.readAllLines(events)).startsWith("begins", "stops", "ends", "begins");
        }
    }

    private void setOthersEligible(boolean isEligible) {
        others.forEach(node -> node.control().request(new ElectionRequest.Eligible(isEligible, "the test says so")));
        others.forEach(Election::explain); // waits for the event loop
    }

    private void startCluster(int leaseSeconds, LeaderTask successor) throws Exception {
        String peers = LoopbackPorts.peers(3);
        for (int id = 2; id <= 3; id++) {
            others.add(Election.builder("regente")
                    .node(id)
                    .peers(peers)
                    .data(directory.resolve("n" + id))
                    .lease(Duration.ofSeconds(leaseSeconds))
                    .preemption(Preemption.sticky())
                    .withoutWarmUp()
                    .eligibleWhen(
                            () -> Files.size(directory.resolve("events")) > 0
                                    ? Eligibility.eligible()
                                    : Eligibility.notEligible("node 1 leads first"),
                            Duration.ofMillis(20),
                            Duration.ofMinutes(5))
                    .whileLeader(successor)
                    .build()
                    .start());
        }
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        words.addAll(SharedClasses.options());
        words.addAll(List.of(Main.class.getName(), "run", "--id=1", "--peers=" + peers, "--data=n1", "--trace=trace"));
        words.addAll(List.of("--lease=" + leaseSeconds + "s", "--grace=" + leaseSeconds / 2 + "s"));
        words.addAll(List.of("--", "sh", "-c", PROGRAM));
        run = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }
}
