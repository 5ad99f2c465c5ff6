package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.Stalls.Collaborator;
import dev.regente.cli.Stalls.Stall;
import dev.regente.cli.Stalls.Worker;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each collaborator of a node in turn blocks, or is slow, on the leader and on a follower, while the leader loses its lease. A worker
 * runs from {@code onElected} to {@code onRevoked}, or is the program of {@code regente run}.
 *
 * <p>Limits are counted in looks, each after a sleep of 10 ms, so that they grow when the machine is busy.
 */
@SuppressWarnings("ReferenceEquality") // workers are compared by identity
class StalledCollaboratorsIT {
    /** The margin: a worker may run for one second beside its successor, which starts when the lease is over. */
    private static final int OVERLAP_LOOKS = 100;

    private static final int LEASE_LOOKS = (int) Stalls.LEASE.toMillis() / 10;
    /** The 11 s of {@code close()}, and the same margin. */
    private static final int CLOSE_LOOKS = 1_100 + OVERLAP_LOOKS;
    /** Five minutes, which only end a test that hangs. */
    private static final int HANG_LOOKS = 30_000;
    /** The cases mostly wait. */
    private static final int AT_ONCE = 8;

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    private final PrintStream standardError = System.err;

    @AfterEach
    void restore() {
        threads.shutdownNow();
        System.setErr(standardError);
    }

    @TestFactory
    Stream<DynamicTest> oneWorkerRunsAndCloseReturns() {
        System.setErr(Stalls.log(standardError));
        List<DynamicTest> tests = new ArrayList<>();
        for (boolean blocks : List.of(true, false)) {
            for (boolean onLeader : List.of(true, false)) {
                for (Collaborator stalled : Collaborator.values()) {
                    if (stalled == Collaborator.STANDARD_ERROR_OF_RUN && !OS.LINUX.isCurrentOs()) {
                        continue;
                    }
                    String name = stalled
                            + (blocks ? " blocks" : " is slow")
                            + (onLeader ? " on the leader" : " on a follower");
                    int number = tests.size() + 1;
                    Future<?> result = threads.submit(() -> {
                        Path data = Files.createDirectory(directory.resolve("case" + number));
                        new Case(name, Stalls.start(stalled, data, 10 * number)).run(blocks, onLeader);
                        return null;
                    });
                    tests.add(DynamicTest.dynamicTest(name, result::get));
                }
            }
        }
        return tests.stream();
    }

    private static final class Case {
        private final String name;
        private final List<Worker> workers;
        private int overlapLooks;

        Case(String name, List<Worker> workers) {
            this.name = name;
            this.workers = workers;
        }

        void run(boolean blocks, boolean onLeader) throws Exception {
            try {
                for (Worker worker : workers) {
                    await("all votes", worker::isReady);
                }
                Worker leader = awaitWorker(0);
                long token = leader.token();
                // the follower that would be elected next
                Worker victim = onLeader ? leader : workers.get(leader == workers.get(2) ? 1 : 2);
                Stall stall = victim.stall();
                stall.begin(blocks);
                victim.stalled();

                leader.cutOff(true);
                // a slow event loop may renew the lease before it is cut off
                int limit = blocks ? LEASE_LOOKS + OVERLAP_LOOKS : HANG_LOOKS;
                await("the end of the first worker", limit, () -> leader.token() != token);
                leader.cutOff(false);
                await("a call of the collaborator", stall::wasCalled);
                awaitWorker(token);

                Thread closing = new Thread(victim::close);
                closing.start();
                await("the end of close()", CLOSE_LOOKS, () -> !closing.isAlive());
                stall.end();
                await("the end of the closed worker", () -> victim.token() == 0);
                awaitWorker(token);
            } finally {
                workers.forEach(worker -> worker.stall().end());
                workers.forEach(Worker::close);
            }
        }

        private List<Worker> running() {
            return workers.stream().filter(worker -> worker.token() > 0).toList();
        }

        /** Waits until exactly one worker runs, with a token above this one. */
        private Worker awaitWorker(long token) throws Exception {
            List<Worker> found = new ArrayList<>();
            await("one worker after token " + token, () -> {
                found.clear();
                found.addAll(running());
                return found.size() == 1 && found.get(0).token() > token;
            });
            return found.get(0);
        }

        private void await(String what, Callable<Boolean> condition) throws Exception {
            await(what, HANG_LOOKS, condition);
        }

        /** Fails after the limit, or if two workers run meanwhile. */
        private void await(String what, int mostLooks, Callable<Boolean> condition) throws Exception {
            for (int looks = 0; !condition.call(); looks++) {
                overlapLooks = running().size() > 1 ? overlapLooks + 1 : 0;
                assertThat(overlapLooks)
                        .as("%s: two workers run: %s", name, workers)
                        .isLessThan(OVERLAP_LOOKS);
                assertThat(looks)
                        .as("%s: waits for %s: %s", name, what, workers)
                        .isLessThan(mostLooks);
                Thread.sleep(10);
            }
        }
    }
}
